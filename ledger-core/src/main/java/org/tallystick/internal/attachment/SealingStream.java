package org.tallystick.internal.attachment;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import org.tallystick.internal.crypto.AesGcm;

/** Encrypts what is written to it in chunks, each with its number as associated data. For one thread. */
final class SealingStream extends OutputStream {

    /** Lets a chunk with a number of encrypted bytes be written, or throws. */
    interface Gate {
        void admit(int sealedSize) throws IOException;
    }

    private final ByteArrayOutputStream plain = new ByteArrayOutputStream();
    private final AesGcm cipher;
    private final OutputStream out;
    private final Gate gate;
    private long chunks;
    private long sealedBytes;

    SealingStream(AesGcm cipher, OutputStream out, Gate gate) {
        this.cipher = cipher;
        this.out = out;
        this.gate = gate;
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
        gate.admit(size);
        out.write(cipher.seal(chunks, plain.toByteArray()));
        chunks++;
        sealedBytes += size;
        plain.reset();
    }
}
