package org.tallystick.attachments.internal;

import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.tallystick.internal.common.crypto.AesGcm;
import org.tallystick.model.Hash;
import org.tallystick.spi.attachments.VolumeMarkerRecord;
import org.tallystick.spi.storage.AttachmentStore;
import org.tallystick.spi.storage.KeyVault;

/**
 * This node's attachments, each encrypted with the key of a {@link KeyRing} slot. A slot is free, in use, or <em>dirty</em>: no
 * file uses it, but its key may have encrypted data. Only {@link #erase} frees a dirty slot, by rotating its key. Thread-safe.
 */
public final class SealedFiles {

    static final int MAX_FILES = 2_000_000;

    /** The reasons that a node gives for having no usable copy. Other nodes, also of earlier versions, send the same words. */
    static final String NOT_HELD = "this node does not hold it";

    static final String CORRUPT = "its local file is corrupt";

    private final AttachmentStore store;
    private final KeyRing ring;
    private final VolumeMarker marker;
    private final VolumeQuotas quotas;
    private final Map<Hash, SealedFile> held = new ConcurrentHashMap<>();
    private final Set<Hash> corrupt = ConcurrentHashMap.newKeySet();
    private final AtomicLong bytes = new AtomicLong();
    private final AtomicLong written = new AtomicLong();
    private final AtomicLong spools = new AtomicLong();
    private final BitSet taken = new BitSet(); // in use or dirty; this and the following fields are guarded by this
    private final BitSet dirty = new BitSet();
    private final Set<String> orphans = new HashSet<>(); // files in dirty slots
    private Consumer<Hash> onStored = commitment -> {};
    private Consumer<Hash> onErased = commitment -> {};

    /** Writes an attachment's plaintext. */
    public interface PlainWriter {
        AttachmentContent writeTo(OutputStream out) throws IOException;
    }

    /** Opens the files of a store that no node is using, given the result of {@link AttachmentStore#open}. */
    public SealedFiles(AttachmentStore store, KeyVault vault, Map<String, Long> existingFiles) throws IOException {
        this(
                store,
                new KeyRing(store, vault, existingFiles),
                new VolumeMarker(store, existingFiles, VolumeMarkerRecord.NONE),
                new VolumeQuotas(store),
                existingFiles);
    }

    SealedFiles(
            AttachmentStore store,
            KeyRing ring,
            VolumeMarker marker,
            VolumeQuotas quotas,
            Map<String, Long> existingFiles)
            throws IOException {
        this.store = store;
        this.ring = ring;
        this.marker = marker;
        this.quotas = quotas;
        marker.follow(ring.label().mark().id());
        for (String name : existingFiles.keySet()) {
            Optional<SealedFile> file = SealedFile.named(name, existingFiles.get(name));
            if (file.isPresent()) {
                adopt(file.get());
            } else if (name.startsWith(ChunkSpool.PREFIX)) {
                store.delete(List.of(name));
            }
        }
        // A crash may have interrupted a write in any free slot.
        IntStream.range(0, ring.size()).filter(slot -> !taken.get(slot)).forEach(this::markDirty);
        erase(List.of());
        if (marker.held() > held.size()) { // e.g. after all keys were lost
            marker.keepsOnly(held.size());
        }
    }

    /** A file whose key was destroyed must not affect its slot, which may have been reused. */
    private void adopt(SealedFile file) throws IOException {
        boolean hasKey = file.slot() < ring.size() && file.keyMark().equals(keyMark(file.slot()));
        if (hasKey && !hasVerifiedCopy(file.commitment())) {
            quotas.count(file.payer(), 1, file.chargedBytes());
            add(file);
        } else {
            store.delete(List.of(file.name()));
        }
    }

    private boolean hasVerifiedCopy(Hash commitment) {
        return held.containsKey(commitment) && verify(commitment);
    }

    /** Throws unless the store is still the one that was opened. */
    synchronized void requireVolume() throws IOException {
        ring.requireVolume();
        marker.requireVolume();
    }

    /** Throws unless the store and the vault are still the ones that were opened. */
    synchronized void requirePresent() throws IOException {
        ring.requirePresent();
        marker.requireVolume();
    }

    synchronized StoreLabel label() throws IOException {
        return ring.label();
    }

