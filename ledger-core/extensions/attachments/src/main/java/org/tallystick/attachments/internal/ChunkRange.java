package org.tallystick.attachments.internal;

import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.util.Optional;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** Streams a range of an attachment's plaintext. An expected hash is verified before the last bytes are returned. */
final class ChunkRange extends InputStream {

    private final ChunkSource source;
    private final int end;
    private final Optional<Hash> expected;
    private final MessageDigest digest = Sha256.digest();
    private int position;

    ChunkRange(ChunkSource source, int from, int size, Optional<Hash> expected) throws IOException {
        boolean isWronglyEmpty = size == 0 && expected.isPresent() && !isDigest(expected.get());
        if (from < 0 || isWronglyEmpty) {
            throw AttachmentContent.mismatch();
        }
        this.source = source;
        this.position = from;
        this.end = from + size;
        this.expected = expected;
    }

    /** Reads a short range without verification. */
    static Bytes read(ChunkSource source, int from, int size) throws IOException {
        return Bytes.wrap(new ChunkRange(source, from, size, Optional.empty()).readNBytes(size));
    }

    @Override
    public int read() throws IOException {
        byte[] single = new byte[1];
        return read(single, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(single[0]);
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        } else if (position == end) {
            return -1;
        }
        byte[] chunk = source.read(position / Chunk.SIZE).bytes();
        int inChunk = position % Chunk.SIZE;
        int count = Math.min(Math.min(length, end - position), chunk.length - inChunk);
        if (count <= 0) {
            throw AttachmentContent.mismatch();
        }
        digest.update(chunk, inChunk, count);
        boolean isLast = position + count == end;
        if (isLast && expected.isPresent() && !isDigest(expected.get())) {
            throw AttachmentContent.mismatch();
        }
        System.arraycopy(chunk, inChunk, into, offset, count);
        position += count;
        return count;
    }

    /** Whether the bytes read so far match the hash. Finalises the digest. */
    private boolean isDigest(Hash hash) {
        return Hash.of(digest.digest()).equals(hash);
    }
}
