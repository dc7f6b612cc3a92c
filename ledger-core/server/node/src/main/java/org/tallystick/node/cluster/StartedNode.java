package org.tallystick.node.cluster;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.tallystick.api.Ledger;

/** A node that its cluster has started and not yet stopped. */
sealed interface StartedNode {
    /** Empty for a custom main class, which does not report progress. */
    Optional<NodeProgress> progress();

    /** Returns the reason for an unexpected exit; empty while the node is running. */
    default Optional<String> crash() {
        return Optional.empty();
    }

    /** Requests a graceful stop without waiting, so that several nodes can stop concurrently. */
    default void requestStop() {}

    /** Stops the node gracefully and blocks until it has stopped. */
    void stop();

    /** Stops the node as abruptly as possible and blocks until it has terminated. */
    void kill();

    /** A node in this JVM. */
    record Embedded(Ledger ledger) implements StartedNode {
        @Override
        public Optional<NodeProgress> progress() {
            return Optional.of(NodeProgress.of(ledger));
        }

        @Override
        public void stop() {
            ledger.close();
        }

        @Override
        public void kill() {
            ledger.close();
        }
    }

    /** A node in a child JVM. */
    record Spawned(ChildJvm child, Supplier<Optional<NodeProgress>> lastReport) implements StartedNode {
        private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

        @Override
        public Optional<NodeProgress> progress() {
            return lastReport.get();
        }

        @Override
        public Optional<String> crash() {
            if (child.isAlive()) {
                return Optional.empty();
            }
            return Optional.of("exit code " + child.process().exitValue() + ", " + child.lastError());
        }

        @Override
        public void requestStop() {
            child.requestStop();
        }

        @Override
        public void stop() {
            child.stop(STOP_TIMEOUT);
        }

        @Override
        public void kill() {
            child.kill();
        }
    }
}
