package org.tallystick.benchmarks.cluster.control;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tallystick.api.Rejection;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.Query;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;

/** Codec for control frame payloads. Both ends run the same build, so the format is not versioned. */
public final class ControlCodec {
    /** The maximum number of lanes or blocks per request, so that request and response each fit a frame. */
    public static final int MAX_LIST = 10_000;

    private static final int MAX_TEXT = 4096;

    private ControlCodec() {}

    /** A lane of an account. */
    public record Lane(AccountId account, int lane) {}

    /** A query in the target contract's encoding. */
    record QueryRequest(ContractId contract, Bytes query) {}

    /** A request for a range of blocks. */
    public record Range(long from, int count) {}

    public static byte[] encode(ControlResponse response) {
        CanonicalWriter out = new CanonicalWriter(64);
        if (response instanceof ControlResponse.Final done) {
            out.u8(0).u8(done.succeeded() ? 1 : 0).u64(done.height()).text(truncate(done.detail()));
        } else if (response instanceof ControlResponse.Rejected rejection) {
            out.u8(1).text(rejection.reason().name()).text(truncate(rejection.message()));
        } else if (response instanceof ControlResponse.Indeterminate unclear) {
            out.u8(2).text(truncate(unclear.reason()));
        } else if (response instanceof ControlResponse.Pending) {
            out.u8(3);
        } else if (response instanceof ControlResponse.Dropped dropped) {
            out.u8(4).text(truncate(dropped.reason()));
        } else if (response instanceof ControlResponse.Unknown unknown) {
            out.u8(5).u64(unknown.headTimestamp());
        } else if (response instanceof ControlResponse.Value value) {
            out.u8(6).u64(value.height()).bytes32(value.encoded());
        }
        return out.toArray();
    }

    public static ControlResponse response(byte[] payload) throws MalformedException {
        CanonicalReader in = new CanonicalReader(payload);
        int tag = in.u8("response kind");
        return switch (tag) {
            case 0 -> new ControlResponse.Final(in.u8("success") == 1, in.u64("height"), in.text("detail", MAX_TEXT));
            case 1 ->
                new ControlResponse.Rejected(
                        Rejection.Reason.valueOf(in.text("reason", MAX_TEXT)), in.text("message", MAX_TEXT));
            case 2 -> new ControlResponse.Indeterminate(in.text("reason", MAX_TEXT));
            case 3 -> new ControlResponse.Pending();
            case 4 -> new ControlResponse.Dropped(in.text("reason", MAX_TEXT));
            case 5 -> new ControlResponse.Unknown(in.u64("timestamp"));
            case 6 -> new ControlResponse.Value(in.u64("height"), in.bytes32("value", payload.length));
            default -> throw new MalformedException("unknown response tag " + tag);
        };
    }

    public static byte[] encode(NodeReport report) {
        return new CanonicalWriter(256)
                .u8(report.running() ? 1 : 0)
                .u8(report.failed() ? 1 : 0)
                .text(truncate(report.health()))
                .u64(report.height())
                .hash(report.hash())
                .hash(report.stateRoot())
                .u64(report.timestamp())
                .u32(report.peers())
                .toArray();
    }

    public static NodeReport report(byte[] payload) throws MalformedException {
        CanonicalReader in = new CanonicalReader(payload);
        return new NodeReport(
                in.u8("running") == 1,
                in.u8("failed") == 1,
                in.text("health", MAX_TEXT),
                in.u64("height"),
                in.hash("hash"),
                in.hash("state root"),
                in.u64("timestamp"),
                in.u32("peers", Integer.MAX_VALUE));
    }

    public static byte[] encode(Range range) {
        return new CanonicalWriter(16).u64(range.from()).u32(range.count()).toArray();
    }

    static Range range(byte[] payload) throws MalformedException {
        CanonicalReader in = new CanonicalReader(payload);
        return new Range(in.u64("height"), in.u32("count", MAX_LIST));
    }

