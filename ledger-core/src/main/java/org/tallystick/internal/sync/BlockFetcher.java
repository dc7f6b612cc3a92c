package org.tallystick.internal.sync;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.chain.StoredBlock;
import org.tallystick.model.NodeId;
import org.tallystick.spi.runtime.NodeRuntime;

/**
 * Fetches blocks with their receipts from peers, to repair the store: one request at a time, of a few megabytes at most,
 * and none is waited for longer than {@code REQUEST_TIMEOUT}. Does not verify the blocks. On the thread it is given, but
 * for what says otherwise.
 */
public final class BlockFetcher {
    /** Twice what the syncer gives: an answer may have to wait for one of several megabytes that the syncer asked for. */
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(8);

    /** Beyond what the syncer counts to, as its answers come from the same peers. */
    private static final long FIRST_ID = 1L << 62;

    /** One for this, and one for the syncer, which may ask the same peer; who sends more is not answering. */
    private static final int MAX_UNREAD = 2;

    private record Open(long id, NodeId peer, Consumer<Optional<List<StoredBlock>>> done) {}

    private final NodeRuntime runtime;
    private final Executor thread;
    private final ChainSynchronizer.Sender sender;
    private final TreeSet<NodeId> peers = new TreeSet<>();
    private Optional<NodeId> last = Optional.empty();
    private volatile Optional<Open> open = Optional.empty(); // written on the thread
    private final AtomicInteger unread = new AtomicInteger();
    private long lastId = FIRST_ID;

    /** @param thread runs one task at a time */
    public BlockFetcher(NodeRuntime runtime, Executor thread, ChainSynchronizer.Sender sender) {
        this.runtime = runtime;
        this.thread = thread;
        this.sender = sender;
    }

    /** A peer connected. From any thread. */
    public void connected(NodeId peer) {
        thread.execute(() -> peers.add(peer));
    }

    /** A peer is gone. From any thread. */
    public void disconnected(NodeId peer) {
        thread.execute(() -> {
            peers.remove(peer);
            open.filter(request -> request.peer().equals(peer)).ifPresent(request -> end(request, Optional.empty()));
        });
    }

    /**
     * Asks one of the peers, by turns.
     *
     * @param except those not to ask
     * @param done is given what came, which may be fewer or other blocks; empty when nothing that can be read came in time
     * @return the peer; empty when there is none, and then {@code done} is not called
     * @throws IllegalStateException while a request is open
     */
    public Optional<NodeId> fetch(
            long from, int blocks, Set<NodeId> except, Consumer<Optional<List<StoredBlock>>> done) {
        if (open.isPresent()) {
            throw new IllegalStateException("a request is open already");
        }
        Optional<NodeId> peer = next(except);
        peer.ifPresent(asked -> {
            last = peer;
            long id = ++lastId;
            runtime.schedule(
                    REQUEST_TIMEOUT,
                    () -> thread.execute(() -> open.filter(request -> request.id() == id)
                            .ifPresent(request -> end(request, Optional.empty()))));
            open = Optional.of(new Open(id, asked, done));
            sender.request(asked, SyncCodec.request(id, from, blocks, true));
        });
        return peer;
    }

    private Optional<NodeId> next(Set<NodeId> except) {
        Set<NodeId> behind = last.<Set<NodeId>>map(lastAsked -> peers.tailSet(lastAsked, false))
                .orElse(Set.of());
        return Stream.concat(behind.stream(), peers.stream())
                .filter(peer -> !except.contains(peer))
                .findFirst();
    }

    private void end(Open request, Optional<List<StoredBlock>> blocks) {
        open = Optional.empty();
        request.done().accept(blocks);
    }

    /** A peer answered; {@code otherwise} is run when that was not asked for here. Called from I/O threads. */
    public void response(NodeId peer, byte[] payload, Runnable otherwise) {
        if (open.filter(request -> request.peer().equals(peer)).isEmpty() || unread.get() >= MAX_UNREAD) {
            otherwise.run();
            return;
        }
        unread.incrementAndGet();
        thread.execute(() -> {
            unread.decrementAndGet();
            Optional<Open> request = open.filter(asked -> asked.peer().equals(peer));
            try {
                if (request.isPresent()
                        && SyncCodec.readAnswer(payload) instanceof SyncCodec.BlocksMessage message
                        && message.id() == request.get().id()) {
                    end(request.get(), Optional.of(message.blocks()));
                } else {
                    otherwise.run();
                }
            } catch (MalformedException e) {
                sender.penalize(peer, e.getMessage());
                end(request.get(), Optional.empty());
            }
        });
    }
}
