package org.tallystick.internal.attachment;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.tallystick.api.LedgerAttachments;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.Deposit;
import org.tallystick.contract.PersonalCodec;
import org.tallystick.contract.PersonalCodec.Part;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.crypto.AesGcm;
import org.tallystick.internal.crypto.MerkleProofs;
import org.tallystick.internal.crypto.MerkleTree;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.proof.Disclosure;
import org.tallystick.schema.RecordType;

/**
 * The plain bytes of an attachment: its fields one after another, their manifest, and the manifest's length. They are stored and
 * sent in chunks, and checked against the commitment wherever they come from.
 *
 * @param terms the hash of the deposit's terms
 * @param lines one for each field
 */
public record AttachmentContent(Hash terms, List<ManifestLine> lines) {
    static final int CHUNK = 64 << 10;

    private static final int MAX_MANIFEST = 16 << 10;

    /** Chunks by their index; -1 is the last. */
    public interface ChunkSource {
        Chunk read(int index) throws IOException;
    }

    /** Some bytes, and the size of all. */
    @SuppressWarnings("ArrayRecordComponent") // compared nowhere
    public record Chunk(int total, byte[] bytes) {}

    /** A field without its bytes. */
    public record ManifestLine(Hash salt, String name, boolean isBlob, int size, Hash content) {}

    private List<Hash> leaves() {
        return lines.stream()
                .map(one -> Disclosure.leaf(one.salt(), one.name(), one.isBlob(), one.size(), one.content()))
                .toList();
    }

    Hash root() {
        return MerkleTree.root(leaves());
    }

    public Hash commitment() {
        return Deposit.commitment(terms, root());
    }

