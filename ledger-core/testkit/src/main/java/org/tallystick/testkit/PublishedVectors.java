package org.tallystick.testkit;

import java.io.IOException;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Test vectors that others have published, in the directory that the system property of {@link Required} names. */
public final class PublishedVectors {
    private PublishedVectors() {}

    /** Skips a test class, with the reason, when no directory of vectors is given. */
    @Target(ElementType.TYPE)
    @Retention(RetentionPolicy.RUNTIME)
    @EnabledIfSystemProperty(
            named = "tallystick.vectors",
            matches = ".+",
            disabledReason = "no published test vectors: give their directory with -Dtallystick.vectors=DIR")
    public @interface Required {}

    /** Reads a JSON file, named relative to the directory of vectors. */
    public static JsonNode read(String name) throws IOException {
        return read(directory().resolve(name));
    }

    /** Reads a JSON file. */
    public static JsonNode read(Path file) throws IOException {
        return new ObjectMapper().readTree(Files.readString(file));
    }

    /** All files below a folder of the directory of vectors, in order of their names. */
    public static List<Path> files(String folder) throws IOException {
        try (Stream<Path> walk = Files.walk(directory().resolve(folder))) {
            return walk.filter(Files::isRegularFile).sorted().toList();
        }
    }

    private static Path directory() {
        return Path.of(System.getProperty("tallystick.vectors"));
    }
}
