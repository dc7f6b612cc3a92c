package org.tallystick.benchmarks.soak;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.tallystick.contract.PersonalCodec;
import org.tallystick.internal.attachment.AttachmentContent;
import org.tallystick.internal.attachment.AttachmentContent.ChunkSource;
import org.tallystick.internal.attachment.KeyRing;
import org.tallystick.internal.attachment.SealedFiles;
import org.tallystick.internal.crypto.AesGcm;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;

/** Notes the secrets of attachments before they are erased, and looks for them afterwards. Only for nodes that do not run. */
final class SecretSearch {
    private static final int SAMPLES = 10;

    long files;
    long bytes;
    long tried;
    long found;
    long lost;

    private final Map<Long, Bytes> needles = new HashMap<>(); // by their first eight bytes
    private final BitSet filter = new BitSet();
    private final Set<Bytes> keys = new HashSet<>();
    private final List<byte[]> remnants = new ArrayList<>(); // as a disk may keep them
    private final Set<Hash> erased;

    SecretSearch(Collection<Hash> erased) {
        this.erased = Set.copyOf(erased);
        add(Bytes.utf8(HolderProcess.MARK));
    }

    private void add(Bytes secret) {
        for (Bytes form : List.of(secret, Bytes.utf8(secret.toHex()))) {
            needles.put(form.littleEndianAt(0), form);
            filter.set(bit(form.littleEndianAt(0)));
        }
    }

    private static int bit(long beginning) {
        return (int) ((beginning * 0x9E3779B97F4A7C15L) >>> 40);
    }

    private boolean isOfErased(String name) {
        return name.startsWith("data-") && erased.contains(Hash.fromHex(name.split("-")[1]));
    }

    void note(HolderProcess node) throws IOException {
        SealedFiles held =
                new SealedFiles(node.store(), node.vault(), node.store().open());
        Map<String, Long> names = node.store().open();
        KeyRing ring = new KeyRing(node.store(), node.vault(), names);
        keys.add(Bytes.wrap(node.vault().root().orElseThrow()));
        int sampled = 0;
        for (String name : names.keySet().stream().filter(this::isOfErased).toList()) {
            byte[] key = ring.key(Integer.parseInt(name.split("-")[2]));
            keys.add(Bytes.copyOf(key));
            if (names.get(name) < 10_000 && sampled++ < SAMPLES) {
                remnants.add(node.store().read(name, 0, names.get(name).intValue()));
                if (new AesGcm(key).open(0, remnants.get(remnants.size() - 1)).isEmpty()) {
                    throw new IllegalStateException("a live key does not open its file, so trying keys shows nothing");
                }
            }
        }
        for (Hash one : erased) {
            AttachmentContent.open(held.source(one), one)
                    .lines()
                    .forEach(line -> add(line.salt().toBytes()));
        }
        keys.forEach(this::add);
    }

    /** Compares every key that a node has left with the old ones, tries it on the remnants, and reads what had to stay. */
    void tryKeys(HolderProcess node, List<Hash> kept) throws IOException {
        KeyRing ring = new KeyRing(node.store(), node.vault(), node.store().open());
        for (int slot = -1; slot < ring.size(); slot++, tried++) {
            byte[] key = slot < 0 ? node.vault().root().orElseThrow() : ring.key(slot);
            AesGcm cipher = new AesGcm(key);
            found += (keys.contains(Bytes.copyOf(key)) ? 1 : 0)
                    + remnants.stream()
                            .filter(one -> cipher.open(0, one).isPresent())
                            .count();
        }
        SealedFiles held =
                new SealedFiles(node.store(), node.vault(), node.store().open());
        for (Hash one : kept) {
            try {
                ChunkSource source = held.source(one);
                AttachmentContent.open(source, one).parts(source).forEach(PersonalCodec.Part::bytes);
            } catch (IOException | LedgerException e) {
                lost++;
            }
        }
    }

    void search(Path directory) throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                Bytes content = Bytes.wrap(Files.readAllBytes(file));
                files++;
                bytes += content.size();
                found += count(content) + (isOfErased(file.getFileName().toString()) ? 1 : 0);
            }
        }
        if (count(keys.iterator().next()) != 1) {
            throw new IllegalStateException("the search does not find a key that is there");
        }
    }

    private long count(Bytes content) {
        long count = 0;
        for (int at = 0; at + Long.BYTES <= content.size(); at++) {
            long beginning = content.littleEndianAt(at);
            Bytes needle = filter.get(bit(beginning)) ? needles.get(beginning) : null;
            count += needle != null && at + needle.size() <= content.size() && content.hasAt(at, needle) ? 1 : 0;
        }
        return count;
    }
}
