package org.tallystick.gateway.internal.http;

import java.util.function.LongSupplier;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.gateway.internal.response.ChainPosition;
import org.tallystick.gateway.internal.response.HttpProblem;
import org.tallystick.gateway.internal.response.ProblemType;

/** Refuses a request for which the node is not recent enough. Thread-safe and non-blocking. */
@FunctionalInterface
interface FreshnessCheck {
    /** For a site without blocks. */
    FreshnessCheck NONE = (minHeight, requiresSync) -> {};

    /**
     * Throws an {@link HttpProblem} unless the node has a block.
     *
     * @param requiresSync whether also to refuse if the node knows that it is cut off or behind
     */
    void require(long minHeight, boolean requiresSync);

    static FreshnessCheck of(Ledger ledger, LongSupplier nanoTime) {
        return new OfLedger(ledger, nanoTime);
    }

    /** Reuses a healthy state for a moment, since collecting the findings costs more than most requests. */
    final class OfLedger implements FreshnessCheck {
        private static final long MAX_AGE_NANOS = 100_000_000;

        private final Ledger ledger;
        private final LongSupplier nanoTime;
        private volatile long checkAtNanos;

        private OfLedger(Ledger ledger, LongSupplier nanoTime) {
            this.ledger = ledger;
            this.nanoTime = nanoTime;
            this.checkAtNanos = nanoTime.getAsLong();
        }

        @Override
        public void require(long minHeight, boolean requiresSync) {
            ChainPosition.requireHeight(ledger, minHeight);
            long now = nanoTime.getAsLong();
            if (requiresSync && now - checkAtNanos >= 0) {
                Health health = ledger.health();
                if (!health.isRunning()) { // the findings are for operators only
                    throw new HttpProblem(
                            ProblemType.OUT_OF_SYNC,
                            "this node's data may be stale. " + health.state().description());
                }
                checkAtNanos = now + MAX_AGE_NANOS;
            }
        }
    }
}
