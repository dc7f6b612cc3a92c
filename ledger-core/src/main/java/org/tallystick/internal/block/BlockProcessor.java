package org.tallystick.internal.block;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.tallystick.api.Health;
import org.tallystick.api.Health.Failure;
import org.tallystick.api.Health.StallReport.DivergedResults;
import org.tallystick.internal.block.BlockValidator.Structure;
import org.tallystick.internal.block.BlockValidator.Verdict;
import org.tallystick.internal.chain.BlockTree;
import org.tallystick.internal.codec.EncodedTransaction;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.execution.CallWatchdog;
import org.tallystick.internal.execution.ExecutionTrace;
import org.tallystick.internal.lifecycle.DurationMeter;
import org.tallystick.internal.lifecycle.LedgerClock;
import org.tallystick.internal.lifecycle.LedgerThread;
import org.tallystick.internal.lifecycle.NodeLifecycle;
import org.tallystick.internal.mempool.ExpensiveCallPacer;
import org.tallystick.internal.mempool.Mempool;
import org.tallystick.internal.mempool.TransactionValidator;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.Parameters;
import org.tallystick.model.ValidatorSet;
import org.tallystick.spi.consensus.CheckResult;
import org.tallystick.spi.consensus.Effect;
import org.tallystick.spi.consensus.EngineEvent;
import org.tallystick.spi.consensus.HeaderRule;
import org.tallystick.spi.consensus.ProposedBlock;

/**
 * Builds and validates blocks. Block tree access, execution and commits all run on the ledger thread, so state never changes
 * during an execution. Signatures are verified on other threads.
 */
public final class BlockProcessor {
    private static final long DRY_RUN_DELAY_MS = 1_000;
    private static final long DRY_RUN_DELAY_UNDER_LOAD_MS = 5_000;
    private static final int MAX_DRY_RUNS = 256;

    /** Maximum encoded size of blocks that are decoded ahead; excludes the decoded objects. */
    private static final long MAX_PREPARED_BYTES = 6 << 20;

    /** What a quorum has attested about a block's execution. */
    private enum Attestation {
        NONE,
        /** A quorum has reproduced the block, but it may never become final. */
        CERTIFIED,
        FINAL
    }

    /**
     * A certified block that exceeded its deadline. The ledger thread then stays free for a snapshot for as long as the next
     * attempt may take. Each attempt has twice the time, so a block that is merely slow is executed in the end.
     */
    private record TimedOutBlock(Health.UnreproducedBlock warning, Duration nextLimit, long timedOutAtMillis) {
        boolean mayRetry(long nowMillis) {
            return nowMillis - timedOutAtMillis >= nextLimit.toMillis();
        }
    }

    private final LedgerClock clock;
    private final LedgerThread ledgerThread;
    private final NodeLifecycle lifecycle;
    private final BlockTree tree;
    private final Mempool mempool;
    private final BlockValidator blockValidator;
    private final TransactionValidator transactionValidator;
    private final ParallelSignatureVerifier signatures;
    private final BlockBuilder builder;
    private final ExpensiveCallPacer pacer;
    private final DurationMeter executions;
    private final Function<Parameters, HeaderRule> rules;
    private final boolean judged;
    private final RejoinPolicy rejoinPolicy;
    private final PreparedBlockCache prepared = new PreparedBlockCache(MAX_PREPARED_BYTES);
    private final Map<Hash, TimedOutBlock> timedOutBlocks =
            new ConcurrentSkipListMap<>(); // until their height is final
    private volatile Optional<Health.MissingVersion> missingVersion = Optional.empty();
    private volatile Optional<DivergedResults> diverged = Optional.empty();
    private volatile long nextDryRunMillis = Long.MIN_VALUE;

    public BlockProcessor(
            LedgerClock clock,
            LedgerThread ledgerThread,
            NodeLifecycle lifecycle,
            BlockTree tree,
            Mempool mempool,
            BlockValidator blockValidator,
            TransactionValidator transactionValidator,
            ParallelSignatureVerifier signatures,
            BlockBuilder builder,
            ExpensiveCallPacer pacer,
            Function<Parameters, HeaderRule> rules,
            boolean judged,
            RejoinPolicy rejoinPolicy,
            DurationMeter executions) {
        this.executions = executions;
        this.clock = clock;
        this.ledgerThread = ledgerThread;
        this.lifecycle = lifecycle;
        this.tree = tree;
        this.mempool = mempool;
        this.blockValidator = blockValidator;
        this.transactionValidator = transactionValidator;
        this.signatures = signatures;
        this.builder = builder;
        this.pacer = pacer;
        this.rules = rules;
        this.judged = judged;
        this.rejoinPolicy = rejoinPolicy;
    }

