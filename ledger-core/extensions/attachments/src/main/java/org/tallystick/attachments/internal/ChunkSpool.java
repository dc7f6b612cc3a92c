package org.tallystick.attachments.internal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.internal.common.crypto.AesGcm;
import org.tallystick.spi.storage.AttachmentStore;

/**
 * Buffers a transfer's chunks until all have arrived, because the store writes a file in one pass and no thread may block on a
 * peer.
 *
 * <p>Up to 1 MiB stays in memory. The rest spills to a temporary file, charged to the payer's quota and encrypted with an
 * ephemeral key, so a crash leaves nothing readable. Not thread-safe.
 */
final class ChunkSpool implements ChunkSource, AutoCloseable {

    static final String PREFIX = "spool-";
    static final int CHUNKS_IN_MEMORY = 16;

    private static final Logger LOG = LoggerFactory.getLogger(ChunkSpool.class);

    private final AttachmentStore store;
    private final VolumeQuotas quotas;
    private final String payer;
    private final String fileName;
    private final AesGcm cipher = new AesGcm(AesGcm.random(AesGcm.KEY_SIZE));
    private final List<Chunk> inMemory = new ArrayList<>();
    private int chunksInFile;

    /** The number must be unique among open spools. */
    ChunkSpool(AttachmentStore store, VolumeQuotas quotas, String payer, long number) {
        this.store = store;
        this.quotas = quotas;
        this.payer = payer;
        this.fileName = PREFIX + number;
    }

    /** Throws if the payer's quota cannot fit both an attachment with fields of this size and its temporary file. */
    void requireSpaceFor(int fieldBytes) throws IOException {
        int spills = Math.max(0, Chunk.countFor(fieldBytes) - 1) / CHUNKS_IN_MEMORY;
        long scratchBytes = (long) spills * CHUNKS_IN_MEMORY * SealedFile.SEALED_CHUNK;
        quotas.requireCapacity(payer, 1, VolumeQuotas.BLOCK + fieldBytes + scratchBytes);
    }

    /** Adds the next chunk. All but the last must be full. */
    void add(Chunk chunk) throws IOException {
        if (!inMemory.isEmpty() && inMemory.get(inMemory.size() - 1).bytes().length != Chunk.SIZE) {
            throw AttachmentContent.mismatch();
        }
        if (inMemory.size() == CHUNKS_IN_MEMORY) {
            spill();
        }
        inMemory.add(chunk);
    }

    private void spill() throws IOException {
        ByteBuffer sealed = ByteBuffer.allocate(inMemory.size() * SealedFile.SEALED_CHUNK);
        long position = fileSize();
        quotas.allocate(payer, 0, sealed.capacity());
        for (Chunk chunk : inMemory) {
            sealed.put(cipher.seal(chunksInFile++, chunk.bytes()));
        }
        inMemory.clear();
        store.write(fileName, position, sealed.array());
    }

    private long fileSize() {
        return (long) chunksInFile * SealedFile.SEALED_CHUNK;
    }

    /** Reads a previously added chunk by 0-based index. */
    @Override
    public Chunk read(int index) throws IOException {
        if (index >= chunksInFile) {
            return inMemory.get(index - chunksInFile);
        }
        byte[] sealed = store.read(fileName, (long) index * SealedFile.SEALED_CHUNK, SealedFile.SEALED_CHUNK);
        byte[] plain =
                cipher.open(index, sealed).orElseThrow(() -> new IOException("its local temporary file is corrupt"));
        return new Chunk(inMemory.get(0).total(), plain);
    }

    @Override
    public void close() {
        if (chunksInFile == 0) {
            return;
        }
        quotas.count(VolumeQuotas.tagOf(payer), 0, -fileSize());
        try {
            store.delete(List.of(fileName));
        } catch (IOException | RuntimeException e) {
            LOG.debug("the scratch file {} stays until the next start", fileName, e);
        }
    }
}
