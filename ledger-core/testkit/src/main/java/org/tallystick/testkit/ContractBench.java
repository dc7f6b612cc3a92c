package org.tallystick.testkit;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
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
import org.tallystick.contract.batch.BatchContract;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.governance.GovernanceState;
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
import org.tallystick.model.ContractId;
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

    private static final MockSigner DEFAULT_SIGNER = MockSigner.numbered(1);
    private static final Bytes DEFAULT_ACCOUNT =
            AccountCodec.encode(new AccountRecord(List.of(DEFAULT_SIGNER.publicKey()), 1, List.of()));
    private static final EpochInfo EPOCH_INFO =
            new EpochInfo(new LedgerConfig(new Generators(1).validators(0, 4), Parameters.DEFAULT), 0);
    private static final Duration VALIDITY = Duration.ofMinutes(1);
    private static final Duration BLOCK_INTERVAL = Duration.ofSeconds(1);
    private static final Instant START = Instant.parse("2023-11-14T22:13:20Z");
    private static final byte ACCOUNT_KEY_TAG = 'a'; // the first byte of StateKey.account

    private final Hash chainId;
    private final EpochInfo epochInfo;
    private final boolean everyAccountExists;
    private final List<Contract<?>> contracts;
    private final Map<AccountId, MockSigner> signers = new HashMap<>();
    private final Map<Contract<?>, Contract<?>> copies = new HashMap<>();
    private Map<HashedKey, Bytes> state = new HashMap<>();
    private StateTree tree = BucketTrie.inMemory();
    private long height;
    private Instant lastBlockTime = START;
    private Optional<Receipt> lastReceipt = Optional.empty();
    private Throwable lastThrown; // by a contract in the last call, or null
    private ContractSet registry; // until the contracts change
    private TransactionValidator validator; // with that registry
    private ElsewhereLoader elsewhere; // for those contracts

    /** With an empty state, on which every account exists and can send. */
    public ContractBench(Contract<?>... contracts) {
        this.chainId = CHAIN;
        this.epochInfo = EPOCH_INFO;
        this.everyAccountExists = true;
        this.contracts = new ArrayList<>(List.of(contracts));
    }

    /** With the state that a ledger begins with; for {@link #execute}. */
    public ContractBench(Genesis genesis, Contract<?>... contracts) {
        this.chainId = GenesisState.header(genesis).chainId();
        this.epochInfo = new EpochInfo(genesis.config(), 0);
        this.everyAccountExists = false;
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
        return signers.getOrDefault(account, DEFAULT_SIGNER);
    }

    /** The block time of the next call: one second after that of the last, plus what {@link #advance} has added. */
    public Instant now() {
        return lastBlockTime.plus(BLOCK_INTERVAL);
    }

    /** Moves the time of the next block ahead, without adding a block. */
    public void advance(Duration by) {
        lastBlockTime = lastBlockTime.plus(by);
    }

    /** Sets the ledger's time zone, which is UTC by default; see {@link Parameters.Builder#timeZone(ZoneId)}. */
    public void timeZone(ZoneId zone) {
        String rule = Parameters.DEFAULT.toBuilder().timeZone(zone).build().timeZone();
        Map<HashedKey, Optional<Bytes>> changes = new HashMap<>();
        GovernanceState.ofTimeZone(rule)
                .forEach((key, value) ->
                        changes.put(HashedKey.of(StateKey.of(GovernanceContract.ID, key)), Optional.of(value)));
        apply(changes);
    }

    /**
     * Replaces a contract by another version of it; the state stays.
     *
     * @throws IllegalArgumentException as a node would, if the new version cannot read the records of the old one
     */
    public void upgrade(Contract<?> next) {
        Optional<RecordContract> before = registry().find(next.id()).flatMap(Contract::asRecords);
        Optional<RecordContract> after = next.asRecords();
        if (before.isPresent() && after.isPresent()) {
            SchemaEvolution.requireReadable(
                    List.of(before.get().codec().schema()), after.get().codec().schema());
        }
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
        RecordContract contract = contractOf(call.getClass());
        try {
            return contract.codec()
                    .answer(call, call(sender, contract, contract.codec().encode(call)));
        } catch (MalformedException e) {
            throw new AssertionError("the contract cannot read its own answer", e);
        }
    }

    /**
     * Executes several calls as one transaction, all or none. Throws as {@link #call(AccountId, Call)} does;
     * {@link ContractRevert#call()} has the place of the call that reverted.
     */
    public BatchContract.Answers callAll(AccountId sender, Call<?>... calls) throws ContractRevert {
        Function<Class<?>, ContractCodec> codecs = type -> contractOf(type).codec();
        call(sender, BatchContract.Batch.of(List.of(calls), codecs));
        try {
            return new BatchContract.Answers(
                    List.of(calls), codecs, ((Outcome.Succeeded) receipt().outcome()).result());
        } catch (MalformedException e) {
            throw new AssertionError("a contract cannot read its own answer", e);
        }
    }

    /** As {@link #runDue(AccountId)}, signed by an account without rights. */
    public int runDue() throws ContractRevert {
        return runDue(account("keeper"));
    }

    /**
     * Does one round of a node's keeper: makes the calls that the contracts' queries {@code Due} list now, each in a block.
     *
     * @param signer must be able to write; the sender of the calls is {@link BatchContract#KEEPER}
     * @return how many it has made
     * @throws ContractRevert when one reverts
     * @throws IllegalStateException when no contract has such a query
     */
    public int runDue(AccountId signer) throws ContractRevert {
        int made = 0;
        for (BatchContract.RunDue due : DueCalls.of(registry(), state::get, now())) {
            try {
                call(signer, due);
                made++;
            } catch (ContractRevert e) {
                if (!(e.reason().orElse(null) instanceof BatchContract.NotDue)) { // an earlier call may have settled it
                    throw e;
                }
            }
        }
        return made;
    }

    /** Executes a call of the first contract in its own encoding; see {@link #call(AccountId, Call)}. */
    public Bytes call(AccountId sender, Bytes call) throws ContractRevert {
        return call(sender, contracts.get(0), call);
    }

    /** Answers a query. */
    public <R> R query(Query<R> query) throws ContractRevert {
        RecordContract contract = contractOf(query.getClass());
        return contract.answer(query, new ContractStateReader(registry(), contract.id(), state::get));
    }

    /** Answers a query of the first contract in its own encoding. */
    public Bytes query(Bytes request) throws ContractRevert {
        Contract<?> contract = contracts.get(0);
        return contract.query(request, new ContractStateReader(registry(), contract.id(), state::get));
    }

    /** Signs a statement for a contract that takes it. */
    public <T extends Statement> Signed<T> sign(AccountId account, T statement) {
        ContractCodec records = contractOf(statement.getClass()).codec();
        return records.sign(chainId, statement, account, signer(account));
    }

    /** What the last call announced; nothing if it did not succeed. */
    public List<Event> events() {
        List<Event> events = new ArrayList<>();
        for (ContractEvent event : receipt().events()) {
            Optional<ContractCodec> codec = codecOf(event.contract());
            try {
                if (codec.isPresent()) {
                    events.add(codec.get().event(event));
                }
            } catch (MalformedException e) {
                throw new AssertionError("the contract cannot read its own event", e);
            }
        }
        return events;
    }

    /** Empty for a contract that is not made of records. */
    private Optional<ContractCodec> codecOf(ContractId id) {
        return registry()
                .find(id)
                .filter(RecordContract.class::isInstance)
                .map(contract -> ((RecordContract) contract).codec());
    }

    /** The receipt of the last call that was executed. */
    public Receipt receipt() {
        return lastReceipt.orElseThrow(() -> new IllegalStateException("nothing was executed yet"));
    }

    private RecordContract contractOf(Class<?> type) {
        return registry().of(type);
    }

    /** The present contracts. Makes them, and all that depends on them, at first use and after an upgrade. */
    private ContractSet registry() {
        if (registry == null) {
            registry = registry(contracts);
            elsewhere = ElsewhereLoader.of(contracts);
            copies.clear();
            validator =
                    new TransactionValidator(chainId, () -> Parameters.DEFAULT, this::registry, new MockVerifier(), 0);
        }
        return registry;
    }

    private TransactionValidator validator() {
        registry(); // makes the validator too
        return validator;
    }

    private static ContractSet registry(List<? extends Contract<?>> contracts) {
        return ContractSet.of(contracts, new MockVerifier());
    }

    private Bytes call(AccountId sender, Contract<?> contract, Bytes call) throws ContractRevert {
        MockSigner signer = signers.getOrDefault(sender, DEFAULT_SIGNER);
        contract.decode(call); // so that what a node rejects on submission reverts here
        Transaction body = Transaction.builder(chainId, sender)
                .place(0, AccountValidator.nextSequence(key -> state.get(key), sender, 0))
                .validUntil(now().plus(VALIDITY))
                .call(contract.id(), call)
                .build();
        Outcome outcome = execute(TransactionCodec.sign(body, List.of(signer))).outcome();
        if (outcome instanceof Outcome.Reverted reverted) {
            ContractRevert revert = revert(reverted);
            throw reverted.call().isPresent() ? revert.inCall(reverted.call().getAsInt()) : revert;
        } else if (outcome instanceof Outcome.Failed failed) {
            throw new IllegalStateException("the call fails on the ledger: " + failed.cause(), lastThrown);
        }
        return ((Outcome.Succeeded) outcome).result();
    }

    /** The exception for a receipt's outcome, with the record of its reason where there is one. */
    private ContractRevert revert(Outcome.Reverted reverted) {
        Optional<ContractCodec> codec = codecOf(reverted.contract());
        if (codec.isEmpty()) {
            return new ContractRevert(reverted.code(), lastThrown == null ? "" : lastThrown.getMessage());
        }
        try {
            return new ContractRevert(codec.get().reason(reverted));
        } catch (MalformedException e) {
            return new ContractRevert(reverted.code(), e.getMessage());
        }
    }

    /**
     * Executes a transaction as a ledger would that gets it now.
     *
     * @throws IllegalStateException when the ledger rejects it
     */
    public Receipt execute(SignedTransaction transaction) {
        EncodedTransaction encoded = EncodedTransaction.of(transaction);
        TransactionValidator rules = validator();
        rules.checkForm(encoded).ifPresent(rejection -> {
            throw new IllegalStateException("the ledger rejects the call: " + rejection);
        });
        if (!rules.signaturesGood(List.of(encoded))[0]) {
            throw new IllegalStateException("the ledger rejects the call: a signature is wrong");
        }
        lastBlockTime = now();
        height++;
        List<ObservedContract<?>> here = contracts.stream()
                .<ObservedContract<?>>map(ObservedContract::new)
                .toList();
        BenchRun run = run(here, encoded);
        List<ObservedContract<?>> onOtherNode = contracts.stream()
                .<ObservedContract<?>>map(original -> new ObservedContract<>(copy(original)))
                .toList();
        lastThrown = here.stream()
                .map(ObservedContract::reason)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
        run.requireSame(run(onOtherNode, encoded));
        run.violation().ifPresent(violation -> {
            height--;
            throw new IllegalStateException("the ledger leaves the call out: " + violation, lastThrown);
        });
        tree = run.executed().tree();
        apply(run.executed().changes());
        lastReceipt = Optional.of(run.executed().receipts().receipts().get(0));
        return receipt();
    }

    /** The contract as a node has it that has just been opened. A copy is kept only if it cannot remember a call. */
    private Contract<?> copy(Contract<?> contract) {
        return ElsewhereLoader.remembersNothing(contract)
                ? copies.computeIfAbsent(contract, elsewhere::copy)
                : elsewhere.copy(contract);
    }

    private void apply(Map<HashedKey, Optional<Bytes>> changes) {
        if (height == 0) { // the genesis; the execution of a later block makes its own tree
            tree = tree.with(Execution.treeChanges(changes));
        }
        changes.forEach((key, value) -> {
            state.remove(key);
            value.ifPresent(present -> state.put(key, present));
        });
    }

    /** Executes a transaction as the only one of a block, on a made-up parent. Changes nothing here. */
    private BenchRun run(List<ObservedContract<?>> observed, EncodedTransaction transaction) {
        Hash none = Hash.ZERO;
        BlockHeader header = new BlockHeader(
                chainId,
                height - 1,
                none,
                lastBlockTime.toEpochMilli() - BLOCK_INTERVAL.toMillis(),
                DEFAULT_SIGNER.publicKey(),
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
        Execution execution = new Execution(registry(observed), parent, lastBlockTime.toEpochMilli());
        return new BenchRun(execution.add(transaction), execution.finish());
    }

    /** The value of a key, or null. Without a genesis, an account that has no name here belongs to the default signer. */
    private Bytes stored(HashedKey key) {
        Bytes value = state.get(key);
        if (value == null && everyAccountExists && isAccount(key.key()) && !isNamed(key)) {
            return DEFAULT_ACCOUNT;
        }
        return value;
    }

    private static boolean isAccount(StateKey key) {
        return key.space().isEmpty() && key.key().get(0) == ACCOUNT_KEY_TAG;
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

    /** Lets empty blocks pass, each of one second. */
    public void skip(long blocks) {
        height += blocks;
        lastBlockTime = lastBlockTime.plus(BLOCK_INTERVAL.multipliedBy(blocks));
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
