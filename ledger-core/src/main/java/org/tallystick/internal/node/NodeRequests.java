package org.tallystick.internal.node;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.internal.common.runtime.NodeResumingException;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;

/** Runs the application's requests on whichever node the supervisor is running. Thread-safe. */
final class NodeRequests {
    private final LedgerContext context;
    private final NodeSupervisor supervisor;

    NodeRequests(LedgerContext context, NodeSupervisor supervisor) {
        this.context = context;
        this.supervisor = supervisor;
    }

    /** Runs a request on the current node. The future fails if that node stops first, unless it resumes after missing code. */
    <T> CompletableFuture<T> read(Function<NodeParts, CompletableFuture<T>> request) {
        NodeParts running = supervisor.node();
        CompletableFuture<T> result = running.reads().submit(() -> request.apply(running));
        if (running.lifecycle().isAlive()) {
            return result;
        }
        return result.exceptionallyCompose(failure -> NodeResumingException.isCauseOf(failure)
                ? context.delayDispatcher
                        .submit(() -> CompletableFuture.supplyAsync(supervisor::node, context.supervisorThread))
                        .thenCompose(resumed -> resumed.reads().submit(() -> request.apply(resumed)))
                : result);
    }

    /** Like {@link #read}, for a read of the latest state; see {@link ServedHead}. */
    <T> CompletableFuture<T> readLatest(Function<NodeParts, CompletableFuture<T>> request) {
        return read(running -> {
            try {
                context.served.require(running);
            } catch (LedgerBusyException behind) {
                return CompletableFuture.failedFuture(behind);
            }
            return request.apply(running);
        });
    }

    /** Like {@link #read}, for an operation that changes something. */
    <T> CompletableFuture<T> change(Function<NodeParts, CompletableFuture<T>> operation) {
        if (context.standby.isOn() && !supervisor.isClosed()) {
            return CompletableFuture.failedFuture(new LedgerException(Standby.MESSAGE));
        }
        NodeParts running = supervisor.node();
        return running.changes().submit(() -> operation.apply(running));
    }

    /** Records the operator's consent to code, and restarts a node that stopped for lack of it. */
    CompletableFuture<Void> acceptCode(List<Hash> hashes) {
        return context.delayDispatcher.submit(() -> CompletableFuture.runAsync(
                        () -> hashes.forEach(hash -> context.code
                                .consent()
                                .accept(hash, supervisor.node().store())),
                        context.supervisorThread)
                .thenRunAsync(supervisor::resumeIfPossible, context.supervisorThread));
    }
}
