package org.tallystick.testkit;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.Call;
import org.tallystick.contract.Contract;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Event;
import org.tallystick.contract.Query;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.Signed;
import org.tallystick.contract.Statement;
import org.tallystick.contract.registry.Versions;
import org.tallystick.crypto.Sha256;
import org.tallystick.crypto.Signer;
import org.tallystick.internal.chain.GenesisState;
import org.tallystick.internal.codec.EncodedTransaction;
import org.tallystick.internal.crypto.MerkleFrontier;
import org.tallystick.internal.execution.AccountValidator;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.execution.ContractSet;
import org.tallystick.internal.execution.ContractStateReader;
import org.tallystick.internal.execution.Execution;
import org.tallystick.internal.mempool.TransactionValidator;
import org.tallystick.internal.schema.SchemaEvolution;
import org.tallystick.internal.state.HashedKey;
import org.tallystick.internal.state.StateKey;
import org.tallystick.internal.trie.BucketTrie;
import org.tallystick.internal.trie.StateTree;
import org.tallystick.model.AccountId;
import org.tallystick.model.AccountRecord;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractEvent;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.Outcome;
import org.tallystick.model.Parameters;
import org.tallystick.model.Receipt;
import org.tallystick.model.SignedTransaction;
import org.tallystick.model.Transaction;
import org.tallystick.spi.consensus.EpochInfo;

/**
 * Tries contracts on a state in memory, with the ledger's own checks, execution and limits. Each call is a transaction and a
 * block of its own, one second after the one before. For one thread.
 *
 * <p>Every call is executed twice: as on this node, and as on another whose clocks are ahead, whose hash sets and maps have
 * another order, and which remembers no earlier call. An {@link AssertionError} says what would split the ledger. It covers
 * the classes of the contract's package and below. A contract without a constructor that takes nothing, a record, or one
 * with a field of a type of its own package is only executed a second time.
 */
public final class ContractBench {
    /** The chain's id, unless it has a genesis. */
    public static final Hash CHAIN = Sha256.hash(Bytes.utf8("chain"));

    private static final MockSigner SIGNER = MockSigner.numbered(1);
    private static final Bytes ACCOUNT =
            AccountCodec.encode(new AccountRecord(List.of(SIGNER.publicKey()), 1, List.of()));
    private static final EpochInfo EPOCH_INFO =
            new EpochInfo(new LedgerConfig(new Generators(1).validators(0, 4), Parameters.DEFAULT), 0);
    private static final Duration VALID = Duration.ofMinutes(1);

    private final Hash chainId;
    private final EpochInfo epochInfo;
    private final boolean everyAccountIsMine;
    private final List<Contract<?>> contracts;
    private final Map<AccountId, MockSigner> signers = new HashMap<>();
    private final Map<Contract<?>, Contract<?>> copies = new HashMap<>();
    private Map<HashedKey, Bytes> state = new HashMap<>();
    private StateTree tree = BucketTrie.inMemory();
    private long height;
    private Instant now = Instant.ofEpochMilli(1_700_000_000_000L);
    private Optional<Receipt> last = Optional.empty();
    private Throwable trouble; // of the last call, or null
    private ContractSet registry; // until the contracts change
    private TransactionValidator checks; // with that registry
    private ElsewhereLoader elsewhere; // for those contracts

    /** With an empty state, on which every account exists and can send. */
    public ContractBench(Contract<?>... contracts) {
        this.chainId = CHAIN;
        this.epochInfo = EPOCH_INFO;
        this.everyAccountIsMine = true;
        this.contracts = new ArrayList<>(List.of(contracts));
    }

    /** With the state that a ledger begins with; for {@link #execute}. */
    public ContractBench(Genesis genesis, Contract<?>... contracts) {
        this.chainId = GenesisState.header(genesis).chainId();
        this.epochInfo = new EpochInfo(genesis.config(), 0);
        this.everyAccountIsMine = false;
        this.contracts = new ArrayList<>(List.of(contracts));
        apply(GenesisState.changes(genesis));
    }

    /** The account of a name; the same name gives the same one. */
    public AccountId account(String name) {
        MockSigner signer = MockSigner.numbered(name.hashCode());
        AccountId account = AccountCodec.idOf(signer.publicKey());
        signers.put(account, signer);
        return account;
    }

    /** The key with which an account signs here, unless a call changes it. */
    public Signer signer(AccountId account) {
        return signers.getOrDefault(account, SIGNER);
    }

    /** The time of the next call. */
    public Instant now() {
        return now.plusSeconds(1);
    }

    /** Lets time pass. */
    public void advance(Duration by) {
        now = now.plus(by);
    }