    /** Returns the last proposed block whose local execution result differed, if any. It may be from an earlier height. */
    public Optional<DivergedResults> diverged() {
        Optional<DivergedResults> disputed = disputes().openDisputes().stream().findFirst();
        return disputed.filter(last ->
                        last.height() >= diverged.map(DivergedResults::height).orElse(0L))
                .or(() -> diverged);
    }

    public DisputeResolver disputes() {
        return builder.disputes();
    }

    /** Returns the health warnings about quarantined and disputed transactions, and suspended contracts. */
    public List<Health.Warning> warnings() {
        List<Health.Warning> warnings = new ArrayList<>(disputes().quarantine().warnings());
        disputes()
                .openDisputes()
                .forEach(open -> open.dispute().map(Health.Notice::new).ifPresent(warnings::add));
        for (ContractId contract : builder.watchdog().suspended()) {
            warnings.add(
                    new Health.Notice("Contract " + contract + " is suspended on this node until its abandoned calls"
                            + " return. Pause the contract, then restart the node's process."));
        }
        pruneTimedOutBlocks();
        for (TimedOutBlock timedOut : timedOutBlocks.values()) {
            warnings.add(
                    new Health.Notice("Certified block " + timedOut.warning().height() + " timed out on this node, at "
                            + timedOut.warning().suspects()
                            + ". The node will skip it by snapshot sync, or execute it with more time."));
        }
        return warnings;
    }

    private void pruneTimedOutBlocks() {
        timedOutBlocks
                .values()
                .removeIf(timedOut -> timedOut.warning().height() <= disputes().finalHeight());
    }

    /** Returns the last missing version that prevented building or validating a block. It may be from an earlier height. */
    public Optional<Health.MissingVersion> missingVersion() {
        return missingVersion;
    }

    private boolean canFollow(BlockState parent) {
        Optional<Health.MissingVersion> missing = blockValidator.contracts().missingAfter(parent);
        if (missing.isPresent()) {
            missingVersion = missing;
        }
        return missing.isEmpty();
    }

    /** Runs a task on the ledger thread. An exception fails the node. */
    public void onLedgerThread(Runnable task) {
        ledgerThread.execute(task);
    }

    /** Builds a block and passes the result to {@code done} on the ledger thread. */
    public void build(Effect.Build wanted, Consumer<EngineEvent.Built> done) {
        onLedgerThread(() -> {
            tree.find(wanted.parent()).filter(parent -> parent.height() == 0).ifPresent(this::requireVersions);
            long startedAt = clock.monotonicMillis();
            Optional<BlockState> built = tree.find(wanted.parent())
                    .filter(this::canFollow)
                    .flatMap(parent -> executions.time(() -> builder.build(parent, clock.host(), wanted)));
            built.ifPresent(state -> addExecuted(state, startedAt, /* isOwnProposal= */ true));
            done.accept(new EngineEvent.Built(
                    wanted.request(),
                    built.map(state -> new ProposedBlock(state.header(), state.hash(), state.body())),
                    built.map(BlockState::epochInfo)));
        });
    }

    private void addExecuted(BlockState state, long startedAtMillis, boolean isOwnProposal) {
        tree.add(state);
        Duration time = Duration.ofMillis(clock.monotonicMillis() - startedAtMillis);
        pacer.record(state.transactions(), state.receipts(), time, isOwnProposal);
    }

    /**
     * Dry-runs long-pending transactions, which proposers may have excluded because the contract throws an Error. If so, this
     * node also excludes them and notifies their senders. Uses at most half of the ledger thread's time.
     */
    public void dryRunPending(Supplier<BlockState> head) {
        if (clock.monotonicMillis() < nextDryRunMillis) {
            return;
        }
        long delay = tree.transactionsInBlocks() == 0 ? DRY_RUN_DELAY_MS : DRY_RUN_DELAY_UNDER_LOAD_MS;
        List<List<EncodedTransaction>> late = mempool.overdue(clock.monotonicMillis() - delay, MAX_DRY_RUNS);
        if (!late.isEmpty()) {
            nextDryRunMillis = Long.MAX_VALUE;
            onLedgerThread(() -> {
                long start = clock.monotonicMillis();
                builder.dryRun(head.get(), clock.host(), late);
                long end = clock.monotonicMillis();
                nextDryRunMillis = end + (end - start);
            });
        }
    }