    /** Writes new fields, each with a new salt. */
    public static AttachmentContent write(Hash terms, List<Part> parts, OutputStream out) throws IOException {
        List<ManifestLine> lines = new ArrayList<>();
        int left = LedgerAttachments.MAX_BYTES;
        for (Part part : parts) {
            MessageDigest digest = Sha256.digest();
            int max = part.isBlob() ? left : Math.min(left, PersonalCodec.MAX_JSON);
            int size = 0;
            byte[] buffer = new byte[part.isBlob() ? CHUNK : 512];
            try (InputStream in = part.content().open()) {
                for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                    size += count;
                    if (size > max) {
                        throw new IllegalArgumentException(part.name()
                                + " is too large: an attachment has 32 MiB, and a field that is no Blob 64 KiB");
                    }
                    digest.update(buffer, 0, count);
                    out.write(buffer, 0, count);
                }
            }
            left -= size;
            lines.add(new ManifestLine(
                    Hash.of(AesGcm.random(Hash.SIZE)), part.name(), part.isBlob(), size, Hash.of(digest.digest())));
        }
        return new AttachmentContent(terms, lines).end(out);
    }

    /** Writes the bytes of a source, unless they differ from this manifest. */
    AttachmentContent copy(ChunkSource source, OutputStream out) throws IOException {
        for (Part part : parts(source)) {
            try (InputStream in = part.content().open()) {
                in.transferTo(out);
            }
        }
        return end(out);
    }

    private AttachmentContent end(OutputStream out) throws IOException {
        CanonicalWriter manifest = new CanonicalWriter(512).hash(terms).u8(lines.size());
        lines.forEach(one -> manifest.hash(one.salt())
                .string("a field's name", one.name(), 64)
                .u8(one.isBlob() ? 1 : 0)
                .u32(one.size())
                .hash(one.content()));
        if (lines.size() > RecordType.MAX_FIELDS) {
            throw new IllegalArgumentException("an attachment has at most 64 fields");
        }
        out.write(manifest.u32(manifest.size()).toArray());
        return this;
    }

    /** Reads the manifest, which must be that of the commitment. */
    public static AttachmentContent open(ChunkSource source, Hash commitment) throws IOException {
        int total = source.read(-1).total();
        try {
            int length = new CanonicalReader(new Section(source, total - 4, 4, null).readNBytes(4))
                    .u32("manifest", MAX_MANIFEST);
            AttachmentContent found = CanonicalReader.whole(
                    Bytes.wrap(new Section(source, total - 4 - length, length, null).readNBytes(length)),
                    "manifest",
                    in -> new AttachmentContent(
                            in.hash("terms"),
                            in.list(
                                    in.u8("fields"),
                                    one -> new ManifestLine(
                                            one.hash("salt"),
                                            one.string("name", 64),
                                            one.u8("kind") == 1,
                                            one.u32("size", LedgerAttachments.MAX_BYTES),
                                            one.hash("content")))));
            if (found.commitment().equals(commitment)
                    && found.lines().stream().map(ManifestLine::name).distinct().count()
                            == found.lines().size()
                    && found.lines().size() <= RecordType.MAX_FIELDS
                    && found.lines().stream().mapToLong(ManifestLine::size).sum() <= LedgerAttachments.MAX_BYTES
                    && found.lines().stream().allMatch(one -> one.isBlob() || one.size() <= PersonalCodec.MAX_JSON)) {
                return found;
            }
            throw wrong();
        } catch (MalformedException e) {
            throw wrong();
        }
    }

    private static IOException wrong() {
        return new IOException("the bytes do not match the commitment");
    }

    /** The fields, read from a source when they are opened. */
    public List<Part> parts(ChunkSource source) {
        List<Part> parts = new ArrayList<>();
        int offset = 0;
        for (ManifestLine line : lines) {
            int from = offset;
            parts.add(
                    new Part(line.name(), line.isBlob(), () -> new Section(source, from, line.size(), line.content())));
            offset += line.size();
        }
        return parts;
    }

    Disclosure disclose(List<Part> parts, String field) {
        int index = IntStream.range(0, lines.size())
                .filter(i -> lines.get(i).name().equals(field) && !lines.get(i).isBlob())
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "the attachment has no field " + field + " that can be shown alone"));
        return new Disclosure(
                field,
                Bytes.wrap(parts.get(index).bytes()).toUtf8(),
                lines.get(index).salt(),
                index,
                lines.size(),
                MerkleProofs.inclusion(leaves(), index),
                root(),
                terms);
    }

    /** Keeps the chunk that was read last: a small attachment has no other. */
    static ChunkSource cached(ChunkSource source) {
        Map<Integer, Chunk> last = new ConcurrentHashMap<>();
        return index -> {
            Chunk chunk = last.get(index);
            if (chunk == null) {
                chunk = source.read(index);
                last.clear();
                last.put(index < 0 ? (chunk.total() - 1) / CHUNK : index, chunk);
            }
            return chunk;
        };
    }

    /** Without the salts. */
    @Override
    public String toString() {
        return commitment().toHex();
    }

    /** Some of the bytes; with a hash they are checked before the last of them are given out. */
    private static final class Section extends InputStream {
        private final ChunkSource source;
        private final int end;
        private final Hash expected;
        private final MessageDigest digest = Sha256.digest();
        private int at;

        Section(ChunkSource source, int from, int size, Hash expected) throws IOException {
            if (from < 0) {
                throw wrong();
            }
            this.source = source;
            this.at = from;
            this.end = from + size;
            this.expected = expected;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            if (length == 0 || at == end) {
                return length == 0 ? 0 : -1;
            }
            byte[] chunk = source.read(at / CHUNK).bytes();
            int count = Math.min(Math.min(length, end - at), chunk.length - at % CHUNK);
            if (count <= 0) {
                throw wrong();
            }
            digest.update(chunk, at % CHUNK, count);
            if (at + count == end
                    && expected != null
                    && !Hash.of(digest.digest()).equals(expected)) {
                throw wrong();
            }
            System.arraycopy(chunk, at % CHUNK, into, offset, count);
            at += count;
            return count;
        }
    }
}