    /** Replaces a contract by another version of it; the state stays. Throws as a node would if it cannot read the old records. */
    public void upgrade(Contract<?> next) {
        registry()
                .find(next.id())
                .flatMap(Contract::asRecords)
                .ifPresent(old -> next.asRecords()
                        .ifPresent(now -> SchemaEvolution.requireReadable(
                                old.codec().schema(), now.codec().schema())));
        contracts.replaceAll(old -> old.id().equals(next.id()) ? next : old);
        registry = null;
    }

    /**
     * Executes a call; its changes stay when it succeeds.
     *
     * @throws ContractRevert when a contract reverts it; {@link ContractRevert#reason()} has the record
     * @throws IllegalStateException when it fails on the ledger, or is rejected; says why
     */
    public <R> R call(AccountId sender, Call<R> call) throws ContractRevert {
        RecordContract contract = of(call.getClass());
        try {
            return contract.codec()
                    .answer(call, call(sender, contract, contract.codec().encode(call)));
        } catch (MalformedException e) {
            throw new AssertionError("the contract cannot read its own answer", e);
        }
    }

    /** Executes a call of the first contract in its own encoding; see {@link #call(AccountId, Call)}. */
    public Bytes call(AccountId sender, Bytes call) throws ContractRevert {
        return call(sender, contracts.get(0), call);
    }

    /** Answers a query. */
    public <R> R query(Query<R> query) throws ContractRevert {
        RecordContract contract = of(query.getClass());
        return contract.answer(query, new ContractStateReader(registry(), contract.id(), state::get));
    }

    /** Answers a query of the first contract in its own encoding. */
    public Bytes query(Bytes request) throws ContractRevert {
        Contract<?> contract = contracts.get(0);
        return contract.query(request, new ContractStateReader(registry(), contract.id(), state::get));
    }

    /** Signs a statement for a contract that takes it. */
    public <T extends Statement> Signed<T> sign(AccountId account, T statement) {
        ContractCodec records = of(statement.getClass()).codec();
        return records.sign(chainId, statement, account, signer(account));
    }

    /** What the last call announced; nothing if it did not succeed. */
    public List<Event> events() {
        List<Event> events = new ArrayList<>();
        for (ContractEvent event : receipt().events()) {
            for (Contract<?> contract : contracts) {
                if (contract.id().equals(event.contract()) && contract instanceof RecordContract records) {
                    try {
                        events.add(records.codec().event(event));
                    } catch (MalformedException e) {
                        throw new AssertionError("the contract cannot read its own event", e);
                    }
                }
            }
        }
        return events;
    }

    /** The receipt of the last call that was executed. */
    public Receipt receipt() {
        return last.orElseThrow(() -> new IllegalStateException("nothing was executed yet"));
    }

    private RecordContract of(Class<?> type) {
        return registry().of(type);
    }

    private ContractSet registry() {
        if (registry == null) {
            registry = registry(contracts);
            elsewhere = ElsewhereLoader.of(contracts);
            copies.clear();
            checks = new TransactionValidator(chainId, () -> Parameters.DEFAULT, this::registry, new MockVerifier(), 0);
        }
        return registry;
    }

    private TransactionValidator rules() {
        registry();
        return checks;
    }

    private static ContractSet registry(List<? extends Contract<?>> contracts) {
        return ContractSet.of(contracts, new MockVerifier());
    }

    private Bytes call(AccountId sender, Contract<?> contract, Bytes call) throws ContractRevert {
        MockSigner signer = signers.getOrDefault(sender, SIGNER);
        contract.decode(call); // so that what a node rejects on submission reverts here
        Transaction body = Transaction.builder(chainId, sender)
                .place(0, AccountValidator.nextSequence(key -> state.get(key), sender, 0))
                .validUntil(now().plus(VALID))
                .call(contract.id(), call)
                .build();
        Outcome outcome = execute(TransactionCodec.sign(body, List.of(signer))).outcome();
        if (outcome instanceof Outcome.Reverted reverted) {
            throw revert(reverted);
        } else if (outcome instanceof Outcome.Failed failed) {
            throw new IllegalStateException("the call fails on the ledger: " + failed.cause(), trouble);
        }
        return ((Outcome.Succeeded) outcome).result();
    }

    private ContractRevert revert(Outcome.Reverted reverted) {
        for (Contract<?> contract : contracts) {
            if (contract.id().equals(reverted.contract()) && contract instanceof RecordContract records) {
                try {
                    return new ContractRevert(records.codec().reason(reverted));
                } catch (MalformedException e) {
                    return new ContractRevert(reverted.code(), e.getMessage());
                }
            }
        }
        return new ContractRevert(reverted.code(), trouble == null ? "" : trouble.getMessage());
    }

