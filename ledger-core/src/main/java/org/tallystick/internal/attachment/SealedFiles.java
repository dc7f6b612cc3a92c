package org.tallystick.internal.attachment;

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
import java.util.stream.IntStream;
import org.tallystick.internal.crypto.AesGcm;
import org.tallystick.model.Hash;
import org.tallystick.spi.storage.AttachmentStore;
import org.tallystick.spi.storage.KeyVault;

/**
 * This node's attachments, each encrypted with the key of a slot in the {@link KeyRing}. A slot is free, in use, or
 * <em>spoiled</em>: no file has it any more, but its key may have encrypted something. Only {@link #erase} frees a spoiled slot,
 * by giving it a new key. Thread-safe.
 */
public final class SealedFiles {

    static final int MAX_FILES = 2_000_000;

    private final AttachmentStore store;
    private final KeyRing ring;
    private final StoreWitness witness;
    private final VolumeShares shares;
    private final Map<Hash, SealedFile> held = new ConcurrentHashMap<>();
    private final Set<Hash> damaged = ConcurrentHashMap.newKeySet();
    private final AtomicLong bytes = new AtomicLong();
    private final AtomicLong written = new AtomicLong();
    private final AtomicLong spools = new AtomicLong();
    private final BitSet taken = new BitSet(); // in use or spoiled; guarded by this, as what follows
    private final BitSet spoiled = new BitSet();
    private final Set<String> strays = new HashSet<>(); // files in spoiled slots

    /** Writes the plain bytes of an attachment. */
    public interface PlainWriter {
        AttachmentContent writeTo(OutputStream out) throws IOException;
    }

    /** Opens the files of a store that no node uses; {@code found} is what {@link AttachmentStore#open} gave. */
    public SealedFiles(AttachmentStore store, KeyVault vault, Map<String, Long> found) throws IOException {
        this(
                store,
                new KeyRing(store, vault, found),
                new StoreWitness(store, found, WitnessNote.NONE),
                new VolumeShares(store),
                found);
    }

    SealedFiles(AttachmentStore store, KeyRing ring, StoreWitness witness, VolumeShares shares, Map<String, Long> found)
            throws IOException {
        this.store = store;
        this.ring = ring;
        this.witness = witness;
        this.shares = shares;
        witness.follow(ring.label().mark().id());
        for (String name : found.keySet()) {
            Optional<SealedFile> file = SealedFile.named(name, found.get(name));
            if (file.isPresent()) {
                adopt(file.get());
            } else if (name.startsWith(ChunkSpool.PREFIX)) {
                store.delete(List.of(name));
            }
        }
        // A crash may have cut a write short in any free slot.
        IntStream.range(0, ring.size()).filter(slot -> !taken.get(slot)).forEach(this::spoil);
        erase(List.of());
        if (witness.held() > held.size()) { // as when all keys were lost
            witness.keepsOnly(held.size());
        }
    }

    /** A file whose key has been destroyed must not touch its slot, which another may have by now. */
    private void adopt(SealedFile file) throws IOException {
        boolean hasKey = file.slot() < ring.size() && file.keyMark().equals(keyMark(file.slot()));
        if (hasKey && !hasVerifiedCopy(file.commitment())) {
            shares.count(file.payer(), 1, file.room());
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
        witness.requireVolume();
    }

    /** Throws unless the store and the vault are still the ones that were opened. */
    synchronized void requirePresent() throws IOException {
        ring.requirePresent();
        witness.requireVolume();
    }

    synchronized StoreLabel label() throws IOException {
        return ring.label();
    }

    synchronized void relabel(StoreLabel next) throws IOException {
        ring.relabel(next);
        witness.follow(next.mark().id());
    }

    /** Reserves room for the organisations that this node holds for. */
    void shareAmong(Collection<String> organisations) {
        shares.shareAmong(organisations);
    }

    List<String> warnings() {
        return shares.warnings();
    }

    /** Makes room for a transfer, on this store and no other. */
    ChunkSpool newSpool(String payer) throws IOException {
        requireVolume();
        return new ChunkSpool(store, shares, payer, spools.incrementAndGet());
    }

    /**
     * Stores an attachment durably.
     *
     * @param payer the organisation whose share of the room it takes
     * @param beforeChunk may throw, which abandons the file
     */
    public AttachmentContent put(String payer, Instant validUntil, Runnable beforeChunk, PlainWriter plain)
            throws IOException {
        shares.take(payer, 1, VolumeShares.BLOCK);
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
        shares.stored(payer);
        return draft.content;
    }

    private synchronized void countAndAdd(SealedFile file) throws IOException {
        requireVolume();
        witness.fileStored(held.size() + (held.containsKey(file.commitment()) ? 0L : 1L));
        add(file);
    }

    /** A file that is being written, with what it has taken so far. */
    private final class NewFile implements AttachmentStore.FileContent {

        private static final int NO_SLOT = -1;

        private final String payer;
        private final Instant validUntil;
        private final Runnable beforeChunk;
        private final PlainWriter plain;
        private int slot = NO_SLOT;
        private long room = VolumeShares.BLOCK;
        private AttachmentContent content; // null until all bytes have been written, as the file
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
                    VolumeShares.tagOf(payer),
                    size);
            return file.name();
        }

