package org.tallystick.officefiles.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.tallystick.officefiles.UnreadableFileException;
import org.tallystick.officefiles.UnreadableFileException.Problem;

/** Creates, locates and corrupts files for the file reader tests. */
public final class SampleFiles {
    private SampleFiles() {}

    /** Reads a file, and uses what it read. */
    public interface FileUse {
        void accept(byte[] file) throws UnreadableFileException;
    }

    public static byte[] zip(Map<String, String> members) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (Map.Entry<String, String> member : new TreeMap<>(members).entrySet()) {
                zip.putNextEntry(new ZipEntry(member.getKey()));
                zip.write(member.getValue().getBytes(UTF_8));
            }
        }
        return bytes.toByteArray();
    }

    /** A file of the folder beside the published vectors; skips the test if it is absent. */
    public static byte[] input(String name) throws IOException {
        Path file = Path.of(System.getProperty("tallystick.vectors", "absent"))
                .resolveSibling("inputs")
                .resolve(name);
        assumeTrue(Files.exists(file), "no folder of inputs");
        return Files.readAllBytes(file);
    }

    public static void assertRejected(FileUse use, byte[] file, Problem problem) {
        assertThatThrownBy(() -> use.accept(file))
                .isInstanceOfSatisfying(
                        UnreadableFileException.class,
                        e -> assertThat(e.problem()).isEqualTo(problem));
    }

    /** Changes a few bytes, from a fixed seed. An unchecked exception fails the test. */
    public static void fuzz(byte[] original, int rounds, FileUse use) {
        Random random = new Random(20_022);
        int rejected = 0;
        for (int round = 0; round < rounds; round++) {
            byte[] file = original.clone();
            for (int changes = 1 + random.nextInt(2); changes > 0; changes--) {
                byte other = random.nextBoolean() ? file[random.nextInt(file.length)] : (byte) random.nextInt();
                file[random.nextInt(file.length)] = other;
            }
            try {
                use.accept(file);
            } catch (UnreadableFileException e) {
                rejected++;
            }
        }
        assertThat(rejected)
                .as("some corrupt files must reach the code behind the parser")
                .isLessThan(rounds);
    }

    /** One of 131,072 texts that have the same hash code. */
    public static String textWithOneHashCode(int number) {
        return IntStream.range(0, 17)
                .mapToObj(bit -> (number >> bit & 1) == 0 ? "Aa" : "BB")
                .collect(Collectors.joining());
    }

    /** The pieces with the numbers from 1, one after another. */
    public static String numbered(int count, IntFunction<String> piece) {
        return IntStream.rangeClosed(1, count).mapToObj(piece).collect(Collectors.joining());
    }
}
