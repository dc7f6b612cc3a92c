package org.tallystick.application;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.application.Orders.SignedBy;
import org.tallystick.application.Orders.Summary;
import org.tallystick.application.internal.system.SystemAdapter;
import org.tallystick.gateway.WebApplication.OperationRejectedException;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;
import org.tallystick.support.ThrottledLogger;

/**
 * Collects the work that waits for a staff member: colleagues' orders to approve, and the tasks of the sources registered with
 * {@link Definition#pendingTasks}. Thread-safe; needs no request, so background tasks can use it.
 */
public final class WorkQueue {
    /** The kind of task for an order that awaits approval. Its values are {@code orderKind} and {@code preparer}. */
    public static final String APPROVAL = "Approval";

    /** The kind of task that replaces the tasks of a source that failed, so that a failure never looks like an empty queue. */
    public static final String UNAVAILABLE = "Unavailable";

    private record TaskSource(Access access, Function<AccountId, List<PendingTask>> tasks) {}

    private final ThrottledLogger log = SystemAdapter.newLogger(WorkQueue.class);
    private final List<TaskSource> sources = new CopyOnWriteArrayList<>();
    private final Kit kit;

    /** Creates a queue without sources. Applications use {@link Kit#workQueue}. */
    public WorkQueue(Kit kit) {
        this.kit = kit;
    }

    void add(Access access, Function<AccountId, List<PendingTask>> tasks) {
        sources.add(new TaskSource(access, tasks));
    }

    /**
     * Returns the tasks on which the owner of a key can act now, oldest first; those without a time come last. Blocks.
     *
     * @throws LedgerBusyException if the node or its database cannot answer now
     */
    public List<PendingTask> tasksOf(AccountId key) {
        List<PendingTask> tasks = new ArrayList<>(approvalsOf(key));
        sources.stream().filter(source -> accepts(source, key)).forEach(source -> tasks.addAll(read(source, key)));
        return tasks.stream()
                .distinct()
                .sorted(Comparator.comparing(task -> task.since().orElse(Instant.MAX)))
                .toList();
    }

    /** Returns whether work waits for the staff with a role. The sources receive the service's account as the key. Blocks. */
    public boolean hasTasksFor(String role) {
        return kit.orders().awaitingApproval().stream()
                        .anyMatch(order -> order.office().approverRole().equals(role))
                || sources.stream()
                        .filter(source -> source.access().staffRoles().contains(role))
                        .anyMatch(source -> !read(source, kit.service()).isEmpty());
    }

    private List<PendingTask> approvalsOf(AccountId key) {
        Optional<Hash> person = kit.personOf(key);
        if (person.isEmpty() || !kit.organisation().equals(kit.responsible())) {
            return List.of();
        }
        return kit.orders().awaitingApproval().stream()
                .filter(order ->
                        !order.preparer().orElseThrow().staff().person().equals(person.get()))
                .filter(order -> kit.hasRole(key, order.office().approverRole()))
                .filter(order -> kit.orders().passesApproverCheck(order, person.get()))
                .map(WorkQueue::approvalOf)
                .toList();
    }

    private static PendingTask approvalOf(Summary order) {
        SignedBy preparer = order.preparer().orElseThrow();
        return PendingTask.of(APPROVAL, "order", preparer.at())
                .withParameter("id", order.order().toHex())
                .withValues(
                        "orderKind", order.kind(), "preparer", preparer.staff().name());
    }

    private boolean accepts(TaskSource source, AccountId key) {
        try {
            return source.access().accepts(kit, key);
        } catch (OperationRejectedException notConfirmed) {
            return false;
        }
    }

    private List<PendingTask> read(TaskSource source, AccountId key) {
        try {
            return source.tasks().apply(key);
        } catch (LedgerBusyException e) {
            throw e;
        } catch (RuntimeException e) {
            log.warn("a source of pending tasks failed", ThrottledLogger.withoutMessages(e));
            return List.of(new PendingTask(UNAVAILABLE, "", 1, Optional.empty(), Map.of()));
        }
    }
}
