package org.tallystick.attachments.internal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.common.crypto.AesGcm;
import org.tallystick.spi.storage.AttachmentStore;
import org.tallystick.spi.storage.KeyVault;

/**
 * Envelope encryption key hierarchy for attachments, with one key per slot. Not thread-safe.
 *
 * <ul>
 *   <li>A page has 256 keys under a key of its own. The index has the store's label and the keys of the pages, under the root key.
 *   <li>Slots get their keys ahead, so storing an attachment writes no key.
 *   <li>Destroying a key rewrites its page and the index under new keys. It takes effect when the vault takes the new root.
 *   <li>A file is named by the hash of its key, so the root alone says which files count.
 *   <li>The root is replaced only while the vault has the root, and the store the index, that this ring has read.
 * </ul>
 */
public final class KeyRing {
    static final int PAGE = 256;

    private static final String PREFIX = "keys-";
    private static final int NAME_DIGITS = 32;
    private static final int KEY = AesGcm.KEY_SIZE;

    private final AttachmentStore store;
    private final KeyVault vault;
    private final Map<String, Long> files = new HashMap<>();
    private Optional<byte[]> root = Optional.empty();
    private StoreLabel label = StoreLabel.NONE;
    private byte[] index = {};
    private List<byte[]> pages = List.of();
    private boolean inDoubt; // whether the vault's root key may differ from this index's

    /**
     * Loads the keys without writing anything. The ring is empty if there is no root key and there are no attachments.
     *
     * @throws IOException on an I/O error, or if the vault does not match the files
     */
    public KeyRing(AttachmentStore store, KeyVault vault, Map<String, Long> existingFiles) throws IOException {
        this(store, vault);
        recordFiles(existingFiles);
        load();
        if (root.isEmpty() && existingFiles.keySet().stream().anyMatch(name -> name.startsWith(SealedFile.PREFIX))) {
            throw new StoreLossException(
                    "there are attachments, but the vault has no root key",
                    "files " + new TreeSet<>(existingFiles.keySet()));
        }
    }

    private KeyRing(AttachmentStore store, KeyVault vault) {
        this.store = store;
        this.vault = vault;
    }

    /** Creates an empty ring, destroying any existing keys in the vault and the store. */
    static KeyRing replacingLost(
            AttachmentStore store, KeyVault vault, Map<String, Long> existingFiles, StoreLabel label)
            throws IOException {
        KeyRing ring = new KeyRing(store, vault);
        ring.recordFiles(existingFiles);
        ring.commit(ring.write(label.encode()), label, new byte[0], List.of());
        return ring;
    }

    private void recordFiles(Map<String, Long> existingFiles) {
        existingFiles.keySet().stream()
                .filter(name -> name.startsWith(PREFIX))
                .forEach(name -> files.put(name, existingFiles.get(name)));
    }

    private void load() throws IOException {
        Optional<byte[]> inVault = vault.root();
        if (inVault.isPresent()) {
            byte[] read = read(inVault.get(), inVault.get());
            byte[] pageKeys = Arrays.copyOfRange(read, StoreLabel.SIZE, read.length);
            List<byte[]> all = new ArrayList<>();
            for (int page = 0; page < pageKeys.length / KEY; page++) {
                all.add(read(at(pageKeys, page), inVault.get()));
            }
            root = inVault;
            label = StoreLabel.decode(read);
            index = pageKeys;
            pages = all;
        } else if (root.isPresent()) {
            throw new VolumeChangedException("vault");
        }
        inDoubt = false;
    }

    private void resolveDoubt() throws IOException {
        if (inDoubt) {
            load();
        }
    }

    /** Thrown if the vault or store has disappeared or been swapped since it was opened. */
    static final class VolumeChangedException extends IOException {
        private static final long serialVersionUID = 1L;

        VolumeChangedException(String part) {
            super("The " + part
                    + " of the attachments is no longer the one that this node has opened. The node confirms no"
                    + " erasures meanwhile. Mount it again, or restart the node to declare its loss.");
        }
    }

    /** Throws unless the store still has this ring's index. */
    void requireVolume() throws IOException {
        resolveDoubt();
        if (root.isPresent()) {
            try {
                store.read(name(root.get()), 0, 1);
            } catch (IOException e) {
                throw (IOException) new VolumeChangedException("volume").initCause(e);
            }
        }
    }

