package org.tallystick.testkit;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import org.tallystick.api.AsOf;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.registry.Versions;
import org.tallystick.internal.common.codec.EncodedTransaction;
import org.tallystick.internal.common.merkle.MerkleFrontier;
import org.tallystick.internal.common.text.RevertTracer;
import org.tallystick.internal.execution.AccountValidator;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.execution.BuiltInContracts;
import org.tallystick.internal.execution.ContractFrames;
import org.tallystick.internal.execution.ContractSet;
import org.tallystick.internal.execution.ContractStateReader;
import org.tallystick.internal.execution.Execution;
import org.tallystick.internal.execution.KeyWrite;
import org.tallystick.internal.execution.ResourceMeter;
import org.tallystick.internal.execution.TreeChanges;
import org.tallystick.internal.execution.state.HashedKey;
import org.tallystick.internal.execution.state.StateKey;
import org.tallystick.internal.execution.trie.BucketTrie;
import org.tallystick.internal.execution.trie.StateTree;
import org.tallystick.internal.limiter.ExecutionLimitError;
import org.tallystick.internal.limiter.ExecutionLimiter;
import org.tallystick.internal.limiter.ExecutionLimits;
import org.tallystick.internal.node.chain.AsOfReader;
import org.tallystick.internal.node.fees.FeeQuoter;
import org.tallystick.internal.node.mempool.TransactionValidator;
import org.tallystick.internal.node.policy.LedgerPolicies;
import org.tallystick.model.AccountId;
import org.tallystick.model.AccountRecord;
import org.tallystick.model.Amount;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Fee;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.PublicKey;
import org.tallystick.model.SignedTransaction;
import org.tallystick.model.Transaction;
import org.tallystick.model.Validator;
import org.tallystick.spi.consensus.EpochInfo;

/** The state, clock and keys of a {@link ContractTestHarness}, and the execution of encoded calls. Not thread-safe. */
final class HarnessChain {
    private static final MockSigner DEFAULT_SIGNER = MockSigner.numbered(1);
    private static final Bytes DEFAULT_ACCOUNT =
            AccountCodec.encode(new AccountRecord(List.of(DEFAULT_SIGNER.publicKey()), 1, List.of()));
    private static final Duration VALIDITY = Duration.ofMinutes(1);
    private static final Duration BLOCK_INTERVAL = Duration.ofSeconds(1);
    private static final Instant START = Instant.parse("2023-11-14T22:13:20Z");
    private static final byte ACCOUNT_KEY_TAG = 'a'; // the first byte of StateKey.account

    private final Hash chainId;
    private final HarnessContracts contracts;
    private final boolean everyAccountExists;
    private final Map<StateKey, MockSigner> signersByAccount = new HashMap<>();
    private final Map<HashedKey, Bytes> state = new HashMap<>();
    private final HarnessHistory history = new HarnessHistory();
    private LedgerConfig config;
    private StateTree tree = BucketTrie.inMemory();
    private long height;
    private Instant lastBlockTime = START;

    /** Setup calls for a test. */
    interface Preparation {
        void run() throws ContractRevert;
    }

    /** @param everyAccountExists whether an account without a signer of its own belongs to the default signer */
    HarnessChain(Hash chainId, LedgerConfig config, HarnessContracts contracts, boolean everyAccountExists) {
        this.chainId = chainId;
        this.config = config;
        this.contracts = contracts;
        this.everyAccountExists = everyAccountExists;
    }

    Hash chainId() {
        return chainId;
    }

    LedgerConfig config() {
        return config;
    }

    void setConfig(LedgerConfig next) {
        config = next;
    }

    /** Returns a key's account, for which the harness signs from now on. */
    AccountId accountOf(MockSigner signer) {
        AccountId account = AccountCodec.idOf(signer.publicKey());
        signersByAccount.put(StateKey.account(account), signer);
        return account;
    }

    MockSigner signer(AccountId account) {
        return signersByAccount.getOrDefault(StateKey.account(account), DEFAULT_SIGNER);
    }

    Instant now() {
        return lastBlockTime.plus(BLOCK_INTERVAL);
    }

    long nextHeight() {
        return height + 1;
    }

    void advance(Duration by) {
        lastBlockTime = lastBlockTime.plus(by);
    }

    void advanceTo(Instant time) {
        if (time.isBefore(now())) {
            throw new IllegalArgumentException("the test harness is at " + now() + ", and cannot go back to " + time);
        }
        advance(Duration.between(now(), time));
    }

    void skip(long blocks) {
        height += blocks;
        advance(BLOCK_INTERVAL.multipliedBy(blocks));
    }

    /** Runs setup calls without advancing time or height, so that values the test derived from them stay valid. */
    void prepare(Preparation calls) throws ContractRevert {
        long heightBefore = height;
        Instant timeBefore = lastBlockTime;
        try {
            calls.run();
        } finally {
            height = heightBefore;
            lastBlockTime = timeBefore;
            history.rewind(height, lastBlockTime);
        }
    }

