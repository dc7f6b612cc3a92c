package org.tallystick.internal.node.block;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.tallystick.api.Health;
import org.tallystick.internal.common.codec.EncodedTransaction;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.execution.ExecutionTrace;
import org.tallystick.internal.execution.MissingVersion;
import org.tallystick.internal.execution.state.StateReads;
import org.tallystick.internal.node.block.BlockCheck.Attestation;
import org.tallystick.internal.node.block.BlockValidator.Structure;
import org.tallystick.internal.node.block.BlockValidator.Verdict;
import org.tallystick.internal.node.chain.BlockTree;
import org.tallystick.internal.node.health.findings.ExecutionFindings;
import org.tallystick.internal.node.lifecycle.DurationMeter;
import org.tallystick.internal.node.lifecycle.LedgerClock;
import org.tallystick.internal.node.lifecycle.LedgerThread;
import org.tallystick.internal.node.lifecycle.NodeLifecycle;
import org.tallystick.internal.node.mempool.Mempool;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.Parameters;
import org.tallystick.spi.consensus.CheckResult;
import org.tallystick.spi.consensus.Effect;
import org.tallystick.spi.consensus.EngineEvent;
import org.tallystick.spi.consensus.HeaderRule;
import org.tallystick.spi.consensus.ProposedBlock;

/**
 * Active object that builds and validates blocks for the consensus engine and for block sync. Each request is queued on the
 * {@code ledger} thread, and answered through a callback on that thread. Commits run there too, so the state never changes during
 * an execution. Only signatures are verified elsewhere, on worker threads.
 *
 * <p>A block is validated in three steps: its structure, its signatures, and its execution. Built and valid blocks stay in the
 * {@link BlockTree} until they are final or discarded. The {@link ExecutionFailureHandler} deals with all others.
 */
public final class BlockProcessor {
    private static final long DRY_RUN_DELAY_MS = 1_000;
    private static final long DRY_RUN_DELAY_UNDER_LOAD_MS = 5_000;
    private static final int MAX_DRY_RUNS = 256;

    /** Maximum encoded size of blocks that are decoded ahead; excludes the decoded objects. */
    private static final long MAX_PREPARED_BYTES = 6 << 20;

    private final LedgerClock clock;
    private final LedgerThread ledgerThread;
    private final NodeLifecycle lifecycle;
    private final BlockTree tree;
    private final Mempool mempool;
    private final BlockValidator validator;
    private final ParallelSignatureVerifier signatureVerifier;
    private final BlockBuilder builder;
    private final Function<Parameters, HeaderRule> headerRules;
    private final boolean certificatesAttestExecution;
    private final ExecutionFailureHandler failureHandler;
    private final DurationMeter executions;
    private final PreparedBlockCache prepared = new PreparedBlockCache(MAX_PREPARED_BYTES);
    private volatile Optional<MissingVersion> missingVersion = Optional.empty();
    private volatile long nextDryRunMillis = Long.MIN_VALUE;

    public BlockProcessor(
            LedgerClock clock,
            LedgerThread ledgerThread,
            NodeLifecycle lifecycle,
            BlockTree tree,
            Mempool mempool,
            BlockValidator validator,
            ParallelSignatureVerifier signatureVerifier,
            BlockBuilder builder,
            Function<Parameters, HeaderRule> headerRules,
            boolean certificatesAttestExecution,
            ExecutionFailureHandler failureHandler,
            DurationMeter executions) {
        this.clock = clock;
        this.ledgerThread = ledgerThread;
        this.lifecycle = lifecycle;
        this.tree = tree;
        this.mempool = mempool;
        this.validator = validator;
        this.signatureVerifier = signatureVerifier;
        this.builder = builder;
        this.headerRules = headerRules;
        this.certificatesAttestExecution = certificatesAttestExecution;
        this.failureHandler = failureHandler;
        this.executions = executions;
    }

    /** Runs a task on the ledger thread. An exception fails the node. */
    public void onLedgerThread(Runnable task) {
        ledgerThread.execute(task);
    }

    // Building

    /** Builds a block. The result has none if the parent is unknown, or if there is nothing to propose. */
    public void build(Effect.Build request, Consumer<EngineEvent.Built> callback) {
        onLedgerThread(() -> {
            Optional<BlockState> parent = tree.find(request.parent());
            parent.filter(state -> state.height() == 0).ifPresent(this::requireVersions);
            Optional<BlockState> built = parent.filter(this::hasVersionsAfter)
                    .flatMap(state -> executions.time(() -> builder.build(state, clock.host(), request)));
            built.ifPresent(tree::add);
            callback.accept(new EngineEvent.Built(
                    request.request(),
                    built.map(state -> new ProposedBlock(state.header(), state.hash(), state.body())),
                    built.map(BlockState::epochInfo)));
        });
    }

