package org.tallystick.node.internal.tenant;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.slf4j.LoggerFactory;
import org.tallystick.support.AtomicFiles;

/**
 * Preallocated files that allow records to be replaced on a full disk.
 *
 * <p>A spare is overwritten in place and then renamed, which needs no new block except on copy-on-write file systems. Deleting
 * a large ballast file would not work, because stalled tenants would race for the freed space. Not thread-safe.
 */
record SpareFiles(Path directory) {
    /** More than one, because another writer may take the disk block that a replaced file frees. */
    static final int COUNT = 8;

    private static final int BYTES = 4 << 10;

    private List<Path> paths() {
        return IntStream.range(0, COUNT)
                .mapToObj(number -> directory.resolve("spare-" + number))
                .toList();
    }

    /** Creates missing spares as space permits. */
    void replenish() {
        try {
            for (Path spare : paths()) {
                if (Files.notExists(spare)) {
                    AtomicFiles.replaceText(spare, " ".repeat(BYTES));
                }
            }
        } catch (IOException e) {
            LoggerFactory.getLogger(SpareFiles.class).debug("cannot create another spare file", e);
        }
    }

    /** Atomically replaces a file, like {@link AtomicFiles#replaceText}. Returns false, without changes, if no spare is left. */
    boolean replace(Path file, String text) throws IOException {
        Optional<Path> spare = paths().stream().filter(Files::exists).findFirst();
        if (spare.isEmpty()) {
            return false;
        }
        try (RandomAccessFile out = new RandomAccessFile(spare.get().toFile(), "rw")) {
            out.write(text.getBytes(StandardCharsets.UTF_8));
            out.setLength(out.getFilePointer());
        }
        AtomicFiles.syncContent(spare.get());
        AtomicFiles.rename(spare.get(), file);
        return true;
    }
}
