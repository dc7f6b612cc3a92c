package org.tallystick.consensus.toolkit;

import java.time.Duration;
import java.util.function.Consumer;
import org.tallystick.spi.consensus.Effect;
import org.tallystick.support.Backoff;

/** A timer that repeats with exponential backoff for as long as it is needed. */
final class BackoffTimer {

    private final int id;
    private final Backoff backoff;
    private final Consumer<Effect> effects;
    private int expiries;
    private boolean isRunning;

    BackoffTimer(int id, long firstMillis, long maxMillis, Consumer<Effect> effects) {
        this.id = id;
        this.backoff = new Backoff(Duration.ofMillis(firstMillis), Duration.ofMillis(Math.max(firstMillis, maxMillis)));
        this.effects = effects;
    }

    /** Starts the timer if it is needed and not running, and resets it if it is not needed. */
    void update(boolean isNeeded) {
        if (!isNeeded) {
            reset();
        } else if (!isRunning) {
            isRunning = true;
            effects.accept(new Effect.SetTimer(id, backoff.delay(expiries + 1).toMillis()));
        }
    }

    void onFired() {
        isRunning = false;
        expiries++;
    }

    /** Restarts the timer, unless it has expired since the last reset. */
    void postponeFirst() {
        if (expiries == 0) {
            reset();
        }
    }

    void reset() {
        if (isRunning) {
            effects.accept(new Effect.CancelTimer(id));
        }
        isRunning = false;
        expiries = 0;
    }
}
