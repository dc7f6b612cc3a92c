package org.tallystick.spring;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.SmartLifecycle;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.tallystick.api.AccountClient;
import org.tallystick.api.LedgerClient;
import org.tallystick.api.Metrics;
import org.tallystick.api.RevertedException;
import org.tallystick.api.SubmitResult;
import org.tallystick.contract.Call;
import org.tallystick.contract.batch.BatchContract;
import org.tallystick.internal.common.runtime.SystemRuntime;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.SafeText;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.spring.OutboxTable.Pending;
import org.tallystick.support.BackgroundTask;
import org.tallystick.support.Backoff;
import org.tallystick.support.RetryPolicy;
import org.tallystick.support.TaskWarnings;
import org.tallystick.support.ThrottledLogger;
import org.tallystick.support.WallClockDelay;

/**
 * The outbox on Spring Modulith's event publications.
 *
 * <p>Only a call that was read back from the database is sent, so a call that was rolled back, even to a savepoint, never is. It
 * then passes a {@link CommitBarrier}, so that no crash of the database can undo its commit. A commit merely says which call to
 * look up; a periodic scan finds all others. One thread does the database work, and holds no connection while it waits for the
 * ledger.
 */
final class ModulithOutbox implements LedgerOutbox, SmartLifecycle, LedgerMeters.Source {
    private static final ThrottledLogger LOG = ThrottledLogger.of(ModulithOutbox.class);
    private static final Duration SCAN_INTERVAL = Duration.ofSeconds(5);
    private static final Duration FLUSH_INTERVAL =
            Duration.ofMillis(50); // each checkpoint enlarges an H2 file for a while
    private static final Backoff BACKOFF = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(30));
    private static final Duration MAX_VALIDITY = Duration.ofSeconds(60);
    private static final Duration MAX_PAUSE_DELAY = Duration.ofMinutes(15);
    private static final int MAX_IN_FLIGHT = 64; // leaves lanes for the account's other calls
    private static final int MAX_CALLS_PER_FLUSH = 512;
    private static final int MAX_QUEUE_SIZE = 10_000; // a later scan finds the rest

    private final LedgerClient ledger;
    private final Supplier<AccountClient> account;
    private final OutboxTable table;
    private final CommitBarrier barrier;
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
            OutboxTable table,
            CommitBarrier barrier,
            TransactionOperations transactions,
            ApplicationEventPublisher publisher,
            Supplier<Executor> currentScope) {
        this.ledger = ledger;
        this.account = account;
        this.table = table;
        this.barrier = barrier;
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
        Stored stored = new Stored(table.store(entry), currentScope.get());
        isUsed = true;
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
    private boolean isExpired(Pending call) {
        OutboxEntry entry = call.entry();
        return entry.keyLifetimeMs() != OutboxEntry.PERMANENT
                && isOlderThan(call, keyLifetime(entry).dividedBy(2));
    }

    private Duration validity(OutboxEntry entry) {
        if (entry.keyLifetimeMs() == OutboxEntry.PERMANENT) {
            return MAX_VALIDITY;
        }
        Duration quarter = keyLifetime(entry).dividedBy(4);
        return quarter.compareTo(MAX_VALIDITY) < 0 ? quarter : MAX_VALIDITY;
    }

    private static boolean isOlderThan(Pending call, Duration age) {
        return call.storedAt().plus(age).isBefore(now());
    }

    /** The events of a new call, with the scope that makes its first attempt part of the caller's trace. */
    private record Stored(List<?> events, Executor scope) {}

    /** A call that is to be sent in a scope. */
    private record Due(Pending call, Executor scope) {}

    /** An attempt whose result is known. */
    private record Attempt(Pending call, CompletableFuture<SubmitResult> result) {}

    /** Sends calls from one start of the application context to its stop. Only the two blocking queues are shared. */
    private final class Sender {
        private final NodeRuntime runtime = new SystemRuntime("tallystick-outbox", new TaskWarnings());
        private final Queue<Stored> committed = new ArrayBlockingQueue<>(MAX_QUEUE_SIZE);
        private final Queue<Attempt> finished = new ArrayBlockingQueue<>(MAX_IN_FLIGHT);
        private final Queue<Pending> retries = new ArrayDeque<>();
        private final Queue<Due> unflushed = new ArrayDeque<>();
        private final Queue<Due> durable = new ArrayDeque<>();

        /** The calls that are unflushed, durable or in flight. */
        private final Set<UUID> taken = new HashSet<>();

        private final Map<UUID, Long> pausedUntilNanos = new HashMap<>();
        private final BackgroundTask task = BackgroundTask.builder(
                        RetryPolicy.of(BACKOFF, "sends the outbox"), runtime, runtime.serial("sender"))
                .build(this::round);

        /** Present while a flush is under way; it does not cover calls that are read later. */
        private Optional<BooleanSupplier> isFlushed = Optional.empty();

        private int inFlight;
        private long nextScanNanos = runtime.nanoTime();
        private long nextFlushNanos = nextScanNanos;

        private Duration round() {
            for (Attempt attempt = finished.poll(); attempt != null; attempt = finished.poll()) {
                finish(attempt);
            }
            if (until(nextScanNanos).isZero()) {
                scan();
                nextScanNanos = runtime.nanoTime() + SCAN_INTERVAL.toNanos();
            }
            if (canTakeMore()) {
                takeNext();
            }
            if (!canTakeMore() && needsFlush() && until(nextFlushNanos).isZero()) {
                flush();
            }
            while (inFlight < MAX_IN_FLIGHT && !durable.isEmpty()) {
                Due due = durable.remove();
                taken.remove(due.call().id());
                due.scope().execute(() -> send(due.call()));
            }
            if (canTakeMore()) {
                return Duration.ZERO;
            } else if (needsFlush()) {
                return until(nextFlushNanos);
            }
            // An application that has Modulith for other purposes is not polled.
            return isUsed ? until(nextScanNanos) : BackgroundTask.UNTIL_WOKEN;
        }

        private Duration until(long nanos) {
            return Duration.ofNanos(Math.max(0, nanos - runtime.nanoTime()));
        }

        private boolean canTakeMore() {
            return isFlushed.isEmpty()
                    && unflushed.size() < MAX_CALLS_PER_FLUSH
                    && !(committed.isEmpty() && retries.isEmpty());
        }

        private boolean needsFlush() {
            return !unflushed.isEmpty() && durable.size() < MAX_IN_FLIGHT;
        }

        /** Takes a call from each queue, so that neither starves. */
        private void takeNext() {
            Stored stored = committed.poll();
            if (stored != null) {
                table.find(stored.events()).ifPresent(call -> take(call, stored.scope()));
            }
            if (!retries.isEmpty()) {
                take(retries.remove(), Runnable::run);
            }
        }

        private void take(Pending call, Executor scope) {
            if (isSendable(call)) {
                taken.add(call.id());
                unflushed.add(new Due(call, scope));
            }
        }

        private void flush() {
            BooleanSupplier flush = isFlushed.orElseGet(barrier::flush);
            isFlushed = Optional.empty(); // a failure starts over
            nextFlushNanos = runtime.nanoTime() + FLUSH_INTERVAL.toNanos();
            if (!flush.getAsBoolean()) {
                isFlushed = Optional.of(flush);
                return;
            }
            // The database may have crashed before the flush, and lost a call that was read.
            Set<UUID> kept =
                    table.stillPending(unflushed.stream().map(Due::call).toList());
            for (Due due = unflushed.poll(); due != null; due = unflushed.poll()) {
                if (kept.contains(due.call().id())) {
                    durable.add(due);
                } else {
                    taken.remove(due.call().id());
                }
            }
        }

        private void scan() {
            List<Pending> calls = table.scan();
            List<Pending> expired =
                    calls.stream().filter(ModulithOutbox.this::isExpired).toList();
            pendingCount = calls.size() - expired.size();
            expiredCount = expired.size();
            if (!calls.isEmpty()) {
                isUsed = true;
            }
            if (!expired.isEmpty()) {
                LOG.error(
                        "{} calls in the outbox are too old to repeat safely; the oldest has the key {}. If it has taken"
                                + " effect, delete its rows in event_publication; otherwise set their publication_date to now",
                        expired.size(),
                        expired.get(0).entry().key());
            }
            pausedUntilNanos.values().removeIf(nanos -> until(nanos).isZero());
            if (retries.isEmpty()) { // otherwise the oldest calls could keep the others from their turn
                calls.stream()
                        .filter(call -> new WallClockDelay(call.storedAt(), SCAN_INTERVAL).hasElapsed(now())
                                && isSendable(call))
                        .limit(MAX_QUEUE_SIZE)
                        .forEach(retries::add);
            }
        }

        private boolean isSendable(Pending call) {
            return !taken.contains(call.id())
                    && !pausedUntilNanos.containsKey(call.id())
                    && !isExpired(call)
                    && call.entry()
                            .sender()
                            .equals(OutboxEntry.senderOf(ledger, account.get().id()));
        }

        private void send(Pending call) {
            if (!isSendable(call)) {
                return;
            }
            OutboxEntry entry = call.entry();
            AccountClient keyed = account.get().withValidity(validity(entry)).withIdempotencyKey(entry.key());
            CompletableFuture<SubmitResult> result = keyed.callForOutcome(
                            new ContractId(entry.contract()), entry.encodedCall())
                    .thenCompose(outcome -> closingKeyAfterFailure(keyed, outcome));
            taken.add(call.id());
            inFlight++;
            result.whenComplete((unused, failure) -> {
                finished.add(new Attempt(call, result));
                task.wake();
            });
        }

        /** Completes a call whose outcome is final. Any other stays for a later scan. */
        private void finish(Attempt attempt) {
            Pending call = attempt.call();
            taken.remove(call.id());
            inFlight--;
            try {
                SubmitResult result = attempt.result().join();
                Optional<String> obstacle =
                        OutboxOutcomes.obstacle(result.receiptOrThrow().outcome());
                if (obstacle.isPresent()) {
                    postpone(call, obstacle.get());
                    return;
                }
                complete(call, result);
                retries.removeIf(retry -> retry.id().equals(call.id()));
            } catch (RuntimeException e) {
                LOG.warn(
                        "the call {} stays in the outbox, and is retried",
                        call.entry().key(),
                        SafeText.thrown(e));
            }
        }

        /** Each attempt costs a fee or quota, so the delay grows with the call's age. */
        private void postpone(Pending call, String obstacle) {
            Duration age = Duration.between(call.storedAt(), now()).abs();
            Duration pause = Collections.min(List.of(age, MAX_PAUSE_DELAY));
            pausedUntilNanos.put(call.id(), runtime.nanoTime() + pause.toNanos());
            LOG.warn(
                    "the call {} stays in the outbox, and is retried later: {}",
                    call.entry().key(),
                    obstacle);
        }
    }

    /**
     * A revert leaves the key free, and another attempt may still be in flight: from before a crash, from another instance, or at
     * a gateway. So a revert is reported only once the key is closed. If that fails, the call is sent again.
     */
    private static CompletableFuture<SubmitResult> closingKeyAfterFailure(AccountClient keyed, SubmitResult result) {
        return result instanceof SubmitResult.Final done
                        && OutboxOutcomes.needsClosedKey(done.receipt().outcome())
                ? keyed.call(new BatchContract.CloseKey()).thenApply(closed -> result)
                : CompletableFuture.completedFuture(result);
    }

    private void complete(Pending call, SubmitResult result) {
        Hash transactionId = result.receiptOrThrow().transactionId();
        try {
            result.resultOrThrow();
        } catch (RevertedException e) {
            String key = call.entry().key();
            LOG.about(key).error("the call {} of the outbox has reverted with {}", key, SafeText.line(e.code()));
            transactions.executeWithoutResult(status -> {
                publisher.publishEvent(new Reverted(key, e.code(), transactionId));
                table.complete(call);
            });
            return;
        }
        table.complete(call);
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
