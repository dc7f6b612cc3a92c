package org.tallystick.client;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import org.tallystick.internal.client.remote.SharedRequestCodec;

/**
 * Collects the parts of shared requests that are ready at the same time. It uses no timer: it passes them on once the callbacks
 * that are already queued have run, since those of one response often start the next requests. Thread-safe; its callers bound it.
 */
final class ReadyParts<P> {
    private final Executor executor;
    private final Executor callbacks;
    private final Consumer<List<P>> sender;
    private List<P> waiting = new ArrayList<>(); // guarded by this
    private volatile boolean wereSeveral;

    /** @param sender gets the parts in their order, on the executor */
    ReadyParts(Executor executor, Executor callbacks, Consumer<List<P>> sender) {
        this.executor = executor;
        this.callbacks = callbacks;
        this.sender = sender;
    }

    /** Whether the last parts were several. The next one is then worth adding even if no other is pending yet. */
    boolean wereSeveral() {
        return wereSeveral;
    }

    void add(P part) {
        boolean isFirst;
        synchronized (this) {
            isFirst = waiting.isEmpty();
            waiting.add(part);
        }
        if (isFirst) {
            callbacks.execute(() -> executor.execute(() -> sender.accept(take())));
        }
    }

    private synchronized List<P> take() {
        List<P> parts = waiting;
        waiting = new ArrayList<>();
        wereSeveral = parts.size() > 1;
        return parts;
    }

    /**
     * Splits parts into those of each request, in their order. A part that is too large to share has a list of its own.
     *
     * @param mayShare whether a part may follow the first one of a request
     */
    static <P> List<List<P>> split(List<P> parts, int maxParts, ToIntFunction<P> size, BiPredicate<P, P> mayShare) {
        List<List<P>> requests = new ArrayList<>();
        List<P> current = List.of();
        long bytes = 0;
        for (P part : parts) {
            bytes += size.applyAsInt(part);
            if (current.isEmpty()
                    || current.size() == maxParts
                    || bytes > SharedRequestCodec.MAX_CONTENT_BYTES
                    || !mayShare.test(current.get(0), part)) {
                current = new ArrayList<>();
                requests.add(current);
                bytes = size.applyAsInt(part);
            }
            current.add(part);
        }
        return requests;
    }
}
