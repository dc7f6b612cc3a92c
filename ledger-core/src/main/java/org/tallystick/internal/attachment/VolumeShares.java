package org.tallystick.internal.attachment;

import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.SafeText;
import org.tallystick.spi.storage.AttachmentStore;

/**
 * Divides a node's room for attachments and their readings among organisations, in bytes and in files. Half is open to all. The other half is reserved
 * in equal parts for the organisations that the node holds for or has files of, so one alone can use everything. Thread-safe.
 */
final class VolumeShares {
    /** What a file can take beyond its size, since a file system gives whole blocks. */
    static final int BLOCK = 4 << 10;

    /** File systems commonly have one inode for this many bytes. */
    private static final int BYTES_AN_INODE = 16 << 10;

    private static final int TAG_DIGITS = 16;

    private record Use(long files, long bytes) {
        static final Use NONE = new Use(0, 0);

        Use plus(Use other) {
            return new Use(files + other.files, bytes + other.bytes);
        }
    }

    private final AttachmentStore store;
    private final Set<String> rejected = new ConcurrentSkipListSet<>(); // by name
    private final Map<String, Use> used = new HashMap<>(); // by tag; guarded by this, as what follows
    private Set<String> consented = Set.of();

    VolumeShares(AttachmentStore store) {
        this.store = store;
    }

    /** Stands for an organisation in the names of files. */
    static String tagOf(String organisation) {
        return Sha256.hash(Bytes.utf8(organisation)).toHex().substring(0, TAG_DIGITS);
    }

    /** Reserves room for these organisations, also before they have a file. */
    synchronized void shareAmong(Collection<String> organisations) {
        consented = organisations.stream().map(VolumeShares::tagOf).collect(Collectors.toSet());
    }

    /** Counts room that is about to be used, unless that would take reserved room of another organisation. */
    synchronized void take(String organisation, long files, long bytes) throws IOException {
        requireRoom(organisation, files, bytes);
        count(tagOf(organisation), files, bytes);
    }

    /** Throws if an organisation could not {@link #take} this room. */
    synchronized void requireRoom(String organisation, long files, long bytes) throws IOException {
        String tag = tagOf(organisation);
        Use wanted = new Use(files, bytes);
        long allBytes =
                store.freeBytes() + used.values().stream().mapToLong(Use::bytes).sum();
        long allFiles = Math.min(SealedFiles.MAX_FILES, allBytes / BYTES_AN_INODE);
        if (!fits(tag, wanted, Use::bytes, allBytes) || (files > 0 && !fits(tag, wanted, Use::files, allFiles))) {
            rejected.add(organisation);
            throw new IOException(
                    SafeText.line(organisation) + " has used up its share of this node's room for attachments");
        }
    }

    private boolean fits(String tag, Use wanted, ToLongFunction<Use> measure, long capacity) {
        Set<String> others = new HashSet<>(consented);
        others.addAll(used.keySet());
        others.remove(tag);
        long reserve = capacity / 2 / (others.size() + 1);
        long own = measure.applyAsLong(used.getOrDefault(tag, Use.NONE).plus(wanted));
        long keptForOthers = others.stream()
                .mapToLong(other -> Math.max(reserve, measure.applyAsLong(used.getOrDefault(other, Use.NONE))))
                .sum();
        return own <= Math.max(reserve, capacity - keptForOthers);
    }

    /** Counts room that is in use already, or with negative numbers room that has become free. */
    synchronized void count(String tag, long files, long bytes) {
        used.merge(tag, new Use(files, bytes), Use::plus);
        used.remove(tag, Use.NONE);
    }

    /** An organisation has stored a whole file, which ends the warning about it. */
    void stored(String organisation) {
        rejected.remove(organisation);
    }

    List<String> warnings() {
        return rejected.stream()
                .map(organisation ->
                        "This node has rejected an attachment or a reading because " + SafeText.line(organisation)
                                + " has used up its share of the room. Enlarge the volume of the attachments, or ask that"
                                + " organisation to erase some.")
                .toList();
    }
}
