package org.tallystick.attachments.internal;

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
 * Per-organisation fair shares of a node's capacity for attachments and access logs, in bytes and files.
 *
 * <p>Half is a shared pool. The other half is reserved in equal parts for the organisations that the node stores for or has
 * files of, so a sole organisation can use all of it. Thread-safe.
 */
final class VolumeQuotas {
    /** Per-file overhead, because file systems allocate whole blocks. */
    static final int BLOCK = 4 << 10;

    /** A typical file system's bytes-per-inode ratio. */
    private static final int BYTES_PER_INODE = 16 << 10;

    private static final int TAG_DIGITS = 16;

    private record Usage(long files, long bytes) {
        static final Usage NONE = new Usage(0, 0);

        Usage plus(Usage other) {
            return new Usage(files + other.files, bytes + other.bytes);
        }
    }

    private final AttachmentStore store;
    private final Set<String> rejected = new ConcurrentSkipListSet<>(); // by name
    private final Map<String, Usage> used = new HashMap<>(); // by tag; guarded by this, as are the fields below
    private Set<String> consented = Set.of();

    VolumeQuotas(AttachmentStore store) {
        this.store = store;
    }

    /** Returns the tag that identifies an organisation in file names. */
    static String tagOf(String organisation) {
        return Sha256.hash(Bytes.utf8(organisation)).toHex().substring(0, TAG_DIGITS);
    }

    /** Reserves capacity for these organisations, even before they have a file. */
    synchronized void reserveFor(Collection<String> organisations) {
        consented = organisations.stream().map(VolumeQuotas::tagOf).collect(Collectors.toSet());
    }

    /** Allocates capacity, unless that would use another organisation's reservation. */
    synchronized void allocate(String organisation, long files, long bytes) throws IOException {
        requireCapacity(organisation, files, bytes);
        count(tagOf(organisation), files, bytes);
    }

    /** Throws if an organisation could not {@link #allocate} this capacity. */
    synchronized void requireCapacity(String organisation, long files, long bytes) throws IOException {
        String tag = tagOf(organisation);
        Usage wanted = new Usage(files, bytes);
        long allBytes = store.freeBytes()
                + used.values().stream().mapToLong(Usage::bytes).sum();
        long allFiles = Math.min(SealedFiles.MAX_FILES, allBytes / BYTES_PER_INODE);
        if (!fits(tag, wanted, Usage::bytes, allBytes) || (files > 0 && !fits(tag, wanted, Usage::files, allFiles))) {
            rejected.add(organisation);
            throw new IOException(
                    SafeText.line(organisation) + " has used up its quota of this node's space for attachments");
        }
    }

    private boolean fits(String tag, Usage wanted, ToLongFunction<Usage> measure, long capacity) {
        Set<String> others = new HashSet<>(consented);
        others.addAll(used.keySet());
        others.remove(tag);
        long reserve = capacity / 2 / (others.size() + 1);
        long own = measure.applyAsLong(used.getOrDefault(tag, Usage.NONE).plus(wanted));
        long keptForOthers = others.stream()
                .mapToLong(other -> Math.max(reserve, measure.applyAsLong(used.getOrDefault(other, Usage.NONE))))
                .sum();
        return own <= Math.max(reserve, capacity - keptForOthers);
    }

    /** Records capacity already in use, or releases it if the numbers are negative. */
    synchronized void count(String tag, long files, long bytes) {
        used.merge(tag, new Usage(files, bytes), Usage::plus);
        used.remove(tag, Usage.NONE);
    }

    /** Clears an organisation's warning after it has stored a complete file. */
    void stored(String organisation) {
        rejected.remove(organisation);
    }

    List<String> warnings() {
        return rejected.stream()
                .map(organisation ->
                        "This node has rejected an attachment or a read request because " + SafeText.line(organisation)
                                + " has used up its quota of the storage. Enlarge the attachment volume, or ask that"
                                + " organisation to erase some.")
                .toList();
    }
}
