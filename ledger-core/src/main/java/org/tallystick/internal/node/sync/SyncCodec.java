package org.tallystick.internal.node.sync;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.UnsafeByteOperations;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.tallystick.api.ProofRequest;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.execution.trie.TriePrefix;
import org.tallystick.internal.node.chain.StoredBlock;
import org.tallystick.internal.node.sync.wire.Blocks;
import org.tallystick.internal.node.sync.wire.BlocksRequest;
import org.tallystick.internal.node.sync.wire.FinalBlockData;
import org.tallystick.internal.node.sync.wire.HistoryRequest;
import org.tallystick.internal.node.sync.wire.SnapshotOffer;
import org.tallystick.internal.node.sync.wire.SnapshotRequest;
import org.tallystick.internal.node.sync.wire.StatePart;
import org.tallystick.internal.node.sync.wire.StateRequest;
import org.tallystick.internal.node.sync.wire.Status;
import org.tallystick.internal.node.sync.wire.SyncRequest;
import org.tallystick.internal.node.sync.wire.SyncResponse;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.ValidatorSet;

/** Codec for sync messages, which wrap canonical encodings in protobuf. */
final class SyncCodec {
    /** The maximum number of blocks per response. */
    static final int MAX_BLOCKS = 1_024;

    record StatusMessage(long height, Hash head, BitSet takingPart, boolean isIdle) {}

    /** A request from a peer. */
    sealed interface Request {}

    /** A response to a request. */
    sealed interface Response {
        long id();
    }

    record RequestMessage(long id, long from, int maxBlocks, boolean receipts) implements Request {}

    record SnapshotMessage(long id, long sinceEpoch, long ownBlocks, int maxEpochs, long checkpointHeight)
            implements Request {}

    record StateMessage(long id, Hash root, TriePrefix place) implements Request {}

    record HistoryMessage(long id, long end) implements Request {}

    record BlocksMessage(long id, List<StoredBlock> blocks) implements Response {}

    /** An empty proof means that no snapshot is available yet. */
    record OfferMessage(long id, Bytes proof, Bytes history, List<Bytes> headers) implements Response {
        /** Whether this is only an epoch proof, which leads towards a snapshot. */
        boolean isEpochProof() {
            return history.size() == 0;
        }

        static OfferMessage none(long id) {
            return new OfferMessage(id, Bytes.EMPTY, Bytes.EMPTY, List.of());
        }
    }

    record PartMessage(long id, List<byte[]> records, Bytes outline, boolean gone) implements Response {
        static PartMessage gone(long id) {
            return new PartMessage(id, List.of(), Bytes.EMPTY, true);
        }
    }

    private SyncCodec() {}

    /** Rejects non-canonical encodings, which protobuf accepts: padded numbers, repeated fields and fields out of order. */
    private static <T extends MessageLite> T canonical(T message, byte[] payload) throws MalformedException {
        if (!Arrays.equals(message.toByteArray(), payload)) {
            throw new MalformedException(
                    "a message that is not in its shortest form, with each field once and in order");
        }
        return message;
    }

    static byte[] status(long height, Hash head, BitSet takingPart) {
        return status(height, head, takingPart, /* isIdle= */ false);
    }

    static byte[] status(long height, Hash head, BitSet takingPart, boolean isIdle) {
        return Status.newBuilder()
                .setIdle(isIdle)
                .setHeight(height)
                .setHead(ByteString.copyFrom(head.toArray()))
                .setTakingPart(ByteString.copyFrom(takingPart.toByteArray()))
                .build()
                .toByteArray();
    }

    static StatusMessage readStatus(byte[] payload) throws MalformedException {
        FieldLimit.require(payload, Status.getDescriptor());
        try {
            Status status = canonical(Status.parseFrom(payload), payload);
            if (status.getHeight() < 0
                    || status.getHead().size() != Hash.SIZE
                    || status.getTakingPart().size() > ValidatorSet.MAX_SIZE / Byte.SIZE) {
                throw new MalformedException("a status with a height, hash or validators out of bounds");
            }
            BitSet takingPart = BitSet.valueOf(status.getTakingPart().asReadOnlyByteBuffer());
            if (takingPart.toByteArray().length != status.getTakingPart().size()) {
                throw new MalformedException("a status whose validators end with a zero byte");
            }
            return new StatusMessage(
                    status.getHeight(), Hash.of(status.getHead().toByteArray()), takingPart, status.getIdle());
        } catch (InvalidProtocolBufferException e) {
            throw new MalformedException("a status that cannot be read", e);
        }
    }

