package org.tallystick.internal.node.engine;

import java.util.ArrayList;
import java.util.List;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.node.engine.CompactSender.Kind;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.Parameters;
import org.tallystick.spi.transport.MessageKind;

/** Wire format of consensus messages between nodes. The first byte is a {@link Kind}. */
final class CompactWire {
    private static final int BY_HASH = 0;
    private static final int INLINE = 1;
    private static final int MAX_SIZE = MessageKind.CONSENSUS.maxBytes();

    /** Without this limit, a message of empty transactions would expand tenfold when decoded. */
    private static final int MAX_TRANSACTIONS = Parameters.MAX_BLOCK_TRANSACTIONS;

    /** A transaction of a block, either inline or as its leaf hash. */
    record Part(Hash leaf, Bytes bytes) {
        boolean isReference() {
            return bytes == null;
        }
    }

    /**
     * A compact engine message.
     *
     * @param number the sender's id for the block
     * @param offset the offset of the body in the message
     * @param parts the transactions of the body, in order
     * @param rest the message without the body
     */
    record Compact(long number, int offset, List<Part> parts, Bytes rest) {}

    /** Requests transactions by their indices in the block, ascending. */
    record Want(long number, List<Integer> indices) {}

    /** Some of the requested transactions. */
    record Fill(long number, List<Bytes> transactions) {}

    private CompactWire() {}

    static byte[] encode(Compact compact) {
        return encode(compact, Kind.COMPACT);
    }

    static byte[] encode(Compact compact, Kind kind) {
        int size = 64 + compact.rest().size();
        for (Part part : compact.parts()) {
            size += part.isReference() ? 1 + Hash.SIZE : 5 + part.bytes().size();
        }
        CanonicalWriter out = new CanonicalWriter(size)
                .u8(kind.ordinal())
                .u64(compact.number())
                .u32(compact.offset())
                .u32(compact.parts().size());
        for (Part part : compact.parts()) {
            if (part.isReference()) {
                out.u8(BY_HASH).hash(part.leaf());
            } else {
                out.u8(INLINE).bytes32(part.bytes());
            }
        }
        return out.bytes32(compact.rest()).toArray();
    }

    static Compact decodeCompact(byte[] payload) throws MalformedException {
        CanonicalReader in = open(payload);
        long number = in.u64("number of the message");
        int offset = in.u32("body offset", MAX_SIZE);
        int count = in.u32("number of transactions", Math.min(MAX_TRANSACTIONS, payload.length / 5));
        List<Part> parts = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            int kind = in.u8("kind of part");
            if (kind == BY_HASH) {
                parts.add(new Part(in.hash("leaf hash"), null));
            } else if (kind == INLINE) {
                parts.add(new Part(null, in.bytes32("transaction", MAX_SIZE)));
            } else {
                throw new MalformedException("kind of part is 0 or 1, not " + kind);
            }
        }
        Bytes rest = in.bytes32("rest of the message", MAX_SIZE);
        in.end("compact message");
        if (offset > rest.size()) {
            throw new MalformedException("the body begins at " + offset + " of " + rest.size() + " bytes");
        }
        return new Compact(number, offset, parts, rest);
    }

    static byte[] encode(Want want) {
        CanonicalWriter out = new CanonicalWriter(16 + 4 * want.indices().size())
                .u8(Kind.WANT.ordinal())
                .u64(want.number())
                .u32(want.indices().size());
        want.indices().forEach(out::u32);
        return out.toArray();
    }

    static Want decodeWant(byte[] payload) throws MalformedException {
        CanonicalReader in = open(payload);
        long number = in.u64("number of the message");
        int count = in.u32("number of transactions", Math.min(MAX_TRANSACTIONS, payload.length / 4));
        List<Integer> indices = new ArrayList<>(count);
        int minIndex = 0;
        for (int i = 0; i < count; i++) {
            int index = in.u32("index", MAX_SIZE);
            if (index < minIndex) {
                throw new MalformedException("indices must be ascending, but " + index + " follows " + (minIndex - 1));
            }
            minIndex = index + 1;
            indices.add(index);
        }
        in.end("request for transactions");
        return new Want(number, indices);
    }

    static byte[] encode(Fill fill) {
        int size = 16;
        for (Bytes transaction : fill.transactions()) {
            size += 4 + transaction.size();
        }
        CanonicalWriter out = new CanonicalWriter(size)
                .u8(Kind.FILL.ordinal())
                .u64(fill.number())
                .u32(fill.transactions().size());
        fill.transactions().forEach(out::bytes32);
        return out.toArray();
    }

    static Fill decodeFill(byte[] payload) throws MalformedException {
        CanonicalReader in = open(payload);
        long number = in.u64("number of the message");
        int count = in.u32("number of transactions", Math.min(MAX_TRANSACTIONS, payload.length / 4));
        List<Bytes> transactions = in.list(count, reader -> reader.bytes32("transaction", MAX_SIZE));
        in.end("transactions");
        return new Fill(number, transactions);
    }

    private static CanonicalReader open(byte[] payload) throws MalformedException {
        CanonicalReader in = CanonicalReader.sharing(Bytes.wrap(payload));
        in.u8("kind of message");
        return in;
    }
}
