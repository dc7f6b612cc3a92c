package org.tallystick.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@link Quitter} as a process, and without the libraries that a host need not have. */
@Timeout(240)
class ExitingListenerIT {
    private static final String OPTIONAL =
            "(flyway|liquibase|postgresql|h2|HikariCP|hibernate|aspectj|spring-(jdbc|tx|orm)|jakarta|jackson).*[.]jar";

    @Test
    void aListenerThatExitsIsNotWaitedFor(@TempDir Path directory) throws Exception {
        String classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> !new File(entry).getName().matches(OPTIONAL))
                .collect(Collectors.joining(File.pathSeparator));
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        Path output = directory.resolve("output");
        Process process = new ProcessBuilder(java, "-XX:TieredStopAtLevel=1", "-cp", classPath, Quitter.class.getName())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            int status = process.waitFor();

            assertThat(Files.readString(output)).contains("closed: true");
            assertThat(status).isEqualTo(Quitter.STATUS);
        } finally {
            process.destroyForcibly();
        }
    }
}