    static byte[] request(long id, long from, int maxBlocks) {
        return request(id, from, maxBlocks, false);
    }

    static byte[] request(long id, long from, int maxBlocks, boolean receipts) {
        return SyncRequest.newBuilder()
                .setBlocks(BlocksRequest.newBuilder()
                        .setId(id)
                        .setFrom(from)
                        .setMaxBlocks(maxBlocks)
                        .setReceipts(receipts))
                .build()
                .toByteArray();
    }

    static byte[] snapshotRequest(long id, long sinceEpoch, long ownBlocks, int maxEpochs, long checkpointHeight) {
        return SyncRequest.newBuilder()
                .setSnapshot(SnapshotRequest.newBuilder()
                        .setId(id)
                        .setSinceEpoch(sinceEpoch)
                        .setOwnBlocks(ownBlocks)
                        .setCheckpointHeight(checkpointHeight)
                        .setMaxEpochs(maxEpochs))
                .build()
                .toByteArray();
    }

    static byte[] stateRequest(long id, Hash root, TriePrefix place) {
        return SyncRequest.newBuilder()
                .setState(StateRequest.newBuilder()
                        .setId(id)
                        .setRoot(wrap(root.toBytes()))
                        .setPrefix(wrap(place.prefix().toBytes()))
                        .setDepth(place.depth()))
                .build()
                .toByteArray();
    }

    static byte[] historyRequest(long id, long end) {
        return SyncRequest.newBuilder()
                .setHistory(HistoryRequest.newBuilder().setId(id).setEnd(end))
                .build()
                .toByteArray();
    }

    static Request readRequest(byte[] payload) throws MalformedException {
        FieldLimit.require(payload, SyncRequest.getDescriptor());
        try {
            SyncRequest request = canonical(SyncRequest.parseFrom(payload), payload);
            return switch (request.getWhatCase()) {
                case BLOCKS -> readBlocksRequest(request.getBlocks());
                case SNAPSHOT -> {
                    if (request.getSnapshot().getSinceEpoch() < 0
                            || request.getSnapshot().getMaxEpochs() < 1) {
                        throw new MalformedException("a request for a snapshot with an epoch out of bounds");
                    }
                    yield new SnapshotMessage(
                            request.getSnapshot().getId(),
                            request.getSnapshot().getSinceEpoch(),
                            request.getSnapshot().getOwnBlocks(),
                            Math.min(
                                    ProofRequest.Subject.Epochs.MAX_STEPS,
                                    request.getSnapshot().getMaxEpochs()),
                            request.getSnapshot().getCheckpointHeight());
                }
                case STATE -> readStateRequest(request.getState());
                case HISTORY -> {
                    if (request.getHistory().getEnd() < 1) {
                        throw new MalformedException("a request for block hashes with a height out of bounds");
                    }
                    yield new HistoryMessage(
                            request.getHistory().getId(), request.getHistory().getEnd());
                }
                case WHAT_NOT_SET -> throw new MalformedException("an empty request");
            };
        } catch (InvalidProtocolBufferException e) {
            throw new MalformedException("a request that cannot be read", e);
        }
    }

    private static RequestMessage readBlocksRequest(BlocksRequest request) throws MalformedException {
        if (request.getFrom() < 0 || request.getMaxBlocks() < 1) {
            throw new MalformedException("a request for blocks with numbers out of bounds");
        }
        return new RequestMessage(
                request.getId(),
                request.getFrom(),
                Math.min(MAX_BLOCKS, request.getMaxBlocks()),
                request.getReceipts());
    }

    private static StateMessage readStateRequest(StateRequest request) throws MalformedException {
        if (request.getRoot().size() != Hash.SIZE || request.getPrefix().size() != Hash.SIZE) {
            throw new MalformedException("a request for state without root or prefix");
        }
        try {
            Hash prefix = Hash.of(request.getPrefix().toByteArray());
            return new StateMessage(
                    request.getId(),
                    Hash.of(request.getRoot().toByteArray()),
                    new TriePrefix(prefix, request.getDepth()));
        } catch (IllegalArgumentException e) {
            throw new MalformedException(e.getMessage(), e);
        }
    }

