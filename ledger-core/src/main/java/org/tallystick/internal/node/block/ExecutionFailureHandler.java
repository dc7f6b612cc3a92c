package org.tallystick.internal.node.block;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import org.tallystick.api.DivergenceEvidence;
import org.tallystick.api.Health;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.execution.CallWatchdog;
import org.tallystick.internal.execution.ExecutionTrace;
import org.tallystick.internal.node.block.BlockValidator.Verdict;
import org.tallystick.internal.node.health.findings.ExecutionFindings;
import org.tallystick.internal.node.health.findings.Findings;
import org.tallystick.internal.node.lifecycle.LedgerClock;
import org.tallystick.internal.node.lifecycle.LedgerThread;
import org.tallystick.internal.node.lifecycle.NodeLifecycle;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.ValidatorSet;
import org.tallystick.spi.consensus.CheckResult;

/**
 * Decides what follows when this node cannot reproduce a block. An uncertified block is merely rejected. A certified one shows
 * that this node has diverged or is too slow: it then skips the block by snapshot sync if the {@link RejoinPolicy} allows that,
 * and fails otherwise.
 *
 * <p>Runs on the {@code ledger} thread. The health information can be read on any thread.
 */
public final class ExecutionFailureHandler {
    /**
     * A certified block that exceeded its deadline. The ledger thread then stays free for a snapshot for as long as the next
     * attempt may take. Each attempt has twice the time, so a block that is merely slow is executed in the end.
     */
    private record TimedOutBlock(DivergenceEvidence evidence, Duration nextLimit, long timedOutAtMillis) {
        DivergenceEvidence.Summary warning() {
            return evidence.summary();
        }

        boolean mayRetry(long nowMillis) {
            return nowMillis - timedOutAtMillis >= nextLimit.toMillis();
        }
    }

    private final LedgerClock clock;
    private final LedgerThread ledgerThread;
    private final NodeLifecycle lifecycle;
    private final DisputeResolver disputes;
    private final CallWatchdog watchdog;
    private final RejoinPolicy rejoinPolicy;
    private final Map<Hash, TimedOutBlock> timedOutBlocks =
            new ConcurrentSkipListMap<>(); // until their height is final
    private volatile Optional<DivergedResults> diverged = Optional.empty();

    public ExecutionFailureHandler(
            LedgerClock clock,
            LedgerThread ledgerThread,
            NodeLifecycle lifecycle,
            DisputeResolver disputes,
            CallWatchdog watchdog,
            RejoinPolicy rejoinPolicy) {
        this.clock = clock;
        this.ledgerThread = ledgerThread;
        this.lifecycle = lifecycle;
        this.disputes = disputes;
        this.watchdog = watchdog;
        this.rejoinPolicy = rejoinPolicy;
    }

    /** Completes a check if the block has failed before, and is not due for another attempt. Returns whether it did. */
    boolean completeIfFailedBefore(BlockCheck check) {
        if (!check.isCertified() && disputes.hasRejected(check.block().hash())) {
            check.complete(new CheckResult.Invalid("its execution has already failed on this node"));
            return true;
        }
        TimedOutBlock earlier =
                check.isCertified() ? timedOutBlocks.get(check.block().hash()) : null;
        if (earlier != null && !earlier.mayRetry(clock.monotonicMillis())) {
            skipTimedOut(check, earlier);
            return true;
        }
        return false;
    }

    /** Returns the time limit of a certified block that this node could skip; empty for any other block. */
    Optional<Duration> certifiedLimit(BlockCheck check, LedgerConfig config) {
        if (!check.isCertified()
                || !(rejoinPolicy.isBelowCheckpoint() || rejoinPolicy.allowsRejoin(config.validators()))) {
            return Optional.empty();
        }
        return Optional.of(limitOf(check, config));
    }

    private Duration limitOf(BlockCheck check, LedgerConfig config) {
        TimedOutBlock earlier = timedOutBlocks.get(check.block().hash());
        return earlier == null ? CallWatchdog.certifiedLimit(config.parameters()) : earlier.nextLimit();
    }

    /** Records that a block has been executed with the stated result, possibly after earlier timeouts. */
    void onReproduced(BlockCheck check) {
        if (check.isCertified() && timedOutBlocks.remove(check.block().hash()) != null) {
            rejoinPolicy.onReproduced(check.height());
        }
    }

    /** Completes the check of a block whose verdict is not valid. */
    void onFailure(BlockCheck check, BlockState parent, ExecutionTrace trace, Verdict verdict) {
        if (check.isCertified() && trace.timer().isExpired()) {
            onTimeout(check, parent, trace, verdict);
        } else if (check.isCertified() && maySkip(parent, trace, verdict)) {
            skip(check, trace, verdict);
        } else if (verdict instanceof Verdict.ResultMismatch mismatch && check.isCertified()) {
            failAsDiverged(check, trace, mismatch);
        } else if (verdict instanceof Verdict.ResultMismatch mismatch) {
            rejectMismatch(check, parent, mismatch);
        } else if (verdict instanceof Verdict.ContractError error) {
            if (check.isCertified()) { // otherwise the proposer could halt every node with this block
                lifecycle.fail(Findings.contractError(error.reason()));
            }
            check.complete(new CheckResult.Invalid(error.reason()));
        } else {
            rejectInvalid(check, parent.tree().root(), difference(verdict));
        }
    }

    private void onTimeout(BlockCheck check, BlockState parent, ExecutionTrace trace, Verdict verdict) {
        TimedOutBlock timedOut = new TimedOutBlock(
                evidence(check, trace, verdict, trace.describeTimeout()),
                limitOf(check, parent.epochInfo().config()).multipliedBy(2),
                clock.monotonicMillis());
        pruneTimedOutBlocks();
        timedOutBlocks.put(check.block().hash(), timedOut);
        skipTimedOut(check, timedOut);
    }

