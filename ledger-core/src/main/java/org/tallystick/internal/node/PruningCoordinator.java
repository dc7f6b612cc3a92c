package org.tallystick.internal.node;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.api.PruneResult;
import org.tallystick.api.PruneResult.Obstacle;
import org.tallystick.api.Retention;
import org.tallystick.internal.node.repair.OfflinePruner;
import org.tallystick.model.LedgerException;
import org.tallystick.spi.storage.Storage;
import org.tallystick.spi.storage.StorageException;

/**
 * Serves one request to prune at a time. The node keeps running if its disk has space. Otherwise its store is closed, pruned
 * offline and reopened. Thread-safe.
 */
final class PruningCoordinator {
    private final LedgerContext context;
    private final NodeSupervisor supervisor;
    private final Storage storage;
    private final AtomicBoolean busy = new AtomicBoolean();

    PruningCoordinator(LedgerContext context, NodeSupervisor supervisor) {
        this.context = context;
        this.supervisor = supervisor;
        this.storage = context.config.storage();
    }

    CompletableFuture<PruneResult> prune(Retention retention) {
        return context.delayDispatcher.submit(() -> startIfIdle(retention));
    }

    private CompletableFuture<PruneResult> startIfIdle(Retention retention) {
        if (context.standby.isOn()) {
            return CompletableFuture.failedFuture(new LedgerException(Standby.MESSAGE));
        } else if (busy.getAndSet(true)) {
            return CompletableFuture.failedFuture(new LedgerBusyException("the store is already being pruned"));
        }
        CompletableFuture<PruneResult> result = new CompletableFuture<>();
        var unused = CompletableFuture.supplyAsync(() -> start(retention), context.supervisorThread)
                .thenCompose(started -> started)
                .whenComplete((pruned, failure) -> {
                    busy.set(false);
                    if (failure == null) {
                        result.complete(pruned);
                    } else {
                        result.completeExceptionally(unwrap(failure));
                    }
                });
        return result;
    }

    private CompletableFuture<PruneResult> start(Retention retention) {
        NodeParts node = supervisor.node();
        if (!supervisor.isRestartPending() && !node.lifecycle().isAlive()) {
            throw new LedgerException("the node is not running normally; stop it, and prune its store offline");
        }
        Optional<Long> before = sizeOf(node);
        CompletableFuture<PruneResult> result = supervisor.isRestartPending() || !OfflinePruner.isWritable(storage)
                ? CompletableFuture.completedFuture(pruneOffline(retention))
                : node.pruning()
                        .prune(retention)
                        .handleAsync((online, failure) -> finish(retention, online, failure), context.supervisorThread);
        return result.thenApply(pruned -> new PruneResult(
                before.orElse(pruned.bytesBefore()), pruned.bytesAfter(), pruned.firstRetained(), pruned.obstacle()));
    }

    /** Continues offline if the disk has turned out to be too full. */
    private PruneResult finish(Retention retention, PruneResult online, Throwable failure) {
        if (failure == null) {
            boolean lacksSpace = online.obstacle().equals(Optional.of(Obstacle.DISK_SPACE));
            return lacksSpace ? pruneOffline(retention) : online;
        } else if (supervisor.isRestartPending()
                || (unwrap(failure) instanceof StorageException e && e.kind() == StorageException.Kind.IO)) {
            return pruneOffline(retention);
        }
        throw new CompletionException(unwrap(failure));
    }

    /** Closes the node, prunes its store, and reopens it. Runs on the supervisor thread. */
    private PruneResult pruneOffline(Retention retention) {
        return supervisor.callExclusively(() -> {
            if (!supervisor.canRestart()) {
                throw new LedgerException("the node cannot reopen its store; stop it, and prune the store offline");
            } else if (!supervisor.isRestarting() && supervisor.node().backups().isBusy()) {
                throw new LedgerBusyException("a backup is in progress; prune when it has finished");
            }
            return supervisor.callWithoutNode(
                    "the store is closed while it is being pruned",
                    () -> OfflinePruner.prune(storage, context.config.genesis(), retention, context::isClosing));
        });
    }

    /** Returns empty if the store is closed, between two attempts to restart. */
    private static Optional<Long> sizeOf(NodeParts node) {
        try {
            return Optional.of(node.store().sizeInBytes());
        } catch (StorageException e) {
            return Optional.empty();
        }
    }

    private static Throwable unwrap(Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
    }
}