    static byte[] blocksResponse(long id, List<StoredBlock> blocks) {
        return SyncResponse.newBuilder().setBlocks(toWire(id, blocks)).build().toByteArray();
    }

    static byte[] response(OfferMessage offer) {
        SnapshotOffer.Builder out = SnapshotOffer.newBuilder()
                .setId(offer.id())
                .setProof(wrap(offer.proof()))
                .setHistory(wrap(offer.history()));
        offer.headers().forEach(header -> out.addHeaders(wrap(header)));
        return SyncResponse.newBuilder().setSnapshot(out).build().toByteArray();
    }

    static byte[] response(PartMessage part) {
        StatePart.Builder out = StatePart.newBuilder()
                .setId(part.id())
                .setOutline(wrap(part.outline()))
                .setGone(part.gone());
        part.records().forEach(record -> out.addRecords(UnsafeByteOperations.unsafeWrap(record)));
        return SyncResponse.newBuilder().setState(out).build().toByteArray();
    }

    static Response readResponse(byte[] payload) throws MalformedException {
        FieldLimit.require(payload, SyncResponse.getDescriptor());
        try {
            SyncResponse response = canonical(SyncResponse.parseFrom(payload), payload);
            return switch (response.getWhatCase()) {
                case BLOCKS -> read(response.getBlocks());
                case SNAPSHOT -> {
                    SnapshotOffer offer = response.getSnapshot();
                    yield new OfferMessage(
                            offer.getId(),
                            Bytes.wrap(offer.getProof().toByteArray()),
                            Bytes.wrap(offer.getHistory().toByteArray()),
                            offer.getHeadersList().stream()
                                    .map(header -> Bytes.wrap(header.toByteArray()))
                                    .toList());
                }
                case STATE -> {
                    StatePart part = response.getState();
                    yield new PartMessage(
                            part.getId(),
                            part.getRecordsList().stream()
                                    .map(ByteString::toByteArray)
                                    .toList(),
                            Bytes.wrap(part.getOutline().toByteArray()),
                            part.getGone());
                }
                case WHAT_NOT_SET -> throw new MalformedException("an empty response");
            };
        } catch (InvalidProtocolBufferException e) {
            throw new MalformedException("a response that cannot be read", e);
        }
    }

    static byte[] blocks(long id, List<StoredBlock> blocks) {
        return toWire(id, blocks).toByteArray();
    }

    private static Blocks toWire(long id, List<StoredBlock> blocks) {
        Blocks.Builder message = Blocks.newBuilder().setId(id);
        for (StoredBlock block : blocks) {
            message.addBlocks(FinalBlockData.newBuilder()
                    .setHeader(wrap(block.header()))
                    .setBody(wrap(block.body()))
                    .setCertificate(wrap(block.certificate()))
                    .setReceipts(wrap(block.receipts()))
                    .setNextConfig(wrap(block.nextConfig())));
        }
        return message.build();
    }

    private static ByteString wrap(Bytes bytes) {
        return UnsafeByteOperations.unsafeWrap(bytes.toBuffer());
    }

    static BlocksMessage readBlocks(byte[] payload) throws MalformedException {
        FieldLimit.require(payload, Blocks.getDescriptor());
        try {
            return read(canonical(Blocks.parseFrom(payload), payload));
        } catch (InvalidProtocolBufferException e) {
            throw new MalformedException("blocks that cannot be read", e);
        }
    }

    private static BlocksMessage read(Blocks message) throws MalformedException {
        if (message.getBlocksCount() > MAX_BLOCKS) {
            throw new MalformedException(message.getBlocksCount() + " blocks in one message, at most " + MAX_BLOCKS);
        }
        List<StoredBlock> blocks = new ArrayList<>(message.getBlocksCount());
        for (FinalBlockData block : message.getBlocksList()) {
            blocks.add(new StoredBlock(
                    Bytes.wrap(block.getHeader().toByteArray()),
                    Bytes.wrap(block.getBody().toByteArray()),
                    Bytes.wrap(block.getCertificate().toByteArray()),
                    Bytes.wrap(block.getReceipts().toByteArray()),
                    Bytes.wrap(block.getNextConfig().toByteArray())));
        }
        return new BlocksMessage(message.getId(), blocks);
    }
}
