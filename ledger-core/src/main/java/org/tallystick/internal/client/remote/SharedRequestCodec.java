package org.tallystick.internal.client.remote;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.Bytes;

/**
 * The framing of a shared request, which carries the bodies of several requests as its parts, and of its response. Each part
 * gets its own status and body, in the order of completion. {@code formats.md} specifies both.
 */
public final class SharedRequestCodec {
    /** The maximum number of parts. */
    public static final int MAX_PARTS = 64;

    /** The maximum total size of the parts. Sharing saves little for larger bodies. */
    public static final int MAX_CONTENT_BYTES = 16_000;

    private static final int FRAME_HEADER_BYTES = 7;

    private SharedRequestCodec() {}

    /**
     * The response to one part.
     *
     * @param index the position of the part in the request
     * @param status an HTTP status code
     */
    public record PartResponse(int index, int status, Bytes body) {}

    public static Bytes encodeRequest(List<Bytes> parts) {
        return WireCodec.encode(out -> writeParts(parts, out));
    }

    static void writeParts(List<Bytes> parts, CanonicalWriter out) {
        out.u8(parts.size());
        parts.forEach(out::bytes16);
    }

    public static List<Bytes> decodeRequest(Bytes body) throws MalformedException {
        return CanonicalReader.whole(body, "shared request", SharedRequestCodec::readParts);
    }

    static List<Bytes> readParts(CanonicalReader in) throws MalformedException {
        int count = in.u8("number of parts");
        if (count < 1 || count > MAX_PARTS) {
            throw new MalformedException("a shared request must have 1 to " + MAX_PARTS + " parts, not " + count);
        }
        List<Bytes> parts = in.list(count, part -> part.bytes16("part", MAX_CONTENT_BYTES));
        if (parts.stream().mapToInt(Bytes::size).sum() > MAX_CONTENT_BYTES) {
            throw new MalformedException("the parts must have at most " + MAX_CONTENT_BYTES + " bytes in total");
        }
        return parts;
    }

    public static void write(PartResponse response, CanonicalWriter out) {
        out.u8(response.index()).u16(response.status()).bytes32(response.body());
    }

    /** Decodes a response while it arrives. Not thread-safe, and unusable after an exception. */
    public static final class ResponseReader {
        private final int maxBodyBytes;
        private final BitSet awaited = new BitSet();
        private final ByteBuffer header = ByteBuffer.allocate(FRAME_HEADER_BYTES);
        private final ByteArrayOutputStream body = new ByteArrayOutputStream();
        private int index;
        private int status;
        private int bodyBytes;

        /** @param maxBodyBytes the size limit of the response to one part */
        public ResponseReader(int parts, int maxBodyBytes) {
            this.maxBodyBytes = maxBodyBytes;
            awaited.set(0, parts);
        }

        /** Consumes the next bytes, and passes on each response that they complete. */
        public void read(ByteBuffer bytes, Consumer<PartResponse> responses) throws MalformedException {
            while (bytes.hasRemaining()) {
                if (header.hasRemaining()) {
                    header.put(bytes.get());
                    if (header.hasRemaining()) {
                        continue;
                    }
                    readHeader();
                }
                byte[] piece = new byte[Math.min(bytes.remaining(), bodyBytes - body.size())];
                bytes.get(piece);
                body.writeBytes(piece);
                if (body.size() == bodyBytes) {
                    responses.accept(new PartResponse(index, status, Bytes.wrap(body.toByteArray())));
                    body.reset();
                    header.clear();
                }
            }
        }

        private void readHeader() throws MalformedException {
            CanonicalReader in = new CanonicalReader(header.array());
            index = in.u8("index of the part");
            status = in.u16("status");
            bodyBytes = in.u32("size of the response", maxBodyBytes);
            if (!awaited.get(index)) {
                throw new MalformedException("no response is awaited for part " + index);
            }
            awaited.clear(index);
        }
    }
}
