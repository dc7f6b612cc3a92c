package org.tallystick.attachments.internal;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import org.tallystick.internal.common.crypto.AesGcm;

/** Output stream that encrypts in chunks, with the chunk number as associated data. Not thread-safe. */
final class SealingStream extends OutputStream {

    /** Admits a chunk of the given encrypted size for writing, or throws. */
    interface AdmissionCheck {
        void admit(int sealedSize) throws IOException;
    }

    private final ByteArrayOutputStream plain = new ByteArrayOutputStream();
    private final AesGcm cipher;
    private final OutputStream out;
    private final AdmissionCheck admission;
    private long chunks;
    private long sealedBytes;

    SealingStream(AesGcm cipher, OutputStream out, AdmissionCheck admission) {
        this.cipher = cipher;
        this.out = out;
        this.admission = admission;
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        int written = 0;
        while (written < length) {
            if (plain.size() == Chunk.SIZE) {
                sealChunk();
            }
            int count = Math.min(length - written, Chunk.SIZE - plain.size());
            plain.write(bytes, offset + written, count);
            written += count;
        }
    }

    /** Writes the last chunk, and returns the size of the whole file. */
    long finish() throws IOException {
        sealChunk();
        return sealedBytes;
    }

    private void sealChunk() throws IOException {
        int size = plain.size() + AesGcm.OVERHEAD;
        admission.admit(size);
        out.write(cipher.seal(chunks, plain.toByteArray()));
        chunks++;
        sealedBytes += size;
        plain.reset();
    }
}