    /** Like {@link #requireVolume}, but also checks that the vault still has this ring's root key. */
    void requirePresent() throws IOException {
        requireVolume();
        if (!MessageDigest.isEqual(vault.root().orElse(new byte[0]), root.orElse(new byte[0]))) {
            throw new VolumeChangedException("vault");
        }
    }

    StoreLabel label() throws IOException {
        resolveDoubt();
        return label;
    }

    /** Replaces the label and rotates the root key. */
    void relabel(StoreLabel next) throws IOException {
        rotate(new BitSet(), next);
    }

    /** The number of slots. */
    public int size() {
        return pages.size() * PAGE;
    }

    /** The key in a slot. */
    public byte[] key(int slot) throws IOException {
        resolveDoubt();
        return at(pages.get(slot / PAGE), slot % PAGE);
    }

    /** Rotates the keys of slots, destroying the old ones. The slot {@link #size()} adds a page. */
    void rotate(BitSet slots) throws IOException {
        rotate(slots, label());
    }

    private void rotate(BitSet slots, StoreLabel nextLabel) throws IOException {
        requirePresent();
        List<byte[]> next = new ArrayList<>(pages);
        if (slots.length() > size()) {
            next.add(AesGcm.random(PAGE * KEY));
        }
        byte[] nextIndex = Arrays.copyOf(index, next.size() * KEY);
        for (int page : slots.stream().map(slot -> slot / PAGE).distinct().toArray()) {
            byte[] keys = withNewKeys(next.get(page), slots.get(page * PAGE, (page + 1) * PAGE));
            next.set(page, keys);
            System.arraycopy(write(keys), 0, nextIndex, page * KEY, KEY);
        }
        byte[] nextRoot = write(ByteBuffer.allocate(StoreLabel.SIZE + nextIndex.length)
                .put(nextLabel.encode())
                .put(nextIndex)
                .array());
        requirePresent(); // otherwise the new files may be on a different volume
        commit(nextRoot, nextLabel, nextIndex, next);
    }

    private static byte[] withNewKeys(byte[] page, BitSet slotsOfPage) {
        byte[] keys = page.clone();
        slotsOfPage.stream().forEach(slot -> System.arraycopy(AesGcm.random(KEY), 0, keys, slot * KEY, KEY));
        return keys;
    }

    /** Commits the new files and deletes the superseded ones. */
    private void commit(byte[] nextRoot, StoreLabel nextLabel, byte[] nextIndex, List<byte[]> nextPages)
            throws IOException {
        inDoubt = true;
        vault.replace(nextRoot);
        root = Optional.of(nextRoot);
        label = nextLabel;
        index = nextIndex;
        pages = nextPages;
        inDoubt = false;
        Set<String> old = new HashSet<>(files.keySet());
        old.remove(name(nextRoot));
        IntStream.range(0, pages.size()).forEach(page -> old.remove(name(at(index, page))));
        store.delete(old);
        files.keySet().removeAll(old);
    }

    /** Writes a file encrypted with a new key, and returns the key. */
    private byte[] write(byte[] plain) throws IOException {
        byte[] key = AesGcm.random(KEY);
        files.put(name(key), (long) plain.length + AesGcm.OVERHEAD);
        store.put(out -> {
            out.write(new AesGcm(key).seal(0, plain));
            return name(key);
        });
        return key;
    }

    private byte[] read(byte[] key, byte[] underRoot) throws IOException {
        if (!files.containsKey(name(key))) {
            throw new StoreLossException(
                    "the vault has a root key, but the files that belong to it are missing; one of the two is absent, an older"
                            + " copy or another node's",
                    mismatch(underRoot));
        }
        return new AesGcm(key)
                .open(0, store.read(name(key), 0, files.get(name(key)).intValue()))
                .filter(plain -> plain.length >= StoreLabel.SIZE)
                .orElseThrow(
                        () -> new StoreLossException("the file " + name(key) + " is corrupt", mismatch(underRoot)));
    }

    /** Identifies both sides, so that the same wrong vault with a later store yields a different loss code. */
    private String mismatch(byte[] underRoot) {
        return "root " + name(underRoot) + " with " + new TreeSet<>(files.keySet());
    }

    private static String name(byte[] key) {
        return PREFIX + Sha256.hash(key).toHex().substring(0, NAME_DIGITS);
    }

    private static byte[] at(byte[] keys, int index) {
        return Arrays.copyOfRange(keys, index * KEY, (index + 1) * KEY);
    }
}
