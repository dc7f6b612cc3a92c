package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A file that should be small is refused without being read into the heap. */
class OversizedFilesTest extends Terminal {
    /** More than an array can hold, so that reading it fails at once. */
    private static final long SPARSE_BYTES = 3L << 30;

    @ParameterizedTest
    @CsvSource({"n/tallystick.properties, status", "card.json, create town card.json"})
    void theRefusalNamesTheFileAndItsLimit(String name, String command) throws IOException {
        Files.createDirectory(directory.resolve("n"));
        Path file = directory.resolve(name);
        try (RandomAccessFile out = new RandomAccessFile(file.toFile(), "rw")) {
            out.setLength(SPARSE_BYTES);
        }

        assertThat(type("n", command).err()).contains(file.getFileName().toString(), "the limit of 4 MiB");
    }
}