    /**
     * Executes a transaction as a ledger would that gets it now.
     *
     * @throws IllegalStateException when the ledger rejects it
     */
    public Receipt execute(SignedTransaction transaction) {
        EncodedTransaction encoded = EncodedTransaction.of(transaction);
        TransactionValidator rules = rules();
        rules.checkForm(encoded).ifPresent(rejection -> {
            throw new IllegalStateException("the ledger rejects the call: " + rejection);
        });
        if (!rules.signaturesGood(List.of(encoded))[0]) {
            throw new IllegalStateException("the ledger rejects the call: a signature is wrong");
        }
        now = now();
        height++;
        List<ObservedContract<?>> here = contracts.stream()
                .<ObservedContract<?>>map(ObservedContract::new)
                .toList();
        BenchRun run = run(here, encoded);
        List<ObservedContract<?>> elsewhere = contracts.stream()
                .<ObservedContract<?>>map(original -> new ObservedContract<>(copy(original)))
                .toList();
        trouble = here.stream()
                .map(ObservedContract::reason)
                .filter(e -> e != null)
                .findFirst()
                .orElse(null);
        run.requireSame(run(elsewhere, encoded));
        run.violation().ifPresent(violation -> {
            height--;
            throw new IllegalStateException("the ledger leaves the call out: " + violation, trouble);
        });
        tree = run.executed().tree();
        apply(run.executed().changes());
        last = Optional.of(run.executed().receipts().receipts().get(0));
        return receipt();
    }

    private Contract<?> copy(Contract<?> contract) {
        return ElsewhereLoader.remembersNothing(contract)
                ? copies.computeIfAbsent(contract, elsewhere::copy)
                : elsewhere.copy(contract);
    }

    private void apply(Map<HashedKey, Optional<Bytes>> changes) {
        if (height == 0) {
            tree = tree.with(Execution.treeChanges(changes));
        }
        changes.forEach((key, value) -> {
            state.remove(key);
            value.ifPresent(present -> state.put(key, present));
        });
    }

    private BenchRun run(List<ObservedContract<?>> observed, EncodedTransaction transaction) {
        Hash none = Hash.ZERO;
        BlockHeader header = new BlockHeader(
                chainId,
                height - 1,
                none,
                now.toEpochMilli() - 1_000,
                SIGNER.publicKey(),
                0,
                none,
                none,
                tree.root(),
                none,
                none,
                none,
                Bytes.EMPTY);
        BlockState parent = new BlockState(
                header,
                hashOf(height - 1),
                tree,
                MerkleFrontier.EMPTY,
                this::stored,
                epochInfo,
                Versions.NONE,
                ContractBench::hashOf);
        Execution execution = new Execution(registry(observed), parent, now.toEpochMilli());
        return new BenchRun(execution.add(transaction), execution.finish());
    }

    private Bytes stored(HashedKey key) {
        Bytes value = state.get(key);
        boolean account = key.key().space().isEmpty() && key.key().key().get(0) == 'a';
        return value == null && account && everyAccountIsMine && !isNamed(key) ? ACCOUNT : value;
    }

    private boolean isNamed(HashedKey account) {
        return signers.keySet().stream().anyMatch(id -> StateKey.account(id).equals(account.key()));
    }

    /** The root of the state, as headers have it. */
    public Hash stateRoot() {
        return tree.root();
    }

    /** The hash of the block at a height. */
    public static Hash hashOf(long height) {
        return Sha256.hash(Bytes.utf8("block " + height));
    }

    /** The height of the next call. */
    public long nextHeight() {
        return height + 1;
    }

    /** Lets blocks pass in which nothing happens here. */
    public void skip(long blocks) {
        height += blocks;
        now = now.plusSeconds(blocks);
    }

    /** A copy of the first contract's state. */
    public SortedMap<Bytes, Bytes> state() {
        SortedMap<Bytes, Bytes> own = new TreeMap<>();
        state.forEach((key, value) -> {
            if (key.key().space().equals(contracts.get(0).id().name())) {
                own.put(key.key().key(), value);
            }
        });
        return Collections.unmodifiableSortedMap(own);
    }

    /** Replaces the first contract's state without a call. */
    public void replaceState(Map<Bytes, Bytes> replacement) {
        state.keySet()
                .removeIf(key -> key.key().space().equals(contracts.get(0).id().name()));
        replacement.forEach((key, value) ->
                state.put(HashedKey.of(StateKey.of(contracts.get(0).id(), key)), value));
    }
}
