package org.tallystick.internal.node;

import java.util.ArrayList;
import java.util.List;

/** Holds back the steps with which a node joins its network, until the host application activates it. Thread-safe. */
final class Standby {
    /** The reason for rejecting a transaction or another change. */
    static final String MESSAGE = "the node is in standby until its application has started and calls"
            + " operations().activate(); do not wait for the ledger before that. In Spring Boot, use an"
            + " ApplicationRunner instead of a bean's constructor or @PostConstruct";

    private final List<Runnable> deferred = new ArrayList<>(); // guarded by this
    private volatile boolean isOn;

    Standby(boolean isOn) {
        this.isOn = isOn;
    }

    boolean isOn() {
        return isOn;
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
