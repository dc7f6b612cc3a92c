package org.tallystick.internal.node;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.support.ThrottledLogger;

/** Holds back the steps with which a node joins its network, until the host application activates it. Thread-safe. */
final class Standby {
    /** The reason for rejecting a transaction or another change. */
    static final String MESSAGE = "the node is in standby until its application has started and calls"
            + " operations().activate(); do not wait for the ledger before that. In Spring Boot, use an"
            + " ApplicationRunner instead of a bean's constructor or @PostConstruct";

    private static final ThrottledLogger LOG = ThrottledLogger.of(Standby.class);

    /** An application that waits for its node before it activates it would otherwise hang without a sign. */
    private static final Duration WARNING_DELAY = Duration.ofSeconds(45);

    private final List<Runnable> deferred = new ArrayList<>(); // guarded by this
    private volatile boolean isOn;

    Standby(boolean isOn) {
        this.isOn = isOn;
    }

    boolean isOn() {
        return isOn;
    }

    /** Schedules a warning for a standby that lasts. */
    void warnIfProlonged(NodeRuntime runtime, BooleanSupplier isClosed) {
        if (isOn) {
            runtime.schedule(WARNING_DELAY, () -> {
                if (isOn && !isClosed.getAsBoolean()) {
                    LOG.warn("after {} s, {}", WARNING_DELAY.toSeconds(), MESSAGE);
                }
            });
        }
    }

    /** Runs a step now, or else when the standby ends. */
    synchronized void runWhenActive(Runnable step) {
        if (isOn) {
            deferred.add(step);
        } else {
            step.run();
        }
    }

    /** Runs the deferred steps in order. If one throws, the standby continues. */
    synchronized void end() {
        deferred.forEach(Runnable::run);
        deferred.clear();
        isOn = false;
    }
}
