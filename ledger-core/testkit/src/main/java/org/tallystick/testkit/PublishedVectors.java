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
import org.tallystick.support.Experimental;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Third-party test vectors, read from the directory set by the system property that {@link Required} checks. */
@Experimental
public final class PublishedVectors {
    private PublishedVectors() {}

    /** Skips a test class, stating the reason, if no vector directory is configured. */
    @Target(ElementType.TYPE)
    @Retention(RetentionPolicy.RUNTIME)
    @EnabledIfSystemProperty(
            named = "tallystick.vectors",
            matches = ".+",
            disabledReason = "no published test vectors: give their directory with -Dtallystick.vectors=DIR")
    public @interface Required {}

    /** Reads a JSON file by its path relative to the vector directory. */
    public static JsonNode read(String name) throws IOException {
        return read(directory().resolve(name));
    }

    /** Reads a JSON file. */
    public static JsonNode read(Path file) throws IOException {
        return new ObjectMapper().readTree(Files.readString(file));
    }

    /** Lists all files under a folder of the vector directory, sorted by name. */
    public static List<Path> files(String folder) throws IOException {
        try (Stream<Path> walk = Files.walk(directory().resolve(folder))) {
            return walk.filter(Files::isRegularFile).sorted().toList();
        }
    }

    private static Path directory() {
        return Path.of(System.getProperty("tallystick.vectors"));
    }
}