    /** Signs an account's next transaction, adding a fee if required. */
    SignedTransaction sign(AccountId sender, ContractId contract, Bytes call, Optional<String> idempotencyKey) {
        Transaction.Builder body = Transaction.builder(chainId, sender)
                .laneAndSequence(0, AccountValidator.nextSequence(state::get, sender, 0))
                .validUntil(now().plus(VALIDITY))
                .call(contract, call)
                .resourceLimit(config.parameters().maxResourceLimit());
        idempotencyKey.ifPresent(body::idempotencyKey);
        new FeeQuoter(contracts.running(), parent(), this::stored, now().toEpochMilli())
                .quote(sender, sender, contract, call)
                .ifPresent(quote -> body.resourceLimit(quote.resourceLimit())
                        .fee(quote.offer(Fee.upTo(Amount.UNLIMITED)).orElseThrow()));
        return TransactionCodec.sign(body.build(), List.of(signer(sender)));
    }

    /**
     * Executes a transaction in its own block.
     *
     * @throws IllegalStateException if the ledger rejects or omits it
     */
    HarnessRun execute(SignedTransaction transaction) {
        EncodedTransaction encoded = EncodedTransaction.of(transaction);
        TransactionValidator rules =
                new TransactionValidator(chainId, config::parameters, contracts::running, new MockVerifier(), 0);
        rules.checkStructure(encoded).ifPresent(rejection -> {
            throw new IllegalStateException("the ledger rejects the call: " + rejection);
        });
        if (!rules.verifySignatures(List.of(encoded))[0]) {
            throw new IllegalStateException("the ledger rejects the call: a signature is wrong");
        }
        HarnessRun run = run(contracts.running(), encoded, OptionalLong.empty());
        run.violation().ifPresent(violation -> {
            throw HarnessTraces.failure("the ledger leaves the call out: " + violation, run.thrown());
        });
        // The test's own classes have no execution limiter, so they run only calls that terminated under it.
        if (!run.wasAborted()) {
            Optional<HarnessRun> twin =
                    contracts.twins().map(twins -> run(twins, encoded, OptionalLong.of(run.steps())));
            twin.filter(any -> contracts.areTwinsExact()).ifPresent(run::requireSame);
        }
        history.addBlock(run.executed().writes(), encoded, nextHeight(), now());
        skip(1);
        tree = run.executed().tree();
        store(run.executed().changes());
        if (contracts.has(Genesis.STAKING_CONTRACT)) {
            recordAllValidatorsAsProposers();
        }
        return run;
    }

    /** The harness has no leaders, so that otherwise no validator would earn staking rewards. */
    private void recordAllValidatorsAsProposers() {
        StateMap<PublicKey, Long> lastBlocks = BuiltInContracts.staking().lastBlocks();
        for (Validator validator : config.validators().validators()) {
            write(Genesis.STAKING_CONTRACT, Map.of(lastBlocks.stateKey(validator.key()), lastBlocks.encode(height)));
        }
    }

    /** Executes a transaction on a synthetic parent block, without changing the state. */
    private HarnessRun run(ContractSet executing, EncodedTransaction transaction, OptionalLong knownSteps) {
        Execution execution = new Execution(executing, LedgerPolicies::charging, parent(), now().toEpochMilli());
        // Twins may include loaded code, which runs only under a limiter.
        RevertTracer tracer = new RevertTracer();
        var violation = knownSteps.isEmpty()
                ? tracer.run(() -> execution.add(transaction))
                : newLimiter().run(() -> execution.add(transaction, knownSteps));
        return new HarnessRun(
                violation,
                execution.finish(),
                execution.lastThrown(),
                tracer.lastPropagated(),
                execution.usage().steps());
    }

    private BlockState parent() {
        Hash none = Hash.ZERO;
        BlockHeader header = new BlockHeader(
                chainId,
                height,
                none,
                lastBlockTime.toEpochMilli(),
                DEFAULT_SIGNER.publicKey(),
                0,
                none,
                none,
                tree.root(),
                none,
                none,
                none,
                Bytes.EMPTY);
        return new BlockState(
                header,
                ContractTestHarness.hashOf(height),
                tree,
                MerkleFrontier.EMPTY,
                this::stored,
                new EpochInfo(config, 0),
                Versions.NONE,
                ContractTestHarness::hashOf);
    }

    /** Reverts like the contract if the call cannot be decoded; a node would reject such a call on submission. */
    void requireReadable(ContractId contract, Bytes call) throws ContractRevert {
        try {
            withExecutionLimit(
                    () -> contracts.running().find(contract).orElseThrow().decode(call));
        } catch (ContractRevert e) {
            throw HarnessTraces.located(e, Optional.of(e));
        }
    }