    /** Discards a non-final block and passes its transactions to the callback on the ledger thread. */
    public void abandon(Hash block, Consumer<List<EncodedTransaction>> onDiscarded) {
        onLedgerThread(() -> tree.remove(block).ifPresent(state -> onDiscarded.accept(state.transactions())));
    }

    /**
     * Validates a block and passes the result to {@code done} on the ledger thread. The node fails if a certified block
     * executes to a different result, unless the {@link RejoinPolicy} applies.
     */
    public void check(ProposedBlock block, boolean isCertified, Consumer<CheckResult> done) {
        check(block, (isCertified && judged) ? Attestation.CERTIFIED : Attestation.NONE, ledgerThread::execute, done);
    }

    /**
     * Like {@link #check} for a final block, but does not wait for a write in progress. The block must descend from the
     * blocks being written, if any.
     */
    void checkPipelined(ProposedBlock block, Consumer<CheckResult> done) {
        Optional<BlockState> parent = tree.find(block.header().parent());
        if (parent.flatMap(blockValidator.contracts()::missingAfter).isPresent()) {
            onLedgerThread(() -> requireVersions(parent.get())); // after the write in progress completes
        } else {
            check(block, judged ? Attestation.FINAL : Attestation.NONE, ledgerThread::executePipelined, done);
        }
    }

    /** Whether a block has been executed, and this node lacks a version for its successor. Call only on the ledger thread. */
    boolean lacksVersionAfter(Hash block) {
        return tree.find(block)
                .flatMap(blockValidator.contracts()::missingAfter)
                .isPresent();
    }

    /** Stops the node if it lacks the versions needed to execute the successor of a final block. */
    public void requireVersions(BlockState block) {
        blockValidator
                .contracts()
                .missingAfter(block)
                .ifPresent(missing -> lifecycle.fail(new Failure.VersionMissing(missing)));
    }

    private void check(ProposedBlock block, Attestation attestation, Executor executor, Consumer<CheckResult> done) {
        executor.execute(() -> {
            Optional<BlockState> known = tree.find(block.hash());
            if (known.isPresent() && hasBody(known.get(), block)) {
                done.accept(checkTimestamp(known.get(), attestation));
                return;
            }
            Optional<BlockState> parent = tree.find(block.header().parent());
            // A parent that requires a missing version may still be discarded; the node stops once it is final.
            if (parent.isEmpty() || !canFollow(parent.get())) {
                done.accept(new CheckResult.UnknownParent());
                return;
            }
            LedgerConfig config = parent.get().epochInfo().config();
            Optional<String> breach = rules.apply(config.parameters())
                    .violation(config.validators(), parent.get().header(), block.header(), block.hash());
            if (breach.isPresent()) {
                done.accept(new CheckResult.Invalid(breach.get()));
                return;
            }
            Optional<PreparedBlockCache.Prepared> ahead = prepared.take(block);
            Structure form = ahead.isPresent()
                    ? blockValidator.checkStructure(
                            block, parent.get(), ahead.get().transactions())
                    : blockValidator.checkStructure(block, parent.get(), mempool::withLeaves);
            if (form instanceof Structure.Invalid bad) {
                done.accept(new CheckResult.Invalid(bad.reason()));
            } else if (form instanceof Structure.Read read) {
                if (ahead.isPresent()) {
                    ahead.get()
                            .signaturesValid()
                            .thenAccept(good -> signaturesChecked(block, attestation, read, good, executor, done));
                } else {
                    checkSignatures(block, attestation, read, executor, done);
                }
            }
        });
    }

    /** The hash covers only the header; a copy with a different body is fully validated and rejected. */
    private static boolean hasBody(BlockState known, ProposedBlock copy) {
        return known.body().equals(copy.body());
    }