        private void admit(int sealedSize) throws IOException {
            beforeChunk.run();
            shares.take(payer, 0, sealedSize);
            room += sealedSize;
        }
    }

    private synchronized void abandon(NewFile draft) {
        shares.count(VolumeShares.tagOf(draft.payer), -1, -draft.room);
        if (draft.slot != NewFile.NO_SLOT) {
            spoil(draft.slot);
        }
        if (draft.file != null) {
            strays.add(draft.file.name());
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
            ring.renew(onNewPage);
        }
        taken.set(slot);
        return slot;
    }

    /** A later copy replaces an earlier one. */
    private synchronized void add(SealedFile file) {
        taken.set(file.slot());
        bytes.addAndGet(file.size());
        Optional.ofNullable(held.put(file.commitment(), file)).ifPresent(this::discard);
        damaged.remove(file.commitment());
    }

    private synchronized void discard(SealedFile file) {
        spoil(file.slot());
        strays.add(file.name());
        bytes.addAndGet(-file.size());
        shares.count(file.payer(), -1, -file.room());
    }

    private synchronized void spoil(int slot) {
        taken.set(slot);
        spoiled.set(slot);
    }

    private synchronized AesGcm cipher(int slot) throws IOException {
        return new AesGcm(ring.key(slot));
    }

    private synchronized String keyMark(int slot) throws IOException {
        return SealedFile.markOf(ring.key(slot));
    }

    /** The plain chunks of an attachment. A chunk that cannot be read marks the attachment as damaged. */
    public ChunkSource source(Hash commitment) throws IOException {
        SealedFile file = find(commitment).orElseThrow(() -> new IOException("this node does not hold it"));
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
            byte[] plain = cipher(file.slot())
                    .open(index, sealed)
                    .orElseThrow(() -> new IOException("its file here is damaged"));
            return new Chunk(file.plainSize(), plain);
        } catch (IOException e) {
            if (file.equals(held.get(file.commitment()))) {
                damaged.add(file.commitment());
            }
            throw e;
        }
    }

    /** Reads a whole attachment, and notes whether it is sound. */
    boolean verify(Hash commitment) {
        try {
            AttachmentContent.verify(source(commitment), commitment);
            damaged.remove(commitment);
            return true;
        } catch (IOException e) {
            synchronized (this) {
                if (held.containsKey(commitment)) {
                    damaged.add(commitment);
                }
            }
            return false;
        }
    }

    /** Destroys the keys of attachments, and those of failed writes; then removes their files. After an exception, call it again. */
    public synchronized void erase(Collection<Hash> commitments) throws IOException {
        for (Hash commitment : commitments) {
            Optional.ofNullable(held.remove(commitment)).ifPresent(this::discard);
            damaged.remove(commitment);
        }
        if (spoiled.isEmpty()) {
            return;
        }
        witness.requireVolume();
        try {
            witness.keepsOnly(held.size());
            ring.renew(spoiled);
        } finally {
            store.delete(strays); // also on a full disk, where it makes room for the keys
        }
        strays.clear();
        taken.andNot(spoiled);
        spoiled.clear();
    }

    Optional<SealedFile> find(Hash commitment) {
        return Optional.ofNullable(held.get(commitment));
    }

    /** A live view of the attachments that have a file, sound or not. */
    public Set<Hash> all() {
        return Collections.unmodifiableSet(held.keySet());
    }

    /** A live view of the attachments whose file has failed a reading. */
    Set<Hash> damaged() {
        return Collections.unmodifiableSet(damaged);
    }

    boolean hasSound(Hash commitment) {
        return held.containsKey(commitment) && !damaged.contains(commitment);
    }

    /** The size of all files together. */
    long bytes() {
        return bytes.get();
    }

    /** The number of files that have been stored since this was opened. */
    long written() {
        return written.get();
    }
}