    static void write(BlockSummary block, CanonicalWriter out) {
        out.u64(block.height()).hash(block.hash()).hash(block.parent()).hash(block.stateRoot());
        out.u32(block.entries().size());
        for (BlockSummary.Entry entry : block.entries()) {
            out.hash(entry.id())
                    .u8(entry.succeeded() ? 1 : 0)
                    .u8(entry.content().isPresent() ? 1 : 0);
            entry.content()
                    .ifPresent(content -> out.hash(content.sender().hash()).bytes32(content.call()));
        }
    }

    public static List<BlockSummary> blocks(byte[] payload) throws MalformedException {
        CanonicalReader in = new CanonicalReader(payload);
        List<BlockSummary> blocks = new ArrayList<>();
        while (in.remaining() > 0) {
            long height = in.u64("height");
            Hash hash = in.hash("hash");
            Hash parent = in.hash("parent");
            Hash stateRoot = in.hash("state root");
            int count = in.u32("transactions", payload.length);
            List<BlockSummary.Entry> entries = new ArrayList<>(count);
            for (int i = 0; i < count; i++) {
                entries.add(entry(in));
            }
            blocks.add(new BlockSummary(height, hash, parent, stateRoot, entries));
        }
        return blocks;
    }

    private static BlockSummary.Entry entry(CanonicalReader in) throws MalformedException {
        Hash id = in.hash("transaction");
        boolean succeeded = in.u8("success") == 1;
        if (in.u8("has content") == 0) {
            return new BlockSummary.Entry(id, succeeded, Optional.empty());
        }
        AccountId sender = new AccountId(in.hash("sender"));
        Bytes call = in.bytes32("call", ControlFrame.MAX_PAYLOAD);
        return new BlockSummary.Entry(id, succeeded, Optional.of(new BlockSummary.Content(sender, call)));
    }

    /** Encodes a {@link ControlKind#QUERY} request. */
    public static byte[] encode(ContractCodec codec, Query<?> query) {
        return new CanonicalWriter(128)
                .text(codec.id().name())
                .bytes32(codec.encode(query))
                .toArray();
    }

    static QueryRequest queryRequest(byte[] payload) throws MalformedException {
        CanonicalReader in = new CanonicalReader(payload);
        return new QueryRequest(new ContractId(in.text("contract", MAX_TEXT)), in.bytes32("query", payload.length));
    }

    public static byte[] encodeLanes(List<Lane> lanes) {
        CanonicalWriter out = new CanonicalWriter(8 + lanes.size() * (Hash.SIZE + 2)).u32(lanes.size());
        lanes.forEach(lane -> out.hash(lane.account().hash()).u16(lane.lane()));
        return out.toArray();
    }

    static List<Lane> lanes(byte[] payload) throws MalformedException {
        CanonicalReader in = new CanonicalReader(payload);
        int count = in.u32("lanes", MAX_LIST);
        List<Lane> lanes = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            lanes.add(new Lane(new AccountId(in.hash("account")), in.u16("lane")));
        }
        return lanes;
    }

    static byte[] encodeNumbers(List<Long> numbers) {
        CanonicalWriter out = new CanonicalWriter(8 + numbers.size() * 8).u32(numbers.size());
        numbers.forEach(out::u64);
        return out.toArray();
    }

    public static List<Long> numbers(byte[] payload) throws MalformedException {
        CanonicalReader in = new CanonicalReader(payload);
        int count = in.u32("numbers", MAX_LIST);
        List<Long> numbers = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            numbers.add(in.u64("number"));
        }
        return numbers;
    }

    static byte[] encodeText(String text) {
        return Bytes.utf8(truncate(text)).toArray();
    }

    static String text(byte[] payload) {
        return Bytes.copyOf(payload).toUtf8();
    }

    private static String truncate(String text) {
        return text.length() <= 1000 ? text : text.substring(0, 1000) + "…";
    }
}