    synchronized void relabel(StoreLabel next) throws IOException {
        ring.relabel(next);
        marker.follow(next.mark().id());
    }

    /** Sets the listeners for new and erased attachments. They run under this object's lock, and must not block. */
    synchronized void onChange(Consumer<Hash> stored, Consumer<Hash> erased) {
        onStored = stored;
        onErased = erased;
    }

    /** Reserves capacity for the organisations that this node stores for. */
    void reserveFor(Collection<String> organisations) {
        quotas.reserveFor(organisations);
    }

    List<String> warnings() {
        return quotas.warnings();
    }

    /** Creates a transfer buffer, after verifying the store's identity. */
    ChunkSpool newSpool(String payer) throws IOException {
        requireVolume();
        return new ChunkSpool(store, quotas, payer, spools.incrementAndGet());
    }

    /**
     * Stores an attachment durably.
     *
     * @param payer the organisation whose storage quota is charged
     * @param beforeChunk may throw, which abandons the file
     */
    public AttachmentContent put(String payer, Instant validUntil, Runnable beforeChunk, PlainWriter plain)
            throws IOException {
        quotas.allocate(payer, 1, VolumeQuotas.BLOCK);
        NewFile draft = new NewFile(payer, validUntil, beforeChunk, plain);
        try {
            draft.slot = takeSlot();
            store.put(draft);
            countAndAdd(draft.file);
        } catch (IOException | RuntimeException | Error e) {
            abandon(draft);
            throw e;
        }
        written.incrementAndGet();
        quotas.stored(payer);
        return draft.content;
    }

    /** Durably stores another store's attachment under a key of this one, and checks it against its commitment. */
    void putCopy(SealedFiles from, Hash commitment, String payer, Runnable beforeChunk) throws IOException {
        SealedFile file = from.find(commitment).orElseThrow(() -> new IOException(NOT_HELD));
        ChunkSource source = from.source(commitment);
        AttachmentContent content = AttachmentContent.open(source, commitment);
        put(payer, Instant.ofEpochMilli(file.validUntil()), beforeChunk, out -> content.copy(source, out));
    }

    private synchronized void countAndAdd(SealedFile file) throws IOException {
        requireVolume();
        marker.fileStored(held.size() + (held.containsKey(file.commitment()) ? 0L : 1L));
        add(file);
        onStored.accept(file.commitment());
    }

    /** A file being written, and the resources it has acquired so far. */
    private final class NewFile implements AttachmentStore.FileContent {

        private static final int NO_SLOT = -1;

        private final String payer;
        private final Instant validUntil;
        private final Runnable beforeChunk;
        private final PlainWriter plain;
        private int slot = NO_SLOT;
        private long chargedBytes = VolumeQuotas.BLOCK;
        private AttachmentContent content; // null until fully written, as is the file
        private SealedFile file;

        NewFile(String payer, Instant validUntil, Runnable beforeChunk, PlainWriter plain) {
            this.payer = payer;
            this.validUntil = validUntil;
            this.beforeChunk = beforeChunk;
            this.plain = plain;
        }

        @Override
        public String writeTo(OutputStream out) throws IOException {
            SealingStream sealing = new SealingStream(cipher(slot), out, this::admit);
            content = plain.writeTo(sealing);
            long size = sealing.finish();
            file = new SealedFile(
                    content.commitment(),
                    slot,
                    SealedFile.millisOf(validUntil),
                    keyMark(slot),
                    VolumeQuotas.tagOf(payer),
                    size);
            return file.name();
        }

        private void admit(int sealedSize) throws IOException {
            beforeChunk.run();
            quotas.allocate(payer, 0, sealedSize);
            chargedBytes += sealedSize;
        }
    }

    private synchronized void abandon(NewFile draft) {
        quotas.count(VolumeQuotas.tagOf(draft.payer), -1, -draft.chargedBytes);
        if (draft.slot != NewFile.NO_SLOT) {
            markDirty(draft.slot);
        }
        if (draft.file != null) {
            orphans.add(draft.file.name());
        }
    }

