package org.tallystick.kafka;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTask;
import org.tallystick.api.BlocksPrunedException;
import org.tallystick.api.BuildInfo;
import org.tallystick.api.HistoryMismatchException;
import org.tallystick.api.LedgerClosedException;
import org.tallystick.api.Subscription;
import org.tallystick.client.GatewayException;
import org.tallystick.client.RemoteLedger;

/**
 * Hands the records of a subscription to the worker. Each record has its own offset, so the worker may commit after any of them.
 *
 * <p>An outage of the gateways is retried. Any other failure fails the task, after the records before it have been handed over.
 * The worker calls {@link #start}, {@link #poll} and {@link #stop} on one thread, and cannot stop a task during a poll. So
 * another thread connects and subscribes, which blocks during an outage.
 */
public final class LedgerSourceTask extends SourceTask {
    static final String LOST_HISTORY = "the ledger was restored or recovered, so the topic may have records that the"
            + " ledger has lost. Reset the connector's offsets, and publish to a new topic";

    /** When this many records are waiting, the subscription pauses. */
    private static final int MAX_QUEUED_RECORDS = 256;

    private static final long MAX_WAIT_MILLIS = 200;

    private final BlockingQueue<SourceRecord> queue = new ArrayBlockingQueue<>(MAX_QUEUED_RECORDS);
    private volatile boolean isStopped;
    private RemoteLedger.Builder client;
    private Feed feed;
    private Optional<Map<String, ?>> offset = Optional.empty();
    private volatile Optional<RemoteLedger> ledger = Optional.empty();
    private Optional<Future<Running>> subscribing = Optional.empty();
    private Optional<Running> running = Optional.empty();

    private record Running(Subscription subscription, CompletableFuture<Void> ended) {}

    @Override
    public String version() {
        return BuildInfo.current().version();
    }

    @Override
    public void start(Map<String, String> given) {
        ConnectorSettings settings = new ConnectorSettings(given);
        client = settings.client();
        feed = settings.feed();
        offset = Optional.ofNullable(context.offsetStorageReader().offset(settings.partition()));
    }

    @Override
    public List<SourceRecord> poll() throws InterruptedException {
        try {
            return nextRecords();
        } catch (CompletionException | ExecutionException e) {
            throw explain(e.getCause());
        } catch (RuntimeException e) {
            throw explain(e);
        }
    }

    private List<SourceRecord> nextRecords() throws InterruptedException, ExecutionException {
        if (isStopped || (running.isEmpty() && !awaitSubscription())) {
            return List.of();
        }
        // Both are read before the queue, so they count only if every record before them has been handed over.
        CompletableFuture<Void> ended = running.get().ended();
        boolean hadEnded = ended.isDone();
        Optional<SourceRecord> heartbeat = feed.heartbeat(running.get().subscription(), offset);

        SourceRecord first = queue.poll(MAX_WAIT_MILLIS, TimeUnit.MILLISECONDS);
        List<SourceRecord> records = new ArrayList<>();
        if (first != null) {
            records.add(first);
            queue.drainTo(records);
        } else if (hadEnded) {
            running = Optional.empty();
            ended.join();
        } else {
            heartbeat.ifPresent(records::add);
        }
        records.forEach(record -> offset = Optional.of(record.sourceOffset()));
        return records;
    }

    /** Waits briefly, and returns whether the subscription is running. After a failure, the next call starts over. */
    private boolean awaitSubscription() throws InterruptedException, ExecutionException {
        Future<Running> attempt = subscribing.orElseGet(this::startSubscribing);
        subscribing = Optional.of(attempt);
        try {
            running = Optional.of(attempt.get(MAX_WAIT_MILLIS, TimeUnit.MILLISECONDS));
        } catch (TimeoutException e) {
            return false;
        } catch (ExecutionException e) {
            subscribing = Optional.empty();
            throw e;
        }
        subscribing = Optional.empty();
        return true;
    }

    private Future<Running> startSubscribing() {
        Optional<Map<String, ?>> from = offset;
        FutureTask<Running> attempt = new FutureTask<>(() -> subscribe(from));
        Thread thread = new Thread(attempt, "tallystick-kafka-connect");
        thread.setDaemon(true);
        thread.start();
        return attempt;
    }

    private Running subscribe(Optional<Map<String, ?>> from) {
        RemoteLedger connected = ledger.orElseGet(client::connect);
        ledger = Optional.of(connected);
        if (isStopped) { // stop() may have missed the client
            connected.close();
            throw new LedgerClosedException();
        }
        try {
            Subscription started = feed.subscribe(connected, from, this::enqueue);
            return new Running(started, started.ended());
        } catch (CompletionException e) {
            throw explain(e.getCause());
        }
    }

    private void enqueue(SourceRecord record) {
        try {
            while (!queue.offer(record, MAX_WAIT_MILLIS, TimeUnit.MILLISECONDS)) {
                if (isStopped) {
                    throw new LedgerClosedException();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ConnectException("interrupted while the queue was full", e);
        }
    }

    /** After a {@link RetriableException} the worker polls again, which subscribes again from the offset. */
    private ConnectException explain(Throwable failure) {
        String message = ConnectorSettings.withSettingNames(String.valueOf(failure.getMessage()));
        if ((failure instanceof GatewayException refusal && refusal.isRetryable())
                || (failure instanceof BlocksPrunedException && feed.survivesPruning())) {
            return new RetriableException(message, failure);
        } else if (failure instanceof BlocksPrunedException pruned) {
            return new ConnectException(
                    "the gateways have pruned blocks that this connector has not published. Add a gateway that"
                            + " retains them. To accept the gap instead, reset the connector's offsets and set "
                            + ConnectorSettings.START_HEIGHT + " to " + pruned.firstRetained() + " or later",
                    pruned);
        } else if (failure instanceof HistoryMismatchException) {
            return new ConnectException("the block of the offset is not in the chain; " + LOST_HISTORY, failure);
        }
        return failure instanceof ConnectException own ? own : new ConnectException(message, failure);
    }

    @Override
    public void stop() {
        isStopped = true;
        subscribing.ifPresent(attempt -> attempt.cancel(/* mayInterruptIfRunning= */ true));
        ledger.ifPresent(RemoteLedger::close);
    }
}