    Bytes query(ContractId contract, Bytes request, Optional<AccountId> account) throws ContractRevert {
        Optional<ContractSet> twins = contracts.twins();
        try {
            Bytes response = query(contracts.running(), contract, request, account);
            if (twins.isPresent() && !contracts.areTwinsExact()) {
                queryForCoverage(twins.get(), contract, request, account);
            } else if (twins.isPresent() && !response.equals(query(twins.get(), contract, request, account))) {
                throw new AssertionError("the query is non-deterministic: two executions return different results");
            }
            return response;
        } catch (ContractRevert revert) {
            if (twins.isPresent() && !contracts.areTwinsExact()) {
                queryForCoverage(twins.get(), contract, request, account);
            } else if (twins.isPresent()) {
                requireRevert(twins.get(), contract, request, account, revert);
            }
            throw revert;
        }
    }

    private void requireRevert(
            ContractSet twins, ContractId contract, Bytes request, Optional<AccountId> account, ContractRevert first) {
        try {
            query(twins, contract, request, account);
        } catch (ContractRevert expected) {
            return;
        }
        throw new AssertionError("the query reverts only at one of two executions", first);
    }

    private void queryForCoverage(ContractSet twins, ContractId contract, Bytes request, Optional<AccountId> account) {
        try {
            query(twins, contract, request, account);
        } catch (ContractRevert | RuntimeException ignored) {
            // In another iteration order or locale, the query may end differently.
        }
    }

    private Bytes query(ContractSet queried, ContractId contract, Bytes request, Optional<AccountId> account)
            throws ContractRevert {
        ContractStateReader reader = new ContractStateReader(queried, contract, state::get).withReader(account);
        return withExecutionLimit(
                () -> queried.query(queried.find(contract).orElseThrow(), request, reader, config.parameters()));
    }

    private ExecutionLimiter newLimiter() {
        return ResourceMeter.newLimiter(ExecutionLimits.MAX, config.parameters());
    }

    private <T> T withExecutionLimit(ExecutionLimiter.Work<T, ContractRevert> work) throws ContractRevert {
        try {
            return new RevertTracer().run(() -> newLimiter().run(work));
        } catch (ExecutionLimitError stop) {
            throw HarnessTraces.failure(
                    "on the ledger this fails with out-of-resources: " + stop.getMessage(), Optional.of(stop));
        } catch (ResourceMeter.Exhausted e) {
            throw HarnessTraces.failure(
                    "on the ledger this fails with out-of-resources: a query may use " + ContractStateReader.QUERY_LIMIT
                            + " resource units; narrow the query",
                    Optional.of(e));
        } catch (RuntimeException e) {
            throw ContractFrames.of(e).isEmpty() ? e : HarnessTraces.located(e, Optional.of(e));
        }
    }

    /** The value of a key, or null. */
    private Bytes stored(HashedKey key) {
        Bytes value = state.get(key);
        boolean isSynthetic = value == null && everyAccountExists && isAccount(key.key());
        return isSynthetic && !signersByAccount.containsKey(key.key()) ? DEFAULT_ACCOUNT : value;
    }

    private static boolean isAccount(StateKey key) {
        return key.space().isEmpty() && key.key().get(0) == ACCOUNT_KEY_TAG;
    }

    /** Changes the state without a call. */
    void write(Map<HashedKey, Optional<Bytes>> changes) {
        history.addWithoutTransaction(changes, height, lastBlockTime);
        tree = tree.with(TreeChanges.of(changes));
        store(changes);
    }

    /** Writes values of one contract without a call. */
    void write(ContractId contract, Map<Bytes, Bytes> values) {
        Map<HashedKey, Optional<Bytes>> changes = new HashMap<>();
        values.forEach((key, value) -> changes.put(HashedKey.of(StateKey.of(contract, key)), Optional.of(value)));
        write(changes);
    }

    private void store(Map<HashedKey, Optional<Bytes>> changes) {
        changes.forEach((key, value) -> {
            state.remove(key);
            value.ifPresent(present -> state.put(key, present));
        });
    }

    SortedMap<Bytes, Bytes> stateOf(ContractId contract) {
        SortedMap<Bytes, Bytes> own = new TreeMap<>();
        state.forEach((key, value) -> {
            if (key.key().space().equals(contract.name())) {
                own.put(key.key().key(), value);
            }
        });
        return own;
    }

    void replaceStateOf(ContractId contract, Map<Bytes, Bytes> replacement) {
        Map<HashedKey, Optional<Bytes>> removals = new HashMap<>();
        stateOf(contract)
                .keySet()
                .forEach(key -> removals.put(HashedKey.of(StateKey.of(contract, key)), Optional.empty()));
        write(removals);
        write(contract, replacement);
    }

    Optional<Bytes> valueAsOf(StateKey key, AsOf asOf) {
        AsOfReader.requireFinal(asOf, height, lastBlockTime);
        return history.valueAsOf(key, asOf)
                .map(value -> KeyWrite.isWrittenOnce(key) ? state.get(HashedKey.of(key)) : value);
    }

    HarnessHistory history() {
        return history;
    }

    Hash stateRoot() {
        return tree.root();
    }
}