    private synchronized int takeSlot() throws IOException {
        requireVolume();
        int slot = taken.nextClearBit(0);
        if (slot >= MAX_FILES) {
            throw new IOException("a node holds at most " + MAX_FILES + " attachments");
        } else if (slot >= ring.size()) {
            BitSet onNewPage = new BitSet();
            onNewPage.set(slot);
            ring.rotate(onNewPage);
        }
        taken.set(slot);
        return slot;
    }

    /** A later copy replaces an earlier one. */
    private synchronized void add(SealedFile file) {
        taken.set(file.slot());
        bytes.addAndGet(file.size());
        Optional.ofNullable(held.put(file.commitment(), file)).ifPresent(this::discard);
        corrupt.remove(file.commitment());
    }

    private synchronized void discard(SealedFile file) {
        markDirty(file.slot());
        orphans.add(file.name());
        bytes.addAndGet(-file.size());
        quotas.count(file.payer(), -1, -file.chargedBytes());
    }

    private synchronized void markDirty(int slot) {
        taken.set(slot);
        dirty.set(slot);
    }

    private synchronized AesGcm cipher(int slot) throws IOException {
        return new AesGcm(ring.key(slot));
    }

    private synchronized String keyMark(int slot) throws IOException {
        return SealedFile.markOf(ring.key(slot));
    }

    /** Returns an attachment's plaintext chunks. An unreadable chunk marks the attachment as corrupt. */
    public ChunkSource source(Hash commitment) throws IOException {
        SealedFile file = find(commitment).orElseThrow(() -> new IOException(NOT_HELD));
        ChunkSource source =
                index -> read(file, index < 0 ? Math.max(0, file.chunks() - 1) : requireChunk(file, index));
        return source.cached();
    }

    private static int requireChunk(SealedFile file, int index) throws IOException {
        if (index >= file.chunks()) {
            throw new IOException("it has no chunk " + index);
        }
        return index;
    }

    private Chunk read(SealedFile file, int index) throws IOException {
        long from = (long) index * SealedFile.SEALED_CHUNK;
        try {
            byte[] sealed = store.read(file.name(), from, (int) Math.min(SealedFile.SEALED_CHUNK, file.size() - from));
            byte[] plain = cipher(file.slot()).open(index, sealed).orElseThrow(() -> new IOException(CORRUPT));
            return new Chunk(file.plainSize(), plain);
        } catch (IOException e) {
            if (file.equals(held.get(file.commitment()))) {
                corrupt.add(file.commitment());
            }
            throw e;
        }
    }

    /** Reads an entire attachment and records whether it is intact. */
    boolean verify(Hash commitment) {
        try {
            AttachmentContent.verify(source(commitment), commitment);
            corrupt.remove(commitment);
            return true;
        } catch (IOException e) {
            synchronized (this) {
                if (held.containsKey(commitment)) {
                    corrupt.add(commitment);
                }
            }
            return false;
        }
    }

    /** Destroys the keys of the given attachments and of failed writes, then deletes their files. Retry after an exception. */
    public synchronized void erase(Collection<Hash> commitments) throws IOException {
        for (Hash commitment : commitments) {
            if (held.containsKey(commitment)) {
                onErased.accept(commitment); // first, so that no listener takes the file for lost
                discard(held.remove(commitment));
            }
            corrupt.remove(commitment);
        }
        if (dirty.isEmpty()) {
            return;
        }
        marker.requireVolume();
        try {
            marker.keepsOnly(held.size());
            ring.rotate(dirty);
        } finally {
            store.delete(orphans); // on a full disk, this frees space for the keys
        }
        orphans.clear();
        taken.andNot(dirty);
        dirty.clear();
    }

    Optional<SealedFile> find(Hash commitment) {
        return Optional.ofNullable(held.get(commitment));
    }

    /** Returns a live view of the attachments that have a file, intact or not. */
    public Set<Hash> all() {
        return Collections.unmodifiableSet(held.keySet());
    }

    /** Returns a live view of the attachments whose file could not be read. */
    Set<Hash> corrupt() {
        return Collections.unmodifiableSet(corrupt);
    }

    boolean hasIntact(Hash commitment) {
        return held.containsKey(commitment) && !corrupt.contains(commitment);
    }

    /** Returns the total size of all files. */
    long bytes() {
        return bytes.get();
    }

    /** Returns the number of files stored since opening. */
    long written() {
        return written.get();
    }
}