    private void checkSignatures(
            ProposedBlock block,
            Attestation attestation,
            Structure.Read read,
            Executor executor,
            Consumer<CheckResult> done) {
        if (read.fresh().isEmpty()) {
            execute(block, attestation, read.transactions(), done);
            return;
        }
        signatures.checkAll(
                read.fresh(),
                transactionValidator::allSignaturesValid,
                good -> signaturesChecked(block, attestation, read, good, executor, done));
    }

    private void signaturesChecked(
            ProposedBlock block,
            Attestation attestation,
            Structure.Read read,
            boolean good,
            Executor executor,
            Consumer<CheckResult> done) {
        executor.execute(() -> {
            if (good) {
                execute(block, attestation, read.transactions(), done);
            } else {
                rejectInvalid(block, attestation, "a transaction has a bad signature", done);
            }
        });
    }

    /** Decodes an upcoming block and starts verifying its signatures. Errors are reported when the block is validated. */
    void prepare(ProposedBlock block) {
        blockValidator.transactionsOf(block).ifPresent(transactions -> {
            PreparedBlockCache.Prepared ahead = prepared.put(block, transactions);
            signatures.checkAll(
                    transactions,
                    transactionValidator::allSignaturesValid,
                    good -> ahead.signaturesValid().complete(good));
        });
    }

    private void execute(
            ProposedBlock block,
            Attestation attestation,
            List<EncodedTransaction> transactions,
            Consumer<CheckResult> done) {
        Optional<BlockState> known = tree.find(block.hash()); // two copies may have been in flight
        if (known.isPresent() && hasBody(known.get(), block)) {
            done.accept(checkTimestamp(known.get(), attestation)); // one state per block: it may already have children
            return;
        }
        Optional<BlockState> parent = tree.find(block.header().parent()); // it may have been discarded meanwhile
        if (parent.isEmpty()) {
            done.accept(new CheckResult.UnknownParent());
            return;
        }
        boolean certified = attestation != Attestation.NONE;
        if (!certified && disputes().hasRejected(block.hash())) {
            done.accept(new CheckResult.Invalid("its execution has already failed on this node"));
            return;
        }
        TimedOutBlock earlier = certified ? timedOutBlocks.get(block.hash()) : null;
        if (earlier != null && !earlier.mayRetry(clock.monotonicMillis())) {
            skipTimedOut(earlier, attestation, done);
            return;
        }
        LedgerConfig config = parent.get().epochInfo().config();
        Duration limit = earlier == null ? CallWatchdog.certifiedLimit(config.parameters()) : earlier.nextLimit();
        ExecutionTrace trace = (certified && rejoinPolicy.allowsRejoin(config.validators()))
                ? new ExecutionTrace(builder.watchdog().certifiedTimer(limit))
                : blockValidator.newTrace(parent.get(), certified);
        long startedAt = clock.monotonicMillis();
        Verdict verdict = executions.time(() -> blockValidator.execute(block, parent.get(), transactions, trace));
        disputes().executed(parent.get(), block.header(), block.hash(), trace, !(verdict instanceof Verdict.Valid));
        if (verdict instanceof Verdict.Valid good) {
            if (earlier != null) {
                timedOutBlocks.remove(block.hash());
                rejoinPolicy.onReproduced(block.header().height());
            }
            addExecuted(good.state(), startedAt, /* isOwnProposal= */ false);
            done.accept(checkTimestamp(good.state(), attestation));
        } else if (certified && trace.timer().isExpired()) {
            TimedOutBlock timedOut = new TimedOutBlock(
                    new Health.UnreproducedBlock(block.header().height(), difference(verdict), trace.describeTimeout()),
                    limit.multipliedBy(2),
                    clock.monotonicMillis());
            pruneTimedOutBlocks();
            timedOutBlocks.put(block.hash(), timedOut);
            skipTimedOut(timedOut, attestation, done);
        } else {
            onExecutionFailed(block, parent.get(), attestation, trace, verdict, done);
        }
    }

    private void skipTimedOut(TimedOutBlock timedOut, Attestation attestation, Consumer<CheckResult> done) {
        if (attestation == Attestation.FINAL) {
            rejoinPolicy.rejoin(timedOut.warning(), Optional.of(timedOut.nextLimit()));
            done.accept(new CheckResult.UnknownParent()); // ends the import without blaming the peer
        } else {
            done.accept(new CheckResult.Unreproduced(timedOut.warning().difference()));
        }
    }

