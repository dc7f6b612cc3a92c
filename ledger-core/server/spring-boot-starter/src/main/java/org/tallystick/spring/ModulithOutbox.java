package org.tallystick.spring;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.SmartLifecycle;
import org.springframework.modulith.events.core.EventPublicationRepository;
import org.springframework.modulith.events.core.PublicationTargetIdentifier;
import org.springframework.modulith.events.core.TargetEventPublication;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.tallystick.api.AccountClient;
import org.tallystick.api.LedgerClient;
import org.tallystick.api.Metrics;
import org.tallystick.api.RevertedException;
import org.tallystick.api.SubmitResult;
import org.tallystick.contract.Call;
import org.tallystick.contract.Reason;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.batch.BatchContract;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contract.members.QuotaRecords.StateQuotaExceeded;
import org.tallystick.internal.runtime.SystemRuntime;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.Outcome;
import org.tallystick.model.SafeText;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.support.BackgroundTask;
import org.tallystick.support.Backoff;
import org.tallystick.support.RetryPolicy;
import org.tallystick.support.TaskWarnings;
import org.tallystick.support.ThrottledLogger;

/**
 * The outbox on Spring Modulith's event publications.
 *
 * <p>Only a row that was read back from the database is sent, so a call that was rolled back, even to a savepoint, never is. A
 * commit merely says which row to look up; a periodic scan finds all others. One thread does the database work, and holds no
 * connection while it waits for the ledger.
 */
final class ModulithOutbox implements LedgerOutbox, SmartLifecycle, LedgerMeters.Source {
    /** The {@code listener_id} of the outbox's rows. */
    static final String LISTENER_ID = "tallystick-outbox";

