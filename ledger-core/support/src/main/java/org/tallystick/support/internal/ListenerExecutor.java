package org.tallystick.support.internal;

/** A subscription that lends its listener's threads, which are separate from those that complete a client's requests. */
public interface ListenerExecutor {
    /** Runs a task that may block, possibly during a listener call. Its exception ends the subscription as a listener's does. */
    void runAsListener(Runnable task);
}
