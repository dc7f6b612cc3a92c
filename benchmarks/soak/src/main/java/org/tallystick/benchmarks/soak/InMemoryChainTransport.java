package org.tallystick.benchmarks.soak;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnsafeByteOperations;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.chain.ChainReader;
import org.tallystick.internal.chain.FinalChain;
import org.tallystick.internal.chain.StoredBlock;
import org.tallystick.internal.codec.BlockCodec;
import org.tallystick.internal.codec.EncodedTransaction;
import org.tallystick.internal.sync.wire.Blocks;
import org.tallystick.internal.sync.wire.BlocksRequest;
import org.tallystick.internal.sync.wire.FinalBlockData;
import org.tallystick.internal.sync.wire.Status;
import org.tallystick.internal.sync.wire.SyncRequest;
import org.tallystick.internal.sync.wire.SyncResponse;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.Storage;
import org.tallystick.spi.transport.MessageKind;
import org.tallystick.spi.transport.Network;
import org.tallystick.spi.transport.NetworkContext;
import org.tallystick.spi.transport.NetworkListener;
import org.tallystick.spi.transport.Transport;
import org.tallystick.testkit.node.SilentNetwork;

/**
 * A fake transport with one peer that serves a pre-encoded chain from memory. It lets block import be measured without the
 * peer's disk reads, encoding and encryption.
 */
final class InMemoryChainTransport implements Transport {
    private static final long MAX_RESPONSE_BYTES = 4L << 20; // the same as a real node

    private final NodeId peer;
    private final List<StoredBlock> blocks = new ArrayList<>(); // indexed by height; no block at 0
    private final List<FinalBlockData> encoded = new ArrayList<>();

    /** Loads blocks and certificates from a storage that no node has open. */
    InMemoryChainTransport(Storage storage, Genesis genesis, NodeId peer) {
        this.peer = peer;
        try (LedgerStore store = storage.open(GenesisCodec.chainId(genesis), FinalChain.SCHEMA_VERSION)) {
            ChainReader reader = new ChainReader(store);
            for (long height = 0; ; height++) {
                Optional<StoredBlock> block = reader.stored(height);
                if (block.isEmpty()) {
                    return;
                }
                blocks.add(block.get());
                encoded.add(FinalBlockData.newBuilder()
                        .setHeader(wrap(block.get().header()))
                        .setBody(wrap(block.get().body()))
                        .setCertificate(wrap(block.get().certificate()))
                        .build());
            }
        }
    }

    private static ByteString wrap(Bytes bytes) {
        return UnsafeByteOperations.unsafeWrap(bytes.toBuffer());
    }

    /** The height of the last block. */
    long last() {
        return blocks.size() - 1L;
    }

    /** Returns the transactions of an inclusive block range. */
    List<EncodedTransaction> transactions(long from, long to) {
        List<EncodedTransaction> all = new ArrayList<>();
        for (long height = from; height <= to; height++) {
            Bytes body = blocks.get((int) height).body();
            try {
                all.addAll(BlockCodec.decodeBody(body, Integer.MAX_VALUE, body.size()));
            } catch (MalformedException e) {
                throw new IllegalStateException("block " + height + " cannot be read", e);
            }
        }
        return all;
    }

    @Override
    public Network open(NetworkContext context, NetworkListener listener) {
        return new Peer(listener);
    }

    private final class Peer extends SilentNetwork {
        private final NetworkListener listener;
        private final ExecutorService thread = Executors.newSingleThreadExecutor(task -> new Thread(task, "peer"));

        Peer(NetworkListener listener) {
            this.listener = listener;
            byte[] status = Status.newBuilder()
                    .setHeight(last())
                    .setHead(ByteString.copyFrom(Hash.ZERO.toArray()))
                    .build()
                    .toByteArray();
            thread.execute(() -> {
                listener.onConnected(peer);
                listener.onMessage(peer, MessageKind.STATUS, status);
            });
        }

        @Override
        public boolean send(NodeId to, MessageKind kind, byte[] payload) {
            if (kind == MessageKind.SYNC_REQUEST) {
                thread.execute(() -> listener.onMessage(peer, MessageKind.SYNC_RESPONSE, respond(payload)));
            }
            return true;
        }

        private byte[] respond(byte[] payload) {
            BlocksRequest request;
            try {
                request = SyncRequest.parseFrom(payload).getBlocks();
            } catch (InvalidProtocolBufferException e) {
                throw new IllegalArgumentException("not a request", e);
            }
            Blocks.Builder response = Blocks.newBuilder().setId(request.getId());
            long bytes = 0;
            for (long height = request.getFrom(); height <= last(); height++) {
                StoredBlock block = blocks.get((int) height);
                response.addBlocks(encoded.get((int) height));
                bytes += block.size();
                boolean enough = bytes >= MAX_RESPONSE_BYTES || response.getBlocksCount() >= request.getMaxBlocks();
                if (enough && block.certificate().size() > 0) {
                    break;
                }
            }
            return SyncResponse.newBuilder().setBlocks(response).build().toByteArray();
        }

        @Override
        public void penalize(NodeId culprit, String reason) {
            throw new IllegalStateException("the chain was rejected: " + reason);
        }

        @Override
        public void close() {
            thread.shutdown();
        }
    }
}
