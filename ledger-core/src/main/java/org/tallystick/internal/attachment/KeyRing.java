package org.tallystick.internal.attachment;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.tallystick.crypto.AesGcm;
import org.tallystick.crypto.Sha256;
import org.tallystick.spi.storage.AttachmentStore;
import org.tallystick.spi.storage.KeyVault;

/**
 * The keys of attachments, in slots. A page has 256 keys under a key of its own; the index has the keys of the pages under the root.
 * Slots get their keys ahead, so storing writes no key. Destroying one rewrites its page and the index under new keys, and takes
 * effect when the vault takes the new root. A file is named by the hash of its key, so the root alone says which files count.
 * For one thread at a time.
 */
public final class KeyRing {
    static final int PAGE = 256;

    private static final String PREFIX = "keys-";
    private static final int KEY = AesGcm.KEY_SIZE;

    private final AttachmentStore store;
    private final KeyVault vault;
    private final Map<String, Long> files = new HashMap<>();
    private byte[] index = {};
    private List<byte[]> pages = List.of();
    private boolean inDoubt = true; // whether the vault may have another root than that of this index

    public KeyRing(AttachmentStore store, KeyVault vault, Map<String, Long> found) throws IOException {
        this.store = store;
        this.vault = vault;
        found.keySet().stream()
                .filter(name -> name.startsWith(PREFIX))
                .forEach(name -> files.put(name, found.get(name)));
        load();
    }

    private void load() throws IOException {
        Optional<byte[]> root = vault.root().filter(key -> files.containsKey(name(key)));
        byte[] read = root.isPresent() ? read(root.get()) : new byte[0];
        List<byte[]> all = new ArrayList<>();
        for (int page = 0; page < read.length / KEY; page++) {
            all.add(read(at(read, page)));
        }
        index = read;
        pages = all;
        inDoubt = false;
    }

    /** The number of slots. */
    public int size() {
        return pages.size() * PAGE;
    }

    /** The key in a slot. */
    public byte[] key(int slot) throws IOException {
        if (inDoubt) {
            load();
        }
        return at(pages.get(slot / PAGE), slot % PAGE);
    }

    /** Gives slots new keys, and destroys the old ones. The slot {@link #size()} adds a page. */
    void renew(BitSet slots) throws IOException {
        if (inDoubt) {
            load();
        }
        List<byte[]> next = new ArrayList<>(pages);
        if (slots.length() > size()) {
            next.add(AesGcm.random(PAGE * KEY));
        }
        byte[] nextIndex = Arrays.copyOf(index, next.size() * KEY);
        for (int page : slots.stream().map(slot -> slot / PAGE).distinct().toArray()) {
            byte[] keys = next.get(page).clone();
            slots.get(page * PAGE, (page + 1) * PAGE).stream()
                    .forEach(slot -> System.arraycopy(AesGcm.random(KEY), 0, keys, slot * KEY, KEY));
            next.set(page, keys);
            System.arraycopy(write(keys), 0, nextIndex, page * KEY, KEY);
        }
        byte[] root = write(nextIndex);
        inDoubt = true;
        vault.replace(root);
        index = nextIndex;
        pages = next;
        inDoubt = false;
        Set<String> old = new HashSet<>(files.keySet());
        old.remove(name(root));
        IntStream.range(0, pages.size()).forEach(page -> old.remove(name(at(index, page))));
        store.delete(old);
        files.keySet().removeAll(old);
    }

    /** Writes a file under a new key, and returns that. */
    private byte[] write(byte[] plain) throws IOException {
        byte[] key = AesGcm.random(KEY);
        files.put(name(key), (long) plain.length + AesGcm.OVERHEAD);
        store.put(out -> {
            out.write(new AesGcm(key).seal(0, plain));
            return name(key);
        });
        return key;
    }

    private byte[] read(byte[] key) throws IOException {
        return new AesGcm(key)
                .open(
                        0,
                        store.read(
                                name(key), 0, files.getOrDefault(name(key), 0L).intValue()))
                .orElseThrow(() -> new IOException(name(key) + " is damaged"));
    }

    private static String name(byte[] key) {
        return PREFIX + Sha256.hash(key).toHex().substring(0, 32);
    }

    private static byte[] at(byte[] keys, int index) {
        return Arrays.copyOfRange(keys, index * KEY, (index + 1) * KEY);
    }
}
