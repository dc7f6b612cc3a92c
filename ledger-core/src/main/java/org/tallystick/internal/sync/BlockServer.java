package org.tallystick.internal.sync;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.chain.FinalChain;
import org.tallystick.internal.chain.StoredBlock;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.sync.SyncCodec.OfferMessage;
import org.tallystick.internal.sync.SyncCodec.RequestMessage;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.NodeId;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.spi.transport.MessageKind;
import org.tallystick.spi.transport.Topic;

/**
 * Serves final blocks and parts of snapshots to peers: at most two requests of a peer at a time, as it may catch up and
 * repair something beside it, and a few megabytes an answer. What a peer asks beyond that is dropped.
 * {@link ServingTurns} bounds the time that all answers take together.
 */
public final class BlockServer {
    private static final Logger LOG = LoggerFactory.getLogger(BlockServer.class);
    private static final long BYTES_AN_ANSWER = 4L << 20;
    private static final int BEYOND = 64;
    /** What the frame around blocks may take, and the certificate and header of a block of the largest size. */
    private static final int FRAME = 1 << 20;

    private static final long MAX_BYTES = (long) MessageKind.SYNC_RESPONSE.maxBytes() - FRAME;
    private static final int BLOCKS_OF_NEWS = 16;

    private final FinalChain chain;
    private final SnapshotServer snapshots;
    private final BiConsumer<NodeId, byte[]> answers;
    private final BiConsumer<NodeId, String> penalties;
    private final Consumer<OptionalLong> damaged;
    private final ServingTurns requests;

    /**
     * @param answers sends an answer
     * @param penalties reports a peer that broke the rules
     * @param damaged receives what cannot be read: the height of a block, if it is known which
     */
    public BlockServer(
            NodeRuntime runtime,
            FinalChain chain,
            BiConsumer<NodeId, byte[]> answers,
            BiConsumer<NodeId, String> penalties,
            Consumer<OptionalLong> damaged) {
        Executor thread = runtime.serial("serve");
        this.requests = new ServingTurns(runtime, thread);
        this.chain = chain;
        this.snapshots = new SnapshotServer(runtime, chain, thread, SnapshotServer.BYTES_A_PART);
        this.answers = answers;
        this.penalties = penalties;
        this.damaged = damaged;
    }

    /** A peer asks; {@code party} is equal for the nodes of one organisation. Called from I/O threads. */
    public void request(NodeId peer, Object party, byte[] payload) {
        requests.add(peer, () -> {
            try {
                answers.accept(peer, answer(party, SyncCodec.readRequest(payload)));
            } catch (MalformedException e) {
                penalties.accept(peer, e.getMessage());
            }
        });
    }

    /** A peer has gone, and gets no answers any more. Called from I/O threads. */
    public void disconnected(NodeId peer) {
        requests.disconnected(peer);
    }

    private byte[] answer(Object party, SyncCodec.Request request) {
        if (request instanceof SyncCodec.SnapshotMessage snapshot) {
            OfferMessage none = OfferMessage.none(snapshot.id());
            byte[] offer = SyncCodec.answer(orDamaged(
                    () -> snapshots.offer(party, snapshot.id(), snapshot.sinceEpoch(), snapshot.ownBlocks()),
                    OptionalLong.empty(),
                    none));
            // The peer chooses how many epochs the proof spans, and a transport throws on a message that is too large.
            return offer.length <= MessageKind.SYNC_RESPONSE.maxBytes() ? offer : SyncCodec.answer(none);
        } else if (request instanceof SyncCodec.StateMessage state) {
            return SyncCodec.answer(snapshots.part(party, state.id(), state.root(), state.place()));
        }
        RequestMessage blocks = (RequestMessage) request;
        return SyncCodec.blocksAnswer(
                blocks.id(), orDamaged(() -> read(blocks), OptionalLong.of(blocks.from()), List.of()));
    }

    private List<StoredBlock> read(RequestMessage wanted) {
        return wanted.receipts()
                ? chain.reader().withReceipts(wanted.from(), wanted.maxBlocks(), BYTES_AN_ANSWER, MAX_BYTES)
                : chain.reader().range(wanted.from(), wanted.maxBlocks(), BYTES_AN_ANSWER, BEYOND, MAX_BYTES);
    }

    /** Damage in an old block is no reason to stop: the peer can ask others. */
    private <T> T orDamaged(Supplier<T> read, OptionalLong height, T nothing) {
        try {
            return read.get();
        } catch (StorageException e) {
            e.requireCorrupt();
            LOG.warn("the data that a peer requested cannot be read", e);
            damaged.accept(height);
            return nothing;
        }
    }

    /** A block has become the last final one; on the thread that made it so, before anything else does. */
    public void finalized(BlockHeader head) {
        snapshots.finalized(head);
    }

    /**
     * Newly final blocks for gossip; the certificate is the last one's. Empty when they are many, since they were
     * downloaded then, or exceed a message: peers that lack them request them.
     */
    public static Optional<byte[]> gossipOf(List<BlockState> blocks, Bytes certificate) {
        long bytes = blocks.stream().mapToLong(block -> block.body().size()).sum();
        if (blocks.size() > BLOCKS_OF_NEWS || (blocks.size() > 1 && bytes > Topic.BLOCKS.maxBytes() - FRAME)) {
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
