package org.tallystick.internal.node.sync;

import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.common.runtime.TransferTimeout;
import org.tallystick.internal.node.chain.StoredBlock;
import org.tallystick.model.NodeId;
import org.tallystick.spi.runtime.NodeRuntime;

/**
 * Fetches blocks with their receipts from peers for store repair. One request of at most a few megabytes is in flight at a
 * time, and times out by {@link TransferTimeout}. Does not verify the blocks. Confined to the given thread unless noted
 * otherwise.
 */
public final class BlockFetcher {
    /** Twice the synchronizer's timeout, since a response may queue behind a multi-megabyte sync response. */
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(8);

    /** Above the synchronizer's request ids, since its responses come from the same peers. */
    private static final long FIRST_ID = 1L << 62;

    /** One each for this fetcher, block sync and snapshot sync, which may query the same peer. Any more are unsolicited. */
    private static final int MAX_UNREAD = 3;

    /** Beyond this number of slow peers, the one that was measured first is forgotten. */
    private static final int MAX_SLOW_PEERS = 1_024;

    private record PendingRequest(long id, NodeId peer, long sentAt, Consumer<Optional<List<StoredBlock>>> done) {}

    private final NodeRuntime runtime;
    private final Executor thread;
    private final ChainSynchronizer.Sender sender;
    private final TreeSet<NodeId> peers = new TreeSet<>();

    /** The whole seconds that a peer's last request took, unless zero. Reconnecting does not clear it. */
    private final Map<NodeId, Long> responseSeconds = new LinkedHashMap<>();

    private Optional<NodeId> last = Optional.empty();
    private volatile Optional<PendingRequest> inFlight = Optional.empty(); // written only on the executor thread
    private final AtomicInteger unread = new AtomicInteger();
    private long lastId = FIRST_ID;
    private volatile Runnable peerListener = () -> {};

    /** @param thread a serial executor */
    public BlockFetcher(NodeRuntime runtime, Executor thread, ChainSynchronizer.Sender sender) {
        this.runtime = runtime;
        this.thread = thread;
        this.sender = sender;
    }

    /** Adds a connected peer. Thread-safe. */
    public void connected(NodeId peer) {
        thread.execute(() -> peers.add(peer));
        peerListener.run();
    }

    /** Sets the listener for new peers, which must not block. Thread-safe. */
    public void onNewPeer(Runnable listener) {
        peerListener = listener;
    }

    /** Removes a disconnected peer. Thread-safe. */
    public void disconnected(NodeId peer) {
        thread.execute(() -> {
            peers.remove(peer);
            inFlight.filter(request -> request.peer().equals(peer))
                    .ifPresent(request -> complete(request, Optional.empty()));
        });
    }

    /**
     * Sends a request to one of the fastest peers, in round-robin order. A peer that responds just before each timeout would
     * otherwise set the pace.
     *
     * @param except peers to skip
     * @param done receives the response, which may have fewer or different blocks; empty on timeout or a malformed response
     * @return the peer; empty if there is none, in which case {@code done} is not called
     * @throws IllegalStateException if a request is in flight
     */
    public Optional<NodeId> fetch(
            long from, int blocks, Set<NodeId> except, Consumer<Optional<List<StoredBlock>>> done) {
        if (inFlight.isPresent()) {
            throw new IllegalStateException("a request is already in flight");
        }
        Optional<NodeId> peer = next(except);
        peer.ifPresent(asked -> {
            last = peer;
            long id = ++lastId;
            PendingRequest request = new PendingRequest(id, asked, runtime.nanoTime(), done);
            inFlight = Optional.of(request);
            new TransferTimeout(
                            (delay, task) -> runtime.schedule(delay, () -> thread.execute(task)),
                            () -> sender.bulkBytesReceived(asked),
                            () -> inFlight.equals(Optional.of(request)))
                    .start(REQUEST_TIMEOUT, () -> complete(request, Optional.empty()));
            sender.request(asked, SyncCodec.request(id, from, blocks, true));
        });
        return peer;
    }

    private Optional<NodeId> next(Set<NodeId> except) {
        Set<NodeId> behind = last.<Set<NodeId>>map(lastAsked -> peers.tailSet(lastAsked, false))
                .orElse(Set.of());
        return Stream.concat(behind.stream(), peers.stream())
                .filter(peer -> !except.contains(peer))
                .min(Comparator.comparingLong(peer -> responseSeconds.getOrDefault(peer, 0L)));
    }

    private void complete(PendingRequest request, Optional<List<StoredBlock>> blocks) {
        inFlight = Optional.empty();
        long seconds = Duration.ofNanos(runtime.nanoTime() - request.sentAt()).toSeconds();
        responseSeconds.remove(request.peer());
        if (seconds > 0) {
            responseSeconds.put(request.peer(), seconds);
        }
        if (responseSeconds.size() > MAX_SLOW_PEERS) {
            responseSeconds.remove(responseSeconds.keySet().iterator().next());
        }
        request.done().accept(blocks);
    }

    /** Handles a response, or runs {@code otherwise} if this fetcher did not request it. Called from I/O threads. */
    public void response(NodeId peer, byte[] payload, Runnable otherwise) {
        if (inFlight.filter(request -> request.peer().equals(peer)).isEmpty() || unread.get() >= MAX_UNREAD) {
            otherwise.run();
            return;
        }
        unread.incrementAndGet();
        thread.execute(() -> {
            unread.decrementAndGet();
            Optional<PendingRequest> request =
                    inFlight.filter(asked -> asked.peer().equals(peer));
            try {
                if (request.isPresent()
                        && SyncCodec.readResponse(payload) instanceof SyncCodec.BlocksMessage message
                        && message.id() == request.get().id()) {
                    complete(request.get(), Optional.of(message.blocks()));
                } else {
                    otherwise.run();
                }
            } catch (MalformedException e) {
                sender.penalize(peer, e.getMessage());
                complete(request.get(), Optional.empty());
            }
        });
    }
}
