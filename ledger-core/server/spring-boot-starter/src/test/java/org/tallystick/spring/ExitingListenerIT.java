package org.tallystick.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.fixtures.Programs;

/** Runs {@link Quitter} as a process, and without the libraries that a host need not have. */
@Timeout(240)
class ExitingListenerIT {
    private static final String OPTIONAL =
            "(flyway|liquibase|postgresql|h2|HikariCP|hibernate|aspectj|spring-(jdbc|tx|orm|modulith)|jakarta|jackson|micrometer).*[.]jar";

    @Test
    void aListenerThatExitsIsNotWaitedFor() throws Exception {
        String classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> !new File(entry).getName().matches(OPTIONAL))
                .collect(Collectors.joining(File.pathSeparator));
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();

        Programs.Ended ended = Programs.attempt(
                new ProcessBuilder(java, "-XX:TieredStopAtLevel=1", "-cp", classPath, Quitter.class.getName()));

        assertThat(ended.output()).contains("closed: true");
        assertThat(ended.code()).isEqualTo(Quitter.STATUS);
    }
}
