package org.tallystick.client;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.tallystick.api.ChainCursor;
import org.tallystick.api.ContractCodecs;
import org.tallystick.api.EventSubscription;
import org.tallystick.api.FinalEvent;
import org.tallystick.contract.Event;
import org.tallystick.internal.client.remote.SubjectFilter;

/**
 * A client's subscriptions to one type of event or one contract, the units of access rights. As with etcd's synced and unsynced watchers,
 * those that are up to date share one stream, and those that lag share another until they have caught up.
 *
 * <p>A subscription whose queue is full, or whose position a gateway has refused, leaves its stream and returns as a lagging one.
 * It keeps its own position, so it misses nothing and delays no subscription that is up to date.
 *
 * <p>Thread-safe. All work runs in steps, one at a time, on callback threads. Listeners do not run in a step.
 */
final class SubscriptionGroup<E extends Event> {
    /** A subscription lags if it is more than this many blocks behind. */
    private static final int RECENT_BLOCKS = 32;

    /** Changes within this time cost one request, and a stream gets this long to make progress between two changes. */
    private static final Duration REGROUP_DELAY = Duration.ofMillis(50);

    private final GatewaySession session;
    private final AtomicLong queuedBytesOfClient;
    private final AtomicBoolean isRegroupDue = new AtomicBoolean();
    private CompletableFuture<Void> lastStep = CompletableFuture.completedFuture(null); // guarded by this

    // Confined to the steps.
    private final List<StreamMember<E>> members = new ArrayList<>();
    private final AtomicReference<GatewayEndpoint> lastGateway = new AtomicReference<>();
    private final SharedStream<E> live;
    private final SharedStream<E> catchUp;

    SubscriptionGroup(
            GatewaySession session,
            ContractCodecs codecs,
            EventDecoder.Selection<E> selection,
            AtomicLong queuedBytesOfClient) {
        this.session = session;
        this.queuedBytesOfClient = queuedBytesOfClient;
        SharedStream.Owner owner = new SharedStream.Owner(this::step, this::regroupSoon, this::headHeight, lastGateway);
        this.live = new SharedStream<>(session, new EventDecoder<>(session, codecs, selection), owner);
        this.catchUp = new SharedStream<>(session, new EventDecoder<>(session, codecs, selection), owner);
    }

    EventSubscription subscribe(ChainCursor from, Consumer<FinalEvent<E>> listener) {
        RemoteSubscription<E> subscription =
                new RemoteSubscription<>(session, from, listener, queuedBytesOfClient, this::onSubscriptionChange);
        StreamMember<E> member = new StreamMember<>(session, subscription, SubjectFilter.prefixFor(listener));
        step(() -> {
            if (members.isEmpty()) {
                lastGateway.set(session.pool().current());
            }
            members.add(member);
            regroupSoon();
        });
        return subscription;
    }

    /** An estimate, which decides only who shares a stream. */
    private long headHeight() {
        return Math.max(session.pool().reportedHeight(), live.scannedHeight());
    }

    private void onSubscriptionChange() {
        step(() -> {
            live.resumeReading();
            catchUp.resumeReading();
        });
        regroupSoon();
    }

    private void regroupSoon() {
        if (isRegroupDue.compareAndSet(false, true)) {
            session.pool().schedule(REGROUP_DELAY, () -> step(this::regroup));
        }
    }

    /** A stream takes only those that the other has released, so no subscription is ever on both. */
    private void regroup() {
        isRegroupDue.set(false);
        members.removeIf(StreamMember::isOver);
        long recent = headHeight() - RECENT_BLOCKS;
        members.stream()
                .filter(member -> member.isFull() || member.position().height() < recent)
                .forEach(member -> member.setLagging(true));
        catchUp.serve(members.stream()
                .filter(member -> member.isLagging() && !live.has(member))
                .toList());
        live.serve(members.stream()
                .filter(member -> !member.isLagging() && !catchUp.has(member))
                .toList());
    }

    private synchronized void step(Runnable action) {
        lastStep = lastStep.thenRunAsync(
                () -> {
                    try {
                        if (!session.isClosed()) {
                            action.run();
                        }
                    } catch (RuntimeException | Error e) {
                        members.forEach(member -> member.end(e));
                        live.stop();
                        catchUp.stop();
                    }
                },
                session.callbacks());
    }
}