    /** Discards a non-final block, and passes its transactions to the callback. */
    public void abandon(Hash block, Consumer<List<EncodedTransaction>> callback) {
        onLedgerThread(() -> tree.remove(block).ifPresent(state -> callback.accept(state.transactions())));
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
        List<List<EncodedTransaction>> overdue = mempool.overdue(clock.monotonicMillis() - delay, MAX_DRY_RUNS);
        if (!overdue.isEmpty()) {
            nextDryRunMillis = Long.MAX_VALUE;
            onLedgerThread(() -> {
                long start = clock.monotonicMillis();
                builder.dryRun(head.get(), clock.host(), overdue);
                long end = clock.monotonicMillis();
                nextDryRunMillis = end + (end - start);
            });
        }
    }

    // Validating

    /** Validates a block. The node fails if a certified block has a different result, unless the {@link RejoinPolicy} applies. */
    public void check(ProposedBlock block, boolean isCertified, Consumer<CheckResult> callback) {
        Attestation attestation =
                (isCertified && certificatesAttestExecution) ? Attestation.CERTIFIED : Attestation.NONE;
        start(new BlockCheck(block, attestation, ledgerThread::execute, callback));
    }

    /**
     * Like {@link #check} for a final block, but does not wait for a write in progress. The block must descend from the
     * blocks being written, if any.
     */
    void checkPipelined(ProposedBlock block, Consumer<CheckResult> callback) {
        Optional<BlockState> parent = tree.find(block.header().parent());
        if (parent.flatMap(validator.contracts()::missingAfter).isPresent()) {
            onLedgerThread(() -> requireVersions(parent.get())); // after the write in progress completes
        } else {
            Attestation attestation = certificatesAttestExecution ? Attestation.FINAL : Attestation.NONE;
            start(new BlockCheck(block, attestation, ledgerThread::executePipelined, callback));
        }
    }

    /** Decodes an upcoming block and starts verifying its signatures. Errors are reported when the block is validated. */
    void prepare(ProposedBlock block) {
        validator.transactionsOf(block).ifPresent(transactions -> {
            PreparedBlockCache.Prepared ahead = prepared.put(block, transactions);
            verifySignatures(transactions, areValid -> ahead.signaturesValid().complete(areValid));
        });
    }

    private void start(BlockCheck check) {
        check.executor().execute(() -> {
            if (completeIfKnown(check)) {
                return;
            }
            // A parent that requires a missing version may still be discarded; the node stops once it is final.
            parentOf(check)
                    .filter(this::hasVersionsAfter)
                    .ifPresentOrElse(
                            parent -> checkHeader(check, parent),
                            () -> check.complete(new CheckResult.UnknownParent()));
        });
    }

    /** The hash covers only the header, so a copy with a different body is fully validated, and rejected. */
    private boolean completeIfKnown(BlockCheck check) {
        Optional<BlockState> known = tree.find(check.block().hash())
                .filter(state -> state.body().equals(check.block().body()));
        known.ifPresent(state -> check.complete(checkTimestamp(check, state)));
        return known.isPresent();
    }

    private Optional<BlockState> parentOf(BlockCheck check) {
        return tree.find(check.block().header().parent());
    }

    /** Applies the consensus engine's own rule, such as a proof of work. */
    private void checkHeader(BlockCheck check, BlockState parent) {
        LedgerConfig config = parent.epochInfo().config();
        ProposedBlock block = check.block();
        headerRules
                .apply(config.parameters())
                .violation(config.validators(), parent.header(), block.header(), block.hash())
                .ifPresentOrElse(
                        reason -> check.complete(new CheckResult.Invalid(reason)), () -> checkStructure(check, parent));
    }

    private void checkStructure(BlockCheck check, BlockState parent) {
        Optional<PreparedBlockCache.Prepared> ahead = prepared.take(check.block());
        Structure structure = ahead.isPresent()
                ? validator.checkStructure(check.block(), parent, ahead.get().transactions())
                : validator.checkStructure(check.block(), parent, mempool::withLeaves);
        if (structure instanceof Structure.Invalid invalid) {
            check.complete(new CheckResult.Invalid(invalid.reason()));
            return;
        }
        Structure.Read read = (Structure.Read) structure;
        Consumer<Boolean> next =
                areValid -> check.executor().execute(() -> afterSignatures(check, read.transactions(), areValid));
        if (ahead.isPresent()) {
            var unused = ahead.get().signaturesValid().thenAccept(next);
        } else if (read.unverified().isEmpty()) {
            execute(check, read.transactions());
        } else {
            verifySignatures(read.unverified(), next);
        }
    }

