package org.tallystick.internal.node.lifecycle;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.tallystick.api.Health.Cause;
import org.tallystick.api.Health.Finding;
import org.tallystick.internal.node.health.findings.Findings;
import org.tallystick.model.SafeText;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.support.ThrottledLogger;
import org.tallystick.support.internal.Throwables;

/** State machine for a node's life cycle: starting, running, failed or closed. Never returns to an earlier phase. Thread-safe. */
public final class NodeLifecycle {
    private static final ThrottledLogger LOG = ThrottledLogger.of(NodeLifecycle.class);

    /** Created in advance, so that a node can stop without any memory. */
    private static final Phase.Failed OUT_OF_MEMORY =
            new Phase.Failed(Findings.outOfMemory(new OutOfMemoryError("the heap is full").toString()));

    /** The phase of a node. */
    public sealed interface Phase {
        /** Being created. */
        record Starting() implements Phase {}

        /** Running. */
        record Running() implements Phase {}

        /** Stopped permanently by a failure; still serves reads. */
        record Failed(Finding failure) implements Phase {}

        /** Closed. */
        record Closed() implements Phase {}
    }

    private final String name;
    private final AtomicReference<Phase> phase = new AtomicReference<>(new Phase.Starting());
    private final List<Consumer<Finding>> onFailure = new CopyOnWriteArrayList<>();
    private volatile int notifiedListeners; // written by one thread at a time
    private volatile boolean isNotificationInterrupted;

    public NodeLifecycle(String name) {
        this.name = name;
    }

    public Phase phase() {
        return phase.get();
    }

    /** Whether the node is starting or running. */
    public boolean isAlive() {
        Phase now = phase.get(); // read once: the phase may change between two reads
        return now instanceof Phase.Running || now instanceof Phase.Starting;
    }

    /** Marks the node as started. */
    public void started() {
        Phase now = phase.get();
        if (now instanceof Phase.Starting) {
            phase.compareAndSet(now, new Phase.Running());
        }
    }

    /** Adds a failure listener. It must not throw, except that it is called again if it runs out of memory. */
    public void onFailure(Consumer<Finding> action) {
        onFailure.add(action);
    }

    /** Fails the node. Only the first failure is recorded. */
    public void fail(Finding failure) {
        enter(new Phase.Failed(failure));
    }

    /** Fails the node because the heap is full. It stops even if there is no memory at all. */
    public void failOutOfMemory() {
        enter(OUT_OF_MEMORY);
    }

    private void enter(Phase.Failed failed) {
        Phase now = phase.get();
        while (now instanceof Phase.Running || now instanceof Phase.Starting) {
            if (phase.compareAndSet(now, failed)) {
                announce(failed.failure());
                return;
            }
            now = phase.get();
        }
    }

    /** Calls the failure listeners that ran out of memory, or were not reached for that reason. Call it on one thread only. */
    public void resumeNotification() {
        if (isNotificationInterrupted && phase.get() instanceof Phase.Failed failed) {
            isNotificationInterrupted = false;
            announce(failed.failure());
        }
    }

    private void announce(Finding failure) {
        try {
            try {
                if (awaitsConsent(failure)) {
                    LOG.warn("{}", logLine(failure));
                } else {
                    LOG.error("{}", logLine(failure));
                }
            } finally { // logging needs memory, which may be exhausted
                for (int i = notifiedListeners; i < onFailure.size(); i++) {
                    onFailure.get(i).accept(failure);
                    notifiedListeners = i + 1;
                }
            }
        } catch (OutOfMemoryError e) {
            isNotificationInterrupted = true;
        }
    }

    /** Returns whether the node has failed for lack of memory. */
    public boolean isOutOfMemory() {
        return phase.get() instanceof Phase.Failed failed && failed.failure().cause() == Cause.OUT_OF_MEMORY;
    }

    /** Withholding consent is an operator's choice, not an error. */
    private static boolean awaitsConsent(Finding failure) {
        return failure.cause() == Cause.AWAITING_CONSENT;
    }

    String logLine(Finding failure) {
        if (failure.cause() == Cause.KEY_UNAVAILABLE) {
            return "node " + name + " waits for its key: " + failure.describe();
        } else if (failure.cause() == Cause.DISK_FULL) {
            return "node " + name + " waits for its disk: " + failure.describe();
        }
        String what =
                awaitsConsent(failure) ? " waits for its operator's consent: " : " has FAILED and left the network: ";
        return "node " + name + what + failure.describe();
    }

    /** Fails the node because of an exception. */
    public void fail(Throwable thrown) {
        try {
            logAndFail(thrown);
        } catch (OutOfMemoryError e) {
            failOutOfMemory();
        }
    }

    private void logAndFail(Throwable thrown) {
        if (failure()
                .filter(failure -> failure.cause() == Cause.KEY_UNAVAILABLE)
                .isPresent()) {
            return; // the signing exception only served to unwind the engine
        }
        try {
            if (thrown instanceof StorageException) {
                LOG.error("node {} cannot use its store", name, SafeText.thrown(thrown));
            } else {
                LOG.error("node {} stops after an unexpected error", name, SafeText.thrown(thrown));
            }
        } finally {
            failFor(thrown);
        }
    }

    private void failFor(Throwable thrown) {
        if (thrown instanceof StorageException storage) {
            if (storage.kind() == StorageException.Kind.CLOSED && !isAlive()) {
                return;
            }
            fail(
                    switch (storage.kind()) {
                        case CORRUPT -> Findings.storeCorrupt(storage.getMessage());
                        case WRONG_SCHEMA -> Findings.internalError(storage.getMessage());
                        default -> Findings.diskFull(storage.getMessage());
                    });
        } else if (thrown instanceof OutOfMemoryError) {
            fail(Findings.outOfMemory(thrown.toString()));
        } else if (Throwables.isOutOfMemory(thrown)) {
            failOutOfMemory();
        } else {
            fail(Findings.internalError(HostEnvironment.explain(thrown).orElseGet(thrown::toString)));
        }
    }

    /** Closes the node; returns whether this call changed the phase. */
    public boolean close() {
        return !(phase.getAndSet(new Phase.Closed()) instanceof Phase.Closed);
    }

    /** Returns the failure, if the node has failed. */
    public Optional<Finding> failure() {
        return phase.get() instanceof Phase.Failed failed ? Optional.of(failed.failure()) : Optional.empty();
    }
}
