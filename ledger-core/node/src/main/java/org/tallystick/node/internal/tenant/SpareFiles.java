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

/**
 * Small files that are made while the disk has room, to replace others when it is full. A spare is overwritten in place and then
 * renamed, which needs no new block unless the file system copies on write. Removing a large file in reserve would not do: the
 * stalled tenants would race for its room. Callers use it one at a time.
 */
record SpareFiles(Path directory) {
    /** One would do if no other writer ever took the block that a replaced file gives back. */
    static final int COUNT = 8;

    private static final int BYTES = 4 << 10;

    private List<Path> places() {
        return IntStream.range(0, COUNT)
                .mapToObj(number -> directory.resolve("spare-" + number))
                .toList();
    }

    /** Makes the spares that are missing, as far as there is room. */
    void replenish() {
        try {
            for (Path spare : places()) {
                if (Files.notExists(spare)) {
                    FileTrees.write(spare, " ".repeat(BYTES));
                }
            }
        } catch (IOException e) {
            LoggerFactory.getLogger(SpareFiles.class).debug("no further spare file can be made", e);
        }
    }

    /** Replaces a file in one step, as {@link FileTrees#write} does. Returns false, and changes nothing, if no spare is left. */
    boolean replace(Path file, String text) throws IOException {
        Optional<Path> spare = places().stream().filter(Files::exists).findFirst();
        if (spare.isEmpty()) {
            return false;
        }
        try (RandomAccessFile out = new RandomAccessFile(spare.get().toFile(), "rw")) {
            out.write(text.getBytes(StandardCharsets.UTF_8));
            out.setLength(out.getFilePointer());
            out.getFD().sync();
        }
        FileTrees.rename(spare.get(), file);
        return true;
    }
}
