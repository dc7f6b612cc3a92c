package org.tallystick.internal.node.block;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.LongSupplier;
import org.tallystick.internal.common.codec.EncodedTransaction;
import org.tallystick.internal.execution.BlockUsage;
import org.tallystick.internal.execution.CallWatchdog;
import org.tallystick.internal.execution.Execution;
import org.tallystick.internal.execution.ExecutionTrace;
import org.tallystick.internal.execution.QuarantinedCall;
import org.tallystick.internal.execution.Violation;
import org.tallystick.internal.limiter.CallTimer;
import org.tallystick.internal.node.block.BlockSpaceScheduler.Resources;
import org.tallystick.internal.node.mempool.ExecutionScheduler.Round;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.Parameters;

/**
 * One attempt to fill a block. It runs under the {@link CallWatchdog}, which may abandon its thread, so it changes nothing
 * outside itself: the transactions to drop are only collected. Unusable once its timer has expired. Not thread-safe.
 */
final class BlockDraft {
    /**
     * A transaction that this node cannot include.
     *
     * @param quarantined present if its call has thrown an Error
     */
    private record Exclusion(Hash id, Violation violation, Optional<QuarantinedCall> quarantined) {}

    private final Execution execution;
    private final ExecutionTrace trace;
    private final BiPredicate<EncodedTransaction, ContractId> mayRun;
    private final List<EncodedTransaction> included = new ArrayList<>();
    private final List<Exclusion> exclusions = new ArrayList<>();
    private long bytes;
    private long smallBytes; // of the transactions that are not large

    /** @param mayRun whether a transaction may run an application contract */
    BlockDraft(Execution execution, ExecutionTrace trace, BiPredicate<EncodedTransaction, ContractId> mayRun) {
        this.execution = execution;
        this.trace = trace;
        this.mayRun = mayRun;
    }

    /** Returns the capacity of an empty block that may take the given time to fill. */
    Resources capacity(Parameters parameters, long nanos) {
        BlockUsage usage = execution.usage();
        return new Resources(
                parameters.maxBlockTransactions(),
                parameters.maxBlockBytes(),
                usage.maxUnits(),
                usage.maxSteps(),
                nanos);
    }

    /** Executes transactions in the scheduler's order, until the block is full or the time is up. Tries at least one. */
    void fill(
            BlockSpaceScheduler scheduler,
            Resources capacity,
            BlockSizeLimit sizeLimit,
            Round round,
            LongSupplier nanoTime) {
        BlockUsage usage = execution.usage();
        long now = nanoTime.getAsLong();
        long startedAt = now;
        for (EncodedTransaction next = scheduler.next();
                next != null && hasRoom(capacity, now - startedAt);
                next = scheduler.next()) {
            if (!sizeLimit.admits(next.isLarge(), bytes, smallBytes)) {
                continue;
            }
            Round.Turn turn = round.request(next.transaction().body());
            if (turn == Round.Turn.PAYER_DEFERRED || bytes + next.size() > capacity.bytes()) {
                scheduler.skipPayer();
                continue;
            } else if (turn == Round.Turn.SENDER_DEFERRED) {
                continue;
            }
            long unitsBefore = usage.units();
            long stepsBefore = usage.steps();
            long before = now;
            Violation violation = add(next).orElse(null);
            now = nanoTime.getAsLong();
            if (violation == null) {
                round.include(now - before);
                scheduler.charge(new Resources(
                        1, next.size(), usage.units() - unitsBefore, usage.steps() - stepsBefore, now - before));
            } else if (violation instanceof Violation.BlockFull) {
                return;
            } else if (!(violation instanceof Violation.SequenceUsed)) {
                // A failed attempt costs the payer its time. A used sequence number is free, since it usually means
                // that the transaction is already in a non-final ancestor.
                scheduler.charge(timeOnly(now - before));
            }
        }
    }

    private static Resources timeOnly(long nanos) {
        return new Resources(0, 0, 0, 0, nanos);
    }

    /** The time budget applies only once a transaction is included or excluded, so that every draft makes progress. */
    private boolean hasRoom(Resources capacity, long elapsedNanos) {
        boolean hasProgressed = !included.isEmpty() || !exclusions.isEmpty();
        return included.size() != capacity.transactions() && (!hasProgressed || elapsedNanos <= capacity.nanos());
    }

    /** Executes a transaction and includes it, or returns why it is left out. */
    private Optional<Violation> add(EncodedTransaction transaction) {
        Optional<Violation> violation =
                trace.add(execution, transaction, contract -> mayRun.test(transaction, contract));
        if (violation.isPresent()) {
            leaveOut(transaction, violation.get());
        } else {
            included.add(transaction);
            bytes += transaction.size();
            smallBytes += transaction.isLarge() ? 0 : transaction.size();
        }
        return violation;
    }

    /** A transaction stays in the mempool, unless its call has failed on this node or its payer cannot pay. */
    private void leaveOut(EncodedTransaction transaction, Violation violation) {
        boolean hasFailed = violation instanceof Violation.ContractError
                && !trace.timer().isStoppedBy(CallTimer.Stop.SKIPPED)
                && !trace.timer().isStoppedBy(CallTimer.Stop.SUSPENDED);
        if (hasFailed && execution.hasThrownError()) {
            QuarantinedCall call = trace.describe(trace.size() - 1, QuarantinedCall.Cause.ERROR);
            exclusions.add(new Exclusion(transaction.id(), violation, Optional.of(call)));
        } else if (hasFailed || violation instanceof Violation.OverQuota || violation instanceof Violation.Unpaid) {
            exclusions.add(new Exclusion(transaction.id(), violation, Optional.empty()));
        }
        trace.removeLast();
    }

    /** Drops the transactions that could not be included. Call it after the watchdog has returned. */
    void applyExclusions(CallQuarantine quarantine) {
        for (Exclusion exclusion : exclusions) {
            if (exclusion.quarantined().isPresent()) {
                quarantine.add(
                        exclusion.quarantined().get(), exclusion.violation().message());
            } else {
                quarantine.exclude(exclusion.id(), exclusion.violation());
            }
        }
    }

    Execution execution() {
        return execution;
    }

    ExecutionTrace trace() {
        return trace;
    }

    List<EncodedTransaction> included() {
        return included;
    }

    boolean hasTimedOut() {
        return trace.timer().isExpired();
    }
}