    private void onExecutionFailed(
            ProposedBlock block,
            BlockState parent,
            Attestation attestation,
            ExecutionTrace trace,
            Verdict verdict,
            Consumer<CheckResult> done) {
        boolean certified = attestation != Attestation.NONE;
        if (certified && maySkip(parent, trace, verdict)) {
            skip(block, attestation, trace, difference(verdict), done);
        } else if (verdict instanceof Verdict.ResultMismatch other && certified) {
            disputes()
                    .diagnose(
                            block.hash(),
                            trace,
                            suspects -> onLedgerThread(() -> {
                                lifecycle.fail(new Failure.Diverged(
                                        block.header().height(),
                                        other.what(),
                                        other.stated(),
                                        other.computed(),
                                        suspects));
                                done.accept(new CheckResult.Invalid("this node has diverged"));
                            }));
        } else if (verdict instanceof Verdict.ResultMismatch other) {
            ValidatorSet validators = parent.epochInfo().config().validators();
            validators
                    .indexOf(block.header().proposer())
                    .ifPresent(proposer -> diverged = Optional.of(new DivergedResults(
                            block.header().height(), validators.get(proposer).name(), other.what(), Optional.empty())));
            done.accept(new CheckResult.Invalid(difference(other)));
        } else if (verdict instanceof Verdict.ContractError error) {
            if (certified) { // otherwise the proposer could halt every node with this block
                lifecycle.fail(new Failure.ContractError(error.reason()));
            }
            done.accept(new CheckResult.Invalid(error.reason()));
        } else if (verdict instanceof Verdict.Invalid bad) {
            rejectInvalid(block, attestation, bad.reason(), done);
        }
    }

    /** Built-in contracts are deterministic, so they never explain a difference. An exhausted heap reopens the node instead. */
    private boolean maySkip(BlockState parent, ExecutionTrace trace, Verdict verdict) {
        return trace.ranApplicationCode()
                && !difference(verdict).contains(OutOfMemoryError.class.getName())
                && rejoinPolicy.allowsRejoin(parent.epochInfo().config().validators());
    }

    /** Only final blocks have snapshots. Until block sync delivers the block as final, the validator stays in consensus. */
    private void skip(
            ProposedBlock block,
            Attestation attestation,
            ExecutionTrace trace,
            String difference,
            Consumer<CheckResult> done) {
        if (attestation != Attestation.FINAL) {
            done.accept(new CheckResult.Unreproduced(difference));
            return;
        }
        Consumer<Optional<String>> rejoin = suspects -> onLedgerThread(() -> {
            rejoinPolicy.rejoin(
                    new Health.UnreproducedBlock(
                            block.header().height(), difference, suspects.orElse("any of its transactions")),
                    Optional.empty());
            done.accept(new CheckResult.UnknownParent()); // ends the import without blaming the peer
        });
        disputes().diagnose(block.hash(), trace, rejoin);
    }

    private static String difference(Verdict failure) {
        if (failure instanceof Verdict.ResultMismatch other) {
            return other.what() + " is stated as " + other.stated() + ", computed as " + other.computed();
        }
        return failure instanceof Verdict.ContractError error ? error.reason() : ((Verdict.Invalid) failure).reason();
    }

    /** The transactions match the header, so if a quorum accepted them, this node has diverged. */
    private void rejectInvalid(
            ProposedBlock block, Attestation attestation, String reason, Consumer<CheckResult> done) {
        if (attestation != Attestation.NONE) {
            Hash here = tree.find(block.header().parent())
                    .map(parent -> parent.tree().root())
                    .orElse(Hash.ZERO);
            lifecycle.fail(new Failure.Diverged(
                    block.header().height(),
                    "validity (" + reason + "); state root",
                    block.header().stateRoot(),
                    here));
        }
        done.accept(new CheckResult.Invalid(reason));
    }

    private CheckResult checkTimestamp(BlockState state, Attestation attestation) {
        long parentTime = tree.find(state.header().parent())
                .map(parent -> parent.header().timestamp())
                .orElse(0L);
        long early = clock.tooEarly(state.header(), parentTime, attestation != Attestation.NONE);
        return early <= 0 ? new CheckResult.Valid(state.epochInfo()) : new CheckResult.Untimely(early);
    }
}
