package org.tallystick.internal.attachment;

import java.io.ByteArrayOutputStream;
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
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.attachment.AttachmentContent.Chunk;
import org.tallystick.internal.attachment.AttachmentContent.ChunkSource;
import org.tallystick.internal.crypto.AesGcm;
import org.tallystick.model.Hash;
import org.tallystick.spi.storage.AttachmentStore;
import org.tallystick.spi.storage.KeyVault;

/** This node's attachments, each encrypted with the key of a slot. A file's name has all that must be known of it. Thread-safe. */
public final class SealedFiles {
    static final int MAX_FILES = 2_000_000;
    static final String PREFIX = "data-";

    private static final int SEALED_CHUNK = AttachmentContent.CHUNK + AesGcm.OVERHEAD;

    private final AttachmentStore store;
    private final KeyRing ring;
    private final StoreWitness witness;
    private final VolumeShares shares;
    private final Map<Hash, SealedFile> held = new ConcurrentHashMap<>();
    private final Set<Hash> damaged = ConcurrentHashMap.newKeySet();
    private final AtomicLong bytes = new AtomicLong();
    private final AtomicLong written = new AtomicLong();
    private final BitSet taken = new BitSet(); // guarded by this, as what follows
    private final BitSet spoiled = new BitSet(); // free, but its key may have encrypted something
    private final Set<String> strays = new HashSet<>(); // files in such slots

    /** Writes plain bytes. */
    public interface PlainWriter {
        AttachmentContent writeTo(OutputStream out) throws IOException;
    }

    /** Lets a chunk with a number of plain bytes be written, or throws. */
    private interface ChunkGate {
        void admit(int size) throws IOException;
    }

    /** A file; {@code validUntil} is that of its deposit, in Unix milliseconds, and {@code payer} the tag of an organisation. */
    record SealedFile(Hash commitment, int slot, long validUntil, String keyMark, String payer, long size) {
        String name() {
            return PREFIX + commitment + "-" + slot + "-" + validUntil + "-" + keyMark + "-" + payer;
        }
    }

    public SealedFiles(AttachmentStore store, KeyVault vault, Map<String, Long> found) throws IOException {
        this(
                store,
                new KeyRing(store, vault, found),
                new StoreWitness(store, found, StoreWitness.Note.NONE),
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
            if (name.matches(PREFIX + "[0-9a-f]{64}-[0-9]{1,7}-[0-9]{1,18}-[0-9a-f]{16}-[0-9a-f]{16}")) {
                String[] parts = name.split("-");
                adopt(new SealedFile(
                        Hash.fromHex(parts[1]),
                        Integer.parseInt(parts[2]),
                        Long.parseLong(parts[3]),
                        parts[4],
                        parts[5],
                        found.get(name)));
            }
        }

        IntStream.range(0, ring.size())
                .filter(slot -> !taken.get(slot))
                .forEach(this::spoil); // a crash may have cut a write short
        erase(List.of());
    }

    /** A file whose key has been destroyed must not touch its slot, which another may have by now. */
    private void adopt(SealedFile file) throws IOException {
        if (file.slot() < ring.size()
                && file.keyMark().equals(keyMark(file.slot()))
                && !(held.containsKey(file.commitment()) && verify(file.commitment()))) {
            shares.count(file.payer(), 1, VolumeShares.BLOCK + file.size());
            add(file);
        } else {
            store.delete(List.of(file.name()));
        }
    }

    private synchronized String keyMark(int slot) throws IOException {
        return Sha256.hash(ring.key(slot)).toHex().substring(0, 16);
    }

    /** Reads a whole attachment, and notes whether it is sound. */
    boolean verify(Hash commitment) {
        return verify(commitment, size -> {});
    }

