package org.tallystick.internal.execution;

import java.util.Optional;
import org.tallystick.internal.limiter.ExecutionLimits;
import org.tallystick.model.ContractEvent;
import org.tallystick.model.Hash;
import org.tallystick.model.NestedCall;
import org.tallystick.model.Outcome;
import org.tallystick.model.Parameters;
import org.tallystick.model.Receipt;

/** Counts the resources that a block has used. The transaction that reaches a limit is the last one. Not thread-safe. */
public final class BlockUsage {
    /** A block is full once it has used this multiple of the per-transaction resource limit. */
    static final int BLOCK_LIMIT_FACTOR = 4;

    /** A block is full once its receipts reach this size, because they are stored as one value. */
    static final int MAX_RECEIPT_BYTES = 16 << 20;

    /**
     * A block is full once its state changes reach this multiple of {@code maxBlockBytes}, and at least
     * {@link #MIN_CHANGED_BYTES}. Changes are held in memory and written in one batch.
     */
    private static final int CHANGED_BYTES_FACTOR = 4;

    static final int MIN_CHANGED_BYTES = 4 << 20;

    /** A block is full once its contracts have taken this many steps, however high the resource limit is. */
    private static final long MAX_STEPS = 3 * ExecutionLimits.MAX.steps();

    private static final int RECEIPT_OVERHEAD = 128;

    private final long maxUnits;
    private final long maxChangedBytes;
    private long units;
    private long steps;
    private long receiptBytes;
    private long changedBytes;

    BlockUsage(Parameters parameters) {
        long each = parameters.maxResourceLimit();
        this.maxUnits = each > Long.MAX_VALUE / BLOCK_LIMIT_FACTOR ? Long.MAX_VALUE : BLOCK_LIMIT_FACTOR * each;
        this.maxChangedBytes = Math.max(MIN_CHANGED_BYTES, (long) CHANGED_BYTES_FACTOR * parameters.maxBlockBytes());
    }

    /** Returns the limit that the block has reached; empty if another transaction may follow. */
    Optional<Violation> check() {
        if (units >= maxUnits) {
            return full("the block has used " + units + " resource units; its limit is " + maxUnits);
        }
        if (steps >= MAX_STEPS) {
            return full("the contracts have executed " + steps + " steps in the block; its limit is " + MAX_STEPS);
        }
        if (receiptBytes >= MAX_RECEIPT_BYTES || changedBytes >= maxChangedBytes) {
            return full("the block has " + receiptBytes + " bytes of receipts and has changed " + changedBytes
                    + " bytes of state; it is full at " + MAX_RECEIPT_BYTES + " or " + maxChangedBytes);
        }
        return Optional.empty();
    }

    private static Optional<Violation> full(String message) {
        return Optional.of(new Violation.BlockFull(message));
    }

    void add(Receipt receipt, ResourceMeter meter, long writtenBytes) {
        units = Math.addExact(units, meter.usedOfBlock());
        steps += meter.steps();
        receiptBytes += sizeOf(receipt);
        changedBytes += writtenBytes;
    }

    /** Returns the bytes that a receipt counts as. */
    public static long sizeOf(Receipt receipt) {
        long size = RECEIPT_OVERHEAD;
        if (receipt.outcome() instanceof Outcome.Succeeded succeeded) {
            size += succeeded.result().size();
        } else if (receipt.outcome() instanceof Outcome.Repeated repeated) {
            size += repeated.result().size() + Hash.SIZE;
        } else if (receipt.outcome() instanceof Outcome.Reverted reverted) {
            size += Outcome.MAX_CODE + Outcome.MAX_VALUES;
            size += reverted.path().stream().mapToInt(id -> id.name().length()).sum();
        }
        for (ContractEvent event : receipt.events()) {
            size += ContractEvent.MAX_NAME + event.data().size();
        }
        for (NestedCall call : receipt.calls()) {
            size += NestedCall.MAX_NAME
                    + call.caller().name().length()
                    + call.contract().name().length();
        }
        return size;
    }

    /** Returns the resource units used so far, with group operations weighted. */
    public long units() {
        return units;
    }

    public long maxUnits() {
        return maxUnits;
    }

    /** Returns the steps that contract code has taken so far. */
    public long steps() {
        return steps;
    }

    public long maxSteps() {
        return MAX_STEPS;
    }
}
