package org.tallystick.internal.node.sync;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.node.chain.FinalChain;
import org.tallystick.internal.node.chain.StoredBlock;
import org.tallystick.internal.node.sync.SyncCodec.OfferMessage;
import org.tallystick.internal.node.sync.SyncCodec.RequestMessage;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.NodeId;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.spi.transport.MessageKind;
import org.tallystick.spi.transport.Topic;
import org.tallystick.support.ThrottledLogger;

/**
 * Serves final blocks and snapshot chunks to peers, up to a few megabytes per response. A peer may have three concurrent
 * requests, for block sync, snapshot sync and repair; further requests are dropped. {@link SyncRequestScheduler} limits
 * the total serving time.
 */
public final class BlockServer {
    private static final ThrottledLogger LOG = ThrottledLogger.of(BlockServer.class);
    private static final long BYTES_PER_RESPONSE = 4L << 20;
    private static final int MAX_EXTRA_BLOCKS = 64;
    /** Allowance for message framing, and for the certificate and header of a maximum-size block. */
    private static final int FRAME = 1 << 20;

    private static final long MAX_BYTES = (long) MessageKind.SYNC_RESPONSE.maxBytes() - FRAME;
    private static final int MAX_GOSSIP_BLOCKS = 16;

    private final FinalChain chain;
    private final SnapshotServer snapshots;
    private final BiConsumer<NodeId, byte[]> responder;
    private final BiConsumer<NodeId, String> penalties;
    private final Consumer<OptionalLong> onCorruption;
    private final SyncRequestScheduler requests;

    /**
     * @param responder sends a response
     * @param penalties reports a misbehaving peer
     * @param onCorruption notified of unreadable data, with the block's height if it is known
     */
    public BlockServer(
            NodeRuntime runtime,
            FinalChain chain,
            BiConsumer<NodeId, byte[]> responder,
            BiConsumer<NodeId, String> penalties,
            Consumer<OptionalLong> onCorruption) {
        Executor thread = runtime.serial("serve");
        this.requests = new SyncRequestScheduler(runtime, thread);
        this.chain = chain;
        this.snapshots = new SnapshotServer(runtime, chain, thread, SnapshotServer.BYTES_PER_PART);
        this.responder = responder;
        this.penalties = penalties;
        this.onCorruption = onCorruption;
    }

    /** Handles a peer's request; {@code party} is equal for the nodes of one organisation. Called from I/O threads. */
    public void request(NodeId peer, Object party, byte[] payload) {
        requests.add(peer, () -> {
            try {
                responder.accept(peer, respond(party, SyncCodec.readRequest(payload)));
            } catch (MalformedException e) {
                penalties.accept(peer, e.getMessage());
            }
        });
    }

    /** Drops the pending requests of a disconnected peer. Called from I/O threads. */
    public void disconnected(NodeId peer) {
        requests.disconnected(peer);
    }

    private byte[] respond(Object party, SyncCodec.Request request) {
        if (request instanceof SyncCodec.SnapshotMessage snapshot) {
            OfferMessage none = OfferMessage.none(snapshot.id());
            byte[] offer = SyncCodec.response(
                    readOrDefault(() -> snapshots.offer(party, snapshot), OptionalLong.empty(), none));
            // An engine chooses the size of its certificates, and a transport throws on a message that is too large.
            return offer.length <= MessageKind.SYNC_RESPONSE.maxBytes() ? offer : SyncCodec.response(none);
        } else if (request instanceof SyncCodec.StateMessage state) {
            return SyncCodec.response(snapshots.part(party, state.id(), state.root(), state.place()));
        } else if (request instanceof SyncCodec.HistoryMessage history) {
            return SyncCodec.response(readOrDefault(
                    () -> snapshots.history(history), OptionalLong.empty(), SyncCodec.PartMessage.gone(history.id())));
        }
        RequestMessage blocks = (RequestMessage) request;
        return SyncCodec.blocksResponse(
                blocks.id(), readOrDefault(() -> read(blocks), OptionalLong.of(blocks.from()), List.of()));
    }

    private List<StoredBlock> read(RequestMessage wanted) {
        return wanted.receipts()
                ? chain.reader().withReceipts(wanted.from(), wanted.maxBlocks(), BYTES_PER_RESPONSE, MAX_BYTES)
                : chain.reader()
                        .range(wanted.from(), wanted.maxBlocks(), BYTES_PER_RESPONSE, MAX_EXTRA_BLOCKS, MAX_BYTES);
    }

    /** A corrupt old block does not stop the node: the peer can request it elsewhere. */
    private <T> T readOrDefault(Supplier<T> read, OptionalLong height, T fallback) {
        try {
            return read.get();
        } catch (StorageException e) {
            e.requireCorrupt();
            LOG.warn("the data that a peer requested cannot be read", e);
            onCorruption.accept(height);
            return fallback;
        }
    }

    /** Called for each new head, on the committing thread and before the next commit. */
    public void finalized(BlockHeader head) {
        snapshots.finalized(head);
    }

    /**
     * Encodes newly final blocks for gossip, with the last one's certificate. Empty if there are many, which means that they
     * were downloaded, or if they exceed the message size; peers then request them.
     */
    public static Optional<byte[]> gossipOf(List<BlockState> blocks, Bytes certificate) {
        long bytes = blocks.stream().mapToLong(block -> block.body().size()).sum();
        if (blocks.size() > MAX_GOSSIP_BLOCKS || (blocks.size() > 1 && bytes > Topic.BLOCKS.maxBytes() - FRAME)) {
            return Optional.empty();
        }
        List<StoredBlock> stored = new ArrayList<>();
        for (BlockState block : blocks) {
            boolean last = stored.size() == blocks.size() - 1;
            stored.add(new StoredBlock(
                    HeaderCodec.encode(block.header()), block.body(), last ? certificate : Bytes.EMPTY));
        }
        return Optional.of(SyncCodec.blocks(0, stored));
    }
}
