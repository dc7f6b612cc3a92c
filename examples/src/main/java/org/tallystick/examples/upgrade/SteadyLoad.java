package org.tallystick.examples.upgrade;

import java.time.Instant;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.tallystick.api.Ledger;
import org.tallystick.api.SubmitResult;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractCodec;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.model.SignedTransaction;
import org.tallystick.model.Transaction;

/** Makes calls at a fixed rate. When a node stops, the same signed transaction goes to another, as an application would send it. */
final class SteadyLoad implements AutoCloseable {
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final Supplier<Ledger> anyNode;
    private final PrivateKey key;
    private final Queue<Place> free = new ConcurrentLinkedQueue<>();
    private final AtomicLong made = new AtomicLong();
    private final AtomicLong succeeded = new AtomicLong();
    private final Queue<String> failures = new ConcurrentLinkedQueue<>();
    private final Future<?> making;
    private long lastFinal; // guarded by this
    private long longestPause; // guarded by this

    private record Place(int lane, long sequence) {}

    /** Begins; {@code calls} gives the call with a number. */
    SteadyLoad(Supplier<Ledger> anyNode, PrivateKey key, int perSecond, LongFunction<Call<?>> calls) {
        this.anyNode = anyNode;
        this.key = key;
        IntStream.range(0, 1_000).forEach(lane -> free.add(new Place(lane, 0)));
        making = timer.scheduleAtFixedRate(
                () -> make(calls.apply(made.getAndIncrement())), 0, 1_000_000 / perSecond, TimeUnit.MICROSECONDS);
    }

    private void make(Call<?> call) {
        Place place = free.poll();
        if (place == null) {
            failures.add("a thousand calls wait");
            return;
        }
        Ledger node = anyNode.get();
        ContractCodec codec = node.state().codec(call.getClass());
        Transaction body = Transaction.builder(node.chainId(), AccountCodec.idOf(key.publicKey()))
                .place(place.lane(), place.sequence())
                .validUntil(Instant.now().plusSeconds(60))
                .call(codec.id(), codec.encode(call))
                .build();
        submit(TransactionCodec.sign(body, List.of(key)));
    }

    private void submit(SignedTransaction signed) {
        anyNode.get().submit(signed).whenComplete((result, closed) -> {
            if (result instanceof SubmitResult.Final ended && ended.receipt().succeeded()) {
                free.add(new Place(signed.body().lane(), signed.body().sequence() + 1));
                becameFinal();
            } else if (closed != null
                    || result instanceof SubmitResult.Indeterminate
                    || (result instanceof SubmitResult.Rejected rejected
                            && rejected.rejection().isTransient())) {
                timer.schedule(() -> submit(signed), 50, TimeUnit.MILLISECONDS);
            } else {
                failures.add(result.toString());
            }
        });
    }

    private synchronized void becameFinal() {
        long now = System.nanoTime();
        longestPause = succeeded.getAndIncrement() == 0 ? 0 : Math.max(longestPause, now - lastFinal);
        lastFinal = now;
    }

    /** The longest time in which no call became final. */
    synchronized long longestPauseMillis() {
        return longestPause / 1_000_000;
    }

    /** Makes no further calls. */
    void stop() throws InterruptedException, ExecutionException {
        timer.submit(() -> making.cancel(false)).get();
    }

    boolean isSettled() {
        return made.get() == succeeded.get() + failures.size();
    }

    long succeeded() {
        return succeeded.get();
    }

    List<String> failures() {
        return List.copyOf(failures);
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
