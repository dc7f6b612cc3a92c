package org.tallystick.examples.municipality.payouts;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.tallystick.application.Clerk;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Operation;
import org.tallystick.application.Orders.Content;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.payouts.BankDossiers.BankDecision;
import org.tallystick.examples.municipality.payouts.BankOperations.TaskList;
import org.tallystick.examples.municipality.payouts.BankOperations.TaskRow;
import org.tallystick.examples.municipality.payouts.PayoutOperations.PeriodRow;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/** Finds, files and closes bank tasks. Thread-safe; methods block. */
record BankTasks(Town town) {
    /** How soon after a period closes its payouts should appear on a bank statement. */
    private static final Duration OVERDUE_AFTER = Duration.ofDays(7);

    static final int MAX_LISTED = 200;

    /** The oldest first. */
    List<Version<BankTask>> open() {
        return BankDossiers.all(town, BankTask.BY_OPEN, true).stream()
                .filter(this::isOpen)
                .toList();
    }

    /** Returns a task; rejects the operation with {@code TaskClosed} unless it is open. */
    Version<BankTask> requireOpen(Hash id) {
        Version<BankTask> task = town.dossiers().get(id, BankTask.class);
        Operation.require(isOpen(task), "TaskClosed");
        return task;
    }

    /** The decision is what closes a task. The task's final version merely removes it from the index shortly afterwards. */
    private boolean isOpen(Version<BankTask> task) {
        return task.value().isOpen() && !isDecided(task.id());
    }

    private boolean isDecided(Hash task) {
        return town.dossiers().find(BankDecision.idOf(task), BankDecision.class).isPresent();
    }

    /** Returns the shops and rights with a matching open task about one of their payouts. */
    Set<AccountId> payeesInDoubt(Predicate<BankTask> sort) {
        return open().stream()
                .map(Version::value)
                .filter(sort)
                .flatMap(task -> task.payout().stream())
                .map(payout -> payout.payee().account())
                .collect(Collectors.toSet());
    }

    /**
     * Files the new tasks and returns all that are open. Re-reading a file does not regenerate the task for a return, whose
     * booking is known by then, so the file's earlier tasks are included.
     */
    List<Version<BankTask>> raise(Hash upload, Map<Hash, BankTask> tasks, Clerk clerk) {
        List<Version<BankTask>> open = open().stream()
                .filter(task -> task.value().upload().equals(upload) && !tasks.containsKey(task.id()))
                .collect(Collectors.toCollection(ArrayList::new));
        List<Edit<BankTask>> fresh = new ArrayList<>();
        tasks.forEach((id, task) -> town.dossiers()
                .find(id, BankTask.class)
                .ifPresentOrElse(
                        known -> Optional.of(known).filter(this::isOpen).ifPresent(open::add),
                        () -> fresh.add(Edit.create(id, task))));
        if (!fresh.isEmpty()) {
            open.addAll(clerk.fileAll(fresh));
        }
        return open;
    }

    void dismiss(Hash id, Clerk clerk) {
        Version<BankTask> task = requireOpen(id);
        Operation.require(!task.value().needsFourEyes(), "NeedsTwo");
        clerk.file(task.revise(task.value().closed()));
    }

    /** Removes the tasks that an order has decided from the index. Idempotent. */
    void closeDecided(Content order, Clerk clerk) {
        List<Edit<BankTask>> closed = tasksOf(order).stream()
                .filter(this::isDecided)
                .flatMap(id -> town.dossiers().find(id, BankTask.class).stream())
                .filter(task -> task.value().isOpen())
                .map(task -> task.revise(task.value().closed()))
                .toList();
        if (!closed.isEmpty()) {
            clerk.fileAll(closed);
        }
    }

    static List<Hash> tasksOf(Content order) {
        return order.adoptions(BankDecision.class).stream()
                .flatMap(adoption -> adoption.after().value().task().stream())
                .toList();
    }

    /**
     * Lists everything needing manual action, given each task's pending order. Plain credits come last, so they cannot crowd
     * out other tasks.
     */
    TaskList list(Map<Hash, Hash> waiting) {
        PayoutBook book = new PayoutBook(town);
        Recipients recipients = new Recipients(town);
        BankEvidence evidence = new BankEvidence(town);
        List<Version<BankTask>> open = open();
        List<TaskRow> rows = open.stream()
                .sorted(Comparator.comparing(task -> task.value().isPlainCredit()))
                .limit(MAX_LISTED)
                .map(task -> new TaskRow(
                        task.id(),
                        task.value(),
                        task.value().needsFourEyes(),
                        evidence.find(task.value().upload()),
                        task.value().payout().flatMap(book::find).map(recipients::row),
                        Optional.ofNullable(waiting.get(task.id()))))
                .toList();
        List<PeriodRow> overdue = book.unsettled().stream()
                .map(line -> line.id().period())
                .distinct()
                .sorted()
                .map(book::row)
                .filter(period ->
                        period.closed().plus(OVERDUE_AFTER).isBefore(town.kit().now()))
                .toList();
        return new TaskList(rows, open.size() > MAX_LISTED, overdue);
    }
}
