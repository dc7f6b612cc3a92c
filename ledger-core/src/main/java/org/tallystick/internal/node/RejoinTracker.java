package org.tallystick.internal.node;

import java.time.Duration;
import java.util.function.LongSupplier;
import org.tallystick.api.DivergenceEvidence.Summary;
import org.tallystick.internal.node.health.findings.Findings;
import org.tallystick.support.Backoff;
import org.tallystick.support.ThrottledLogger;

/** Spaces out the snapshot downloads of a validator that cannot reproduce final blocks. Thread-safe. */
final class RejoinTracker {
    private static final ThrottledLogger LOG = ThrottledLogger.of(RejoinTracker.class);

    /** Short, because the ledger may have no quorum until this validator has rejoined. */
    private static final Backoff BACKOFF = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(32));

    private static final long DELAY_RESET_NANOS = 600_000_000_000L;

    private final LongSupplier nanoTime;
    private boolean hasRecorded;
    private long recordedAt;
    private int repetitions;

    RejoinTracker(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Records a block, and returns the delay before snapshot sync. */
    synchronized Duration record(Summary block) {
        LOG.error("{}", Findings.unreproduced(block).describe());
        long now = nanoTime.getAsLong();
        boolean isRepeated = hasRecorded && now - recordedAt < DELAY_RESET_NANOS;
        repetitions = isRepeated ? repetitions + 1 : 0;
        recordedAt = now;
        hasRecorded = true;
        return BACKOFF.delay(repetitions);
    }
}