    /** The same; {@code beforeChunk} may wait. */
    boolean verify(Hash commitment, IntConsumer beforeChunk) {
        try {
            ChunkSource file = source(commitment);
            ChunkSource source = AttachmentContent.cached(index -> {
                beforeChunk.accept(AttachmentContent.CHUNK);
                return file.read(index);
            });
            AttachmentContent.open(source, commitment).copy(source, OutputStream.nullOutputStream());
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

    /** The number of files that have been stored since this was opened. */
    long written() {
        return written.get();
    }

    /** A later copy replaces an earlier one. */
    private synchronized void add(SealedFile file) {
        taken.set(file.slot());
        bytes.addAndGet(file.size());
        discard(held.put(file.commitment(), file));
        damaged.remove(file.commitment());
    }

    private void discard(SealedFile file) {
        if (file != null) {
            spoil(file.slot());
            strays.add(file.name());
            bytes.addAndGet(-file.size());
            shares.count(file.payer(), -1, -VolumeShares.BLOCK - file.size());
        }
    }

    private synchronized void spoil(int slot) {
        taken.set(slot);
        spoiled.set(slot);
    }

    private synchronized int takeSlot() throws IOException {
        requireVolume();
        int slot = taken.nextClearBit(0);
        if (slot >= MAX_FILES) {
            throw new IOException("a node holds at most " + MAX_FILES + " attachments");
        } else if (slot >= ring.size()) {
            BitSet beyond = new BitSet();
            beyond.set(slot);
            ring.renew(beyond);
        }
        taken.set(slot);
        return slot;
    }

    private synchronized AesGcm cipher(int slot) throws IOException {
        return new AesGcm(ring.key(slot));
    }

    /**
     * Stores an attachment durably.
     *
     * @param payer the organisation whose share of the room it takes
     * @param beforeChunk gets the size of each chunk, and may wait or throw
     */
    public AttachmentContent put(String payer, Instant validUntil, IntConsumer beforeChunk, PlainWriter plain)
            throws IOException {
        shares.take(payer, 1, VolumeShares.BLOCK);
        AtomicLong charged = new AtomicLong(VolumeShares.BLOCK);
        ChunkGate gate = size -> {
            beforeChunk.accept(size);
            shares.take(payer, 0, size + AesGcm.OVERHEAD);
            charged.addAndGet(size + AesGcm.OVERHEAD);
        };
        try {
            AttachmentContent content = write(VolumeShares.tagOf(payer), validUntil, gate, plain);
            shares.stored(payer);
            return content;
        } catch (IOException | RuntimeException | Error e) {
            shares.count(VolumeShares.tagOf(payer), -1, -charged.get());
            throw e;
        }
    }

    private AttachmentContent write(String payer, Instant validUntil, ChunkGate beforeChunk, PlainWriter plain)
            throws IOException {
        int slot = takeSlot();
        AtomicReference<AttachmentContent> content = new AtomicReference<>();
        AtomicReference<SealedFile> file = new AtomicReference<>();
        try {
            store.put(out -> {
                Sealing sealing = new Sealing(cipher(slot), out, beforeChunk);
                content.set(plain.writeTo(sealing));
                sealing.seal();
                file.set(new SealedFile(
                        content.get().commitment(),
                        slot,
                        Math.max(0, Math.min(validUntil.toEpochMilli(), 1L << 50)),
                        keyMark(slot),
                        payer,
                        sealing.size));
                return file.get().name();
            });
            requireVolume();
            witness.fileStored();
        } catch (IOException | RuntimeException | Error e) {
            synchronized (this) {
                spoil(slot);
                Optional.ofNullable(file.get()).ifPresent(written -> strays.add(written.name()));
            }
            throw e;
        }
        add(file.get());
        written.incrementAndGet();
        return content.get();
    }

    /** The plain chunks of an attachment. */
    public ChunkSource source(Hash commitment) throws IOException {
        SealedFile file = find(commitment).orElseThrow(() -> new IOException("this node does not hold it"));
        int chunks = (int) ((file.size() + SEALED_CHUNK - 1) / SEALED_CHUNK);
        return AttachmentContent.cached(wanted -> {
            int index = wanted < 0 ? Math.max(0, chunks - 1) : wanted;
            long from = (long) index * SEALED_CHUNK;
            if (wanted >= chunks) {
                throw new IOException("it has no chunk " + index);
            }
            try {
                byte[] sealed = store.read(file.name(), from, (int) Math.min(SEALED_CHUNK, file.size() - from));
                return new Chunk(
                        (int) file.size() - chunks * AesGcm.OVERHEAD,
                        cipher(file.slot())
                                .open(index, sealed)
                                .orElseThrow(() -> new IOException("its file here is damaged")));
            } catch (IOException e) {
                if (file.equals(held.get(commitment))) {
                    damaged.add(commitment);
                }
                throw e;
            }
        });
    }

    /** Destroys the keys of attachments, and those of failed writes; then removes their files. After an exception, call it again. */
    public synchronized void erase(Collection<Hash> commitments) throws IOException {
        commitments.forEach(commitment -> {
            discard(held.remove(commitment));
            damaged.remove(commitment);
        });
        if (!spoiled.isEmpty()) {
            witness.requireVolume();
            try {
                ring.renew(spoiled);
            } finally {
                store.delete(strays); // also on a full disk, where it makes room for the keys
            }
            strays.clear();
            taken.andNot(spoiled);
            spoiled.clear();
        }
    }

    Optional<SealedFile> find(Hash commitment) {
        return Optional.ofNullable(held.get(commitment));
    }

    public Set<Hash> all() {
        return Collections.unmodifiableSet(held.keySet());
    }

    Set<Hash> damaged() {
        return damaged;
    }

    boolean hasSound(Hash commitment) {
        return held.containsKey(commitment) && !damaged.contains(commitment);
    }

    long bytes() {
        return bytes.get();
    }

    private static final class Sealing extends OutputStream {
        private final ByteArrayOutputStream plain = new ByteArrayOutputStream();
        private final AesGcm cipher;
        private final OutputStream out;
        private final ChunkGate beforeChunk;
        private long size;

        Sealing(AesGcm cipher, OutputStream out, ChunkGate beforeChunk) {
            this.cipher = cipher;
            this.out = out;
            this.beforeChunk = beforeChunk;
        }

        @Override
        public void write(int one) throws IOException {
            write(new byte[] {(byte) one}, 0, 1);
        }

        @Override
        public void write(byte[] more, int offset, int length) throws IOException {
            for (int done = 0; done < length; ) {
                if (plain.size() == AttachmentContent.CHUNK) {
                    seal();
                }
                int count = Math.min(length - done, AttachmentContent.CHUNK - plain.size());
                plain.write(more, offset + done, count);
                done += count;
            }
        }

        void seal() throws IOException {
            beforeChunk.admit(plain.size());
            out.write(cipher.seal(size / SEALED_CHUNK, plain.toByteArray()));
            size += plain.size() + AesGcm.OVERHEAD;
            plain.reset();
        }
    }
}