    private void skipTimedOut(BlockCheck check, TimedOutBlock timedOut) {
        if (check.isFinal()) {
            rejoin(check, timedOut.evidence(), Optional.of(timedOut.nextLimit()));
        } else {
            check.complete(new CheckResult.Unreproduced(timedOut.warning().difference()));
        }
    }

    /** Built-in contracts are deterministic, so they never explain a difference. An exhausted heap reopens the node instead. */
    private boolean maySkip(BlockState parent, ExecutionTrace trace, Verdict verdict) {
        boolean mayRejoin = trace.ranApplicationCode()
                && rejoinPolicy.allowsRejoin(parent.epochInfo().config().validators());
        return (mayRejoin || rejoinPolicy.isBelowCheckpoint())
                && !difference(verdict).contains(OutOfMemoryError.class.getName());
    }

    /** Only final blocks have snapshots. Until block sync delivers the block as final, the validator stays in consensus. */
    private void skip(BlockCheck check, ExecutionTrace trace, Verdict verdict) {
        if (!check.isFinal()) {
            check.complete(new CheckResult.Unreproduced(difference(verdict)));
            return;
        }
        diagnose(check, trace, suspects -> {
            String transactions = suspects.orElse("any of its transactions");
            rejoin(check, evidence(check, trace, verdict, transactions), Optional.empty());
        });
    }

    private static DivergenceEvidence evidence(
            BlockCheck check, ExecutionTrace trace, Verdict verdict, String suspects) {
        return new DivergenceEvidence(
                new DivergenceEvidence.Summary(check.height(), difference(verdict), suspects),
                check.block().header(),
                verdict instanceof Verdict.ResultMismatch mismatch
                        ? Optional.of(mismatch.stateRoot())
                        : Optional.empty(),
                trace.receipts());
    }

    private void rejoin(BlockCheck check, DivergenceEvidence evidence, Optional<Duration> retryAfter) {
        rejoinPolicy.rejoin(evidence, retryAfter);
        check.complete(new CheckResult.UnknownParent()); // ends the import without blaming the peer
    }

    private void failAsDiverged(BlockCheck check, ExecutionTrace trace, Verdict.ResultMismatch mismatch) {
        diagnose(check, trace, suspects -> {
            lifecycle.fail(Findings.diverged(
                    check.height(), mismatch.what(), mismatch.stated(), mismatch.computed(), suspects));
            check.complete(new CheckResult.Invalid("this node has diverged"));
        });
    }

    /** Asks the other validators which transactions differ, and continues on the ledger thread. */
    private void diagnose(BlockCheck check, ExecutionTrace trace, Consumer<Optional<String>> onSuspects) {
        disputes.diagnose(
                check.block().hash(), trace, suspects -> ledgerThread.execute(() -> onSuspects.accept(suspects)));
    }

    private void rejectMismatch(BlockCheck check, BlockState parent, Verdict.ResultMismatch mismatch) {
        ValidatorSet validators = parent.epochInfo().config().validators();
        validators
                .indexOf(check.block().header().proposer())
                .ifPresent(proposer -> diverged = Optional.of(new DivergedResults(
                        check.height(), validators.get(proposer).name(), mismatch.what(), Optional.empty())));
        check.complete(new CheckResult.Invalid(difference(mismatch)));
    }

    /** Rejects a block whose transactions match its header. If a quorum has accepted them, this node has diverged. */
    void rejectInvalid(BlockCheck check, Hash parentStateRoot, String reason) {
        if (check.isCertified()) {
            lifecycle.fail(Findings.diverged(
                    check.height(),
                    "validity (" + reason + "); state root",
                    check.block().header().stateRoot(),
                    parentStateRoot));
        }
        check.complete(new CheckResult.Invalid(reason));
    }

    private static String difference(Verdict failure) {
        if (failure instanceof Verdict.ResultMismatch mismatch) {
            return mismatch.what() + " is stated as " + mismatch.stated() + ", computed as " + mismatch.computed();
        }
        return failure instanceof Verdict.ContractError error ? error.reason() : ((Verdict.Invalid) failure).reason();
    }

    /** See {@link BlockProcessor#diverged}. */
    Optional<DivergedResults> diverged() {
        Optional<DivergedResults> disputed = disputes.openDisputes().stream().findFirst();
        return disputed.filter(last ->
                        last.height() >= diverged.map(DivergedResults::height).orElse(0L))
                .or(() -> diverged);
    }

    /** See {@link BlockProcessor#findings}. */
    List<Health.Finding> findings() {
        List<Health.Finding> warnings = new ArrayList<>();
        disputes.quarantine().warnings().forEach(call -> warnings.add(ExecutionFindings.of(call)));
        disputes.openDisputes()
                .forEach(open -> open.dispute().map(Findings::notice).ifPresent(warnings::add));
        for (ContractId contract : watchdog.suspended()) {
            warnings.add(Findings.notice("Contract " + contract + " is suspended on this node until its abandoned calls"
                    + " return. Pause the contract, then restart the node's process."));
        }
        pruneTimedOutBlocks();
        for (TimedOutBlock timedOut : timedOutBlocks.values()) {
            warnings.add(
                    Findings.notice("Certified block " + timedOut.warning().height() + " timed out on this node, at "
                            + timedOut.warning().suspects()
                            + ". The node will skip it by snapshot sync, or execute it with more time."));
        }
        return warnings;
    }

    private void pruneTimedOutBlocks() {
        timedOutBlocks.values().removeIf(timedOut -> timedOut.warning().height() <= disputes.finalHeight());
    }
}