    private static final ThrottledLogger LOG = ThrottledLogger.of(ModulithOutbox.class);
    private static final PublicationTargetIdentifier TARGET = PublicationTargetIdentifier.of(LISTENER_ID);
    private static final Duration SCAN_INTERVAL = Duration.ofSeconds(5);
    private static final Backoff BACKOFF = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(30));
    private static final Duration MAX_VALIDITY = Duration.ofSeconds(60);
    private static final Duration MAX_PAUSE_DELAY = Duration.ofMinutes(15);
    private static final int MAX_IN_FLIGHT = 64; // leaves lanes for the account's other calls
    private static final int MAX_QUEUE_SIZE = 10_000; // a later scan finds the rest

    private final LedgerClient ledger;
    private final Supplier<AccountClient> account;
    private final EventPublicationRepository repository;
    private final TransactionOperations transactions;
    private final ApplicationEventPublisher publisher;
    private final Supplier<Executor> currentScope;
    private volatile Sender sender;
    private volatile boolean isUsed;
    private volatile int pendingCount;
    private volatile int expiredCount;

    ModulithOutbox(
            LedgerClient ledger,
            Supplier<AccountClient> account,
            EventPublicationRepository repository,
            TransactionOperations transactions,
            ApplicationEventPublisher publisher,
            Supplier<Executor> currentScope) {
        this.ledger = ledger;
        this.account = account;
        this.repository = repository;
        this.transactions = transactions;
        this.publisher = publisher;
        this.currentScope = currentScope;
    }

    @Override
    public void call(String idempotencyKey, Call<?> call) {
        if (!TransactionSynchronizationManager.isActualTransactionActive()) {
            throw new IllegalStateException("the outbox needs a database transaction; make the caller @Transactional");
        }
        OutboxEntry entry =
                OutboxEntry.of(idempotencyKey, call, ledger, account.get().id());
        repository.create(TargetEventPublication.of(entry, TARGET, now()));
        isUsed = true;
        Stored stored = new Stored(entry, currentScope.get());
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCompletion(int status) {
                Sender running = sender;
                if (running != null && status != STATUS_ROLLED_BACK) {
                    running.committed.offer(stored);
                    running.task.wake();
                }
            }
        });
    }

    private static Instant now() {
        return SystemRuntime.CLOCK.instant();
    }

    private Duration keyLifetime(OutboxEntry entry) {
        return Duration.ofMillis(
                Math.min(entry.keyLifetimeMs(), ledger.parameters().idempotencyKeyLifetimeMs()));
    }

    /**
     * A key is first used after its row was stored, and a repeat must execute within the key's lifetime. Half of it is for
     * retries, a quarter for the last attempt's validity, and a quarter for the difference between the clocks.
     */
    private boolean isExpired(TargetEventPublication row) {
        OutboxEntry entry = entryOf(row);
        return entry.keyLifetimeMs() != OutboxEntry.PERMANENT
                && isOlderThan(row, keyLifetime(entry).dividedBy(2));
    }

    private Duration validity(OutboxEntry entry) {
        if (entry.keyLifetimeMs() == OutboxEntry.PERMANENT) {
            return MAX_VALIDITY;
        }
        Duration quarter = keyLifetime(entry).dividedBy(4);
        return quarter.compareTo(MAX_VALIDITY) < 0 ? quarter : MAX_VALIDITY;
    }

    private static boolean isOlderThan(TargetEventPublication row, Duration age) {
        return row.getPublicationDate().plus(age).isBefore(now());
    }

    private static OutboxEntry entryOf(TargetEventPublication row) {
        return (OutboxEntry) row.getEvent();
    }

    /** A new row, with the scope that makes its first attempt part of the caller's trace. */
    private record Stored(OutboxEntry entry, Executor scope) {}

    /** An attempt whose result is known. */
    private record Attempt(TargetEventPublication row, CompletableFuture<SubmitResult> result) {}

    /** Sends rows from one start of the application context to its stop. Only the two blocking queues are shared. */
    private final class Sender {
        private final NodeRuntime runtime = new SystemRuntime("tallystick-outbox", new TaskWarnings());
        private final Queue<Stored> committed = new ArrayBlockingQueue<>(MAX_QUEUE_SIZE);
        private final Queue<Attempt> finished = new ArrayBlockingQueue<>(MAX_IN_FLIGHT);
        private final Queue<TargetEventPublication> retries = new ArrayDeque<>();
        private final Set<UUID> inFlight = new HashSet<>();
        private final Map<UUID, Instant> pausedUntil = new HashMap<>();
        private final BackgroundTask task = BackgroundTask.builder(
                        RetryPolicy.of(BACKOFF, "sends the outbox"), runtime, runtime.serial("sender"))
                .build(this::round);
        private long nextScanNanos = runtime.nanoTime();

        private Duration round() {
            for (Attempt attempt = finished.poll(); attempt != null; attempt = finished.poll()) {
                finish(attempt);
            }
            if (runtime.nanoTime() - nextScanNanos >= 0) {
                scan();
                nextScanNanos = runtime.nanoTime() + SCAN_INTERVAL.toNanos();
            }
            if (hasCapacity() && !committed.isEmpty()) { // the queues take turns, so that neither starves
                Stored stored = committed.remove();
                repository
                        .findIncompletePublicationsByEventAndTargetIdentifier(stored.entry(), TARGET)
                        .ifPresent(row -> stored.scope().execute(() -> send(row)));
            }
            if (hasCapacity() && !retries.isEmpty()) {
                send(retries.remove());
            }
            if (hasCapacity() && !(committed.isEmpty() && retries.isEmpty())) {
                return Duration.ZERO;
            }
            return isUsed // an application that has Modulith for other purposes is not polled
                    ? Duration.ofNanos(Math.max(0, nextScanNanos - runtime.nanoTime()))
                    : BackgroundTask.UNTIL_WOKEN;
        }

        private boolean hasCapacity() {
            return inFlight.size() < MAX_IN_FLIGHT;
        }

        private void scan() {
            List<TargetEventPublication> rows = repository.findIncompletePublications().stream()
                    .filter(row -> row.isIdentifiedBy(TARGET))
                    .toList();
            List<TargetEventPublication> expired =
                    rows.stream().filter(ModulithOutbox.this::isExpired).toList();
            pendingCount = rows.size() - expired.size();
            expiredCount = expired.size();
            if (!rows.isEmpty()) {
                isUsed = true;
            }
            if (!expired.isEmpty()) {
                LOG.error(
                        "{} calls in the outbox are too old to repeat safely; the oldest has the key {}. If it has taken"
                                + " effect, delete its row in event_publication; otherwise set its publication_date to now",
                        expired.size(),
                        entryOf(expired.get(0)).key());
            }
            pausedUntil.values().removeIf(until -> until.isBefore(now()));
            if (retries.isEmpty()) { // otherwise the oldest rows could keep the others from their turn
                rows.stream()
                        .filter(row -> isOlderThan(row, SCAN_INTERVAL) && isSendable(row))
                        .limit(MAX_QUEUE_SIZE)
                        .forEach(retries::add);
            }
        }

        private boolean isSendable(TargetEventPublication row) {
            return !inFlight.contains(row.getIdentifier())
                    && !pausedUntil.containsKey(row.getIdentifier())
                    && !isExpired(row)
                    && entryOf(row)
                            .sender()
                            .equals(OutboxEntry.senderOf(ledger, account.get().id()));
        }

        private void send(TargetEventPublication row) {
            if (!isSendable(row)) {
                return;
            }
            OutboxEntry entry = entryOf(row);
            AccountClient keyed = account.get().withValidity(validity(entry)).withIdempotencyKey(entry.key());
            CompletableFuture<SubmitResult> result = keyed.callForOutcome(
                            new ContractId(entry.contract()), entry.encodedCall())
                    .thenCompose(outcome -> closingKeyAfterFailure(keyed, outcome));
            inFlight.add(row.getIdentifier());
            result.whenComplete((unused, failure) -> {
                finished.add(new Attempt(row, result));
                task.wake();
            });
        }

        /** Completes the row of a final call, unless it was blocked. Any other row stays for the next scan. */
        private void finish(Attempt attempt) {
            UUID id = attempt.row().getIdentifier();
            inFlight.remove(id);
            try {
                SubmitResult result = attempt.result().join();
                if (isBlocked(result)) {
                    postpone(attempt.row());
                    return;
                }
                complete(attempt.row(), result);
                retries.removeIf(row -> row.getIdentifier().equals(id));
            } catch (RuntimeException e) {
                LOG.warn(
                        "the call {} stays in the outbox, and is retried",
                        entryOf(attempt.row()).key(),
                        SafeText.thrown(e));
            }
        }

        /** Each attempt costs a fee or quota, so the delay grows with the row's age. */
        private void postpone(TargetEventPublication row) {
            Duration age = Duration.between(row.getPublicationDate(), now());
            pausedUntil.put(row.getIdentifier(), now().plus(Collections.min(List.of(age, MAX_PAUSE_DELAY))));
            LOG.warn(
                    "the call {} stays in the outbox while a contract is paused or the state quota is used up",
                    entryOf(row).key());
        }
    }

    /**
     * A revert leaves the key free, and another attempt may still be in flight: from before a crash, from another instance, or at
     * a gateway. So a revert is reported only once the key is closed. If that fails, the row is sent again.
     */
    private static CompletableFuture<SubmitResult> closingKeyAfterFailure(AccountClient keyed, SubmitResult result) {
        boolean leavesKeyFree = result instanceof SubmitResult.Final done
                && done.receipt().outcome().returnValue().isEmpty()
                && !(done.receipt().outcome() instanceof Outcome.Reverted reverted
                        && reverted.code().equals(Outcome.IDEMPOTENCY_KEY_REUSED));
        return leavesKeyFree && !isBlocked(result)
                ? keyed.call(new BatchContract.CloseKey()).thenApply(closed -> result)
                : CompletableFuture.completedFuture(result);
    }

    /** An emergency stop, also of a callee, says nothing about the call itself. A full state quota leaves no room to close its key. */
    private static boolean isBlocked(SubmitResult result) {
        return hasReverted(result, AccessContract.ID, AccessContract.Stopped.class)
                || hasReverted(result, MembersContract.ID, StateQuotaExceeded.class);
    }

    private static boolean hasReverted(SubmitResult result, ContractId contract, Class<? extends Reason> reason) {
        return result instanceof SubmitResult.Final done
                && done.receipt().outcome() instanceof Outcome.Reverted reverted
                && reverted.contract().equals(contract)
                && reverted.code().equals(reason.getSimpleName());
    }

    private void complete(TargetEventPublication row, SubmitResult result) {
        Hash transactionId = result.receiptOrThrow().transactionId();
        try {
            result.resultOrThrow();
        } catch (RevertedException e) {
            String key = entryOf(row).key();
            LOG.about(key).error("the call {} of the outbox has reverted with {}", key, SafeText.line(e.code()));
            transactions.executeWithoutResult(status -> {
                publisher.publishEvent(new Reverted(key, e.code(), transactionId));
                repository.markCompleted(row.getIdentifier(), now());
            });
            return;
        }
        repository.markCompleted(row.getIdentifier(), now());
    }

    @Override
    public List<Metrics.Series> series() {
        return List.of(
                Metrics.Series.of("tallystick_outbox_pending", "Calls in the outbox that are not final", pendingCount),
                Metrics.Series.of(
                        "tallystick_outbox_expired",
                        "Calls in the outbox that are too old to repeat, and need an operator",
                        expiredCount));
    }

    @Override
    public void start() {
        Sender next = new Sender();
        sender = next;
        next.task.start(Duration.ZERO);
    }

    /** Calls in flight stay in the outbox, and are repeated after the next start. */
    @Override
    public void stop() {
        Sender last = sender;
        sender = null;
        if (last != null) {
            last.task.close();
            last.runtime.close();
        }
    }

    @Override
    public boolean isRunning() {
        return sender != null;
    }

    @Override
    public int getPhase() {
        return LedgerListeners.PHASE;
    }
}