    private void verifySignatures(List<EncodedTransaction> transactions, Consumer<Boolean> callback) {
        signatureVerifier.checkAll(transactions, validator.transactionValidator()::allSignaturesValid, callback);
    }

    private void afterSignatures(BlockCheck check, List<EncodedTransaction> transactions, boolean areValid) {
        if (areValid) {
            execute(check, transactions);
        } else {
            Hash parentRoot =
                    parentOf(check).map(parent -> parent.tree().root()).orElse(Hash.ZERO);
            failureHandler.rejectInvalid(check, parentRoot, "a transaction has a bad signature");
        }
    }

    /** While the signatures were verified, a copy of the block may have been executed, or its parent discarded. */
    private void execute(BlockCheck check, List<EncodedTransaction> transactions) {
        if (completeIfKnown(check)) {
            return;
        }
        Optional<BlockState> parent = parentOf(check);
        if (parent.isEmpty()) {
            check.complete(new CheckResult.UnknownParent());
        } else if (!failureHandler.completeIfFailedBefore(check)) {
            executeOn(parent.get(), check, transactions);
        }
    }

    private void executeOn(BlockState parent, BlockCheck check, List<EncodedTransaction> transactions) {
        ProposedBlock block = check.block();
        ExecutionTrace trace = failureHandler
                .certifiedLimit(check, parent.epochInfo().config())
                .map(limit -> validator.watchdog().newTrace(validator.watchdog().certifiedTimer(limit)))
                .orElseGet(() -> validator.newTrace(parent, check.isCertified()));
        Verdict verdict = executions.time(() -> validator.execute(block, parent, transactions, trace));
        if (check.attestation() != Attestation.FINAL) { // old blocks say nothing about the current load
            builder.scheduler().charge(trace.costs(), parent.epochInfo().config(), verdict instanceof Verdict.Valid);
        }
        disputes().executed(parent, block.header(), block.hash(), trace, !(verdict instanceof Verdict.Valid));
        if (verdict instanceof Verdict.Valid valid) {
            failureHandler.onReproduced(check);
            tree.add(valid.state());
            check.complete(checkTimestamp(check, valid.state()));
        } else {
            failureHandler.onFailure(check, parent, trace, verdict);
        }
    }

    /** This is the only check whose result can change, so it is last, and repeated for a known block. */
    private CheckResult checkTimestamp(BlockCheck check, BlockState state) {
        long parentTime =
                parentOf(check).map(parent -> parent.header().timestamp()).orElse(0L);
        long early = clock.tooEarly(state.header(), parentTime, check.isCertified());
        long age = Math.max(0, clock.host() - state.header().timestamp());
        return early <= 0 ? new CheckResult.Valid(state.epochInfo(), age) : new CheckResult.Untimely(early);
    }

    // Contract versions

    private boolean hasVersionsAfter(BlockState block) {
        Optional<MissingVersion> missing = validator.contracts().missingAfter(block);
        if (missing.isPresent()) {
            missingVersion = missing;
        }
        return missing.isEmpty();
    }

    /** Whether a block has been executed, and this node lacks a version for its successor. Call only on the ledger thread. */
    boolean lacksVersionAfter(Hash block) {
        return tree.find(block).flatMap(validator.contracts()::missingAfter).isPresent();
    }

    /** See {@link org.tallystick.internal.execution.ContractResolver#canReplayUpTo}. */
    boolean canReplayUpTo(BlockState head, StateReads later) {
        return validator.contracts().canReplayUpTo(head, later);
    }

    /** Stops the node if it lacks the versions needed to execute the successor of a final block. */
    public void requireVersions(BlockState block) {
        validator.contracts().missingAfter(block).ifPresent(missing -> lifecycle.fail(ExecutionFindings.of(missing)));
    }

    // Health

    /** Returns the last missing version that prevented building or validating a block. It may be from an earlier height. */
    public Optional<MissingVersion> missingVersion() {
        return missingVersion;
    }

    /** Returns the last proposed block whose local execution result differed, if any. It may be from an earlier height. */
    public Optional<DivergedResults> diverged() {
        return failureHandler.diverged();
    }

    /** Returns the findings about quarantined and disputed transactions, and suspended contracts. */
    public List<Health.Finding> findings() {
        return failureHandler.findings();
    }

    public DisputeResolver disputes() {
        return builder.disputes();
    }
}
