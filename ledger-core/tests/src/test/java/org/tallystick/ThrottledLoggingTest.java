package org.tallystick;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Any warning or error can repeat, so the library logs none with a plain SLF4J logger. */
@Tag("architecture")
class ThrottledLoggingTest {
    private static final Pattern WARNING = Pattern.compile("\\.(warn|error)\\(");

    /** The mechanism itself, the contracts' log with its own rate limit, and the CLI, whose backend counts repetitions. */
    private static final Pattern EXEMPT =
            Pattern.compile(".*/(ThrottledLogger\\.java|AsyncContractLog\\.java|server/cli/.*)");

    @Test
    void everyWarningGoesThroughAThrottledLogger() throws IOException {
        List<Path> sources = new ArrayList<>();
        for (String module : List.of("ledger-core", "p2p", "storage", "consensus")) {
            addSources(Path.of("..", module), sources);
        }
        List<Path> plain = new ArrayList<>();
        for (Path source : sources) {
            String text = Files.readString(source);
            if (text.contains("LoggerFactory.getLogger(")
                    && WARNING.matcher(text).find()) {
                plain.add(source);
            }
        }

        assertThat(sources).hasSizeGreaterThan(500);
        assertThat(plain)
                .as("use ThrottledLogger.of instead of LoggerFactory.getLogger")
                .isEmpty();
    }

    /** Skips build output, which other modules are writing. */
    private static void addSources(Path path, List<Path> sources) throws IOException {
        String name = path.toString().replace('\\', '/');
        if (name.endsWith(".java") && !EXEMPT.matcher(name).matches()) {
            sources.add(path);
        } else if (Files.isDirectory(path) && !name.endsWith("/target") && !name.endsWith("/src/test")) {
            try (Stream<Path> children = Files.list(path)) {
                for (Path child : children.toList()) {
                    addSources(child, sources);
                }
            }
        }
    }
}
