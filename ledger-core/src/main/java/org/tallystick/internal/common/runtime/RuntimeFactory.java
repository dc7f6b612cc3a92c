package org.tallystick.internal.common.runtime;

import java.time.Duration;
import java.util.Optional;
import org.tallystick.spi.runtime.NodeRuntime;

/** Creates the runtime of one node. */
@FunctionalInterface
public interface RuntimeFactory {
    /**
     * Creates a runtime that the node owns and closes.
     *
     * @param name the node name, used in thread names
     * @param uncaught the handler for anything thrown by a task
     */
    NodeRuntime create(String name, Thread.UncaughtExceptionHandler uncaught);

    /** Returns the ledger's tenant on a multi-tenant host. */
    default Optional<Tenant> tenant() {
        return Optional.empty();
    }

    /** Passes samples of the heap to a listener, and returns the action that ends this. A simulation has no samples. */
    default Runnable watchHeap(HeapMonitor.Listener listener) {
        return () -> {};
    }

    /** Called when the ledger has been closed. Idempotent. */
    default void release() {}

    /** See {@code LedgerOperations.newRuntime}. */
    default NodeRuntime forService(String name, Duration drain, Thread.UncaughtExceptionHandler uncaught) {
        return tenant().map(shared -> shared.serviceRuntime(name, drain, uncaught))
                .orElseGet(() -> new SystemRuntime(name, uncaught, SystemRuntime.CLOCK, drain));
    }
}
