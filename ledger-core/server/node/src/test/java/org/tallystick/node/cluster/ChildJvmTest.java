package org.tallystick.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
class ChildJvmTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** Echoes each line, preceded by its argument, an environment variable and a property. Throws on the line "fail". */
    static final class EchoProgram {
        public static void main(String[] arguments) throws IOException {
            BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
            for (String line = input.readLine(); line != null; line = input.readLine()) {
                if (line.equals("fail")) {
                    throw new IOException("asked to fail");
                }
                System.out.println(
                        String.join(" ", arguments[0], System.getenv("COLOUR"), System.getProperty("shape"), line));
            }
        }
    }

    /** Prints a line, and never ends. */
    static final class EndlessProgram {
        public static void main(String[] arguments) throws InterruptedException {
            System.out.println("started");
            new CountDownLatch(1).await();
        }
    }

    private static ChildJvm.Command small(Class<?> program) {
        return ChildJvm.command(program).jvmOptions("-Xmx32m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");
    }

    @Test
    void aChildGetsItsArgumentsAndRespondsUntilItsInputEnds() throws IOException {
        ChildJvm.Command command = small(EchoProgram.class)
                .arguments(42)
                .environment("COLOUR", "red")
                .jvmOptions("-Dshape=round")
                .exitsOnEndOfInput();
        try (ChildJvm child = command.start()) {
            assertThat(child.ask("ball")).isEqualTo("42 red round ball");

            assertThat(child.stop(TIMEOUT)).isTrue();
            assertThat(child.process().exitValue()).isZero();
        }
    }

    @Test
    void aChildStartsAlsoIfItsEnvironmentNamesAnotherCollector(@TempDir Path directory) throws IOException {
        try (ChildJvm child = small(EchoProgram.class)
                .arguments(42)
                .environment("JAVA_TOOL_OPTIONS", "-XX:+UseG1GC -Dshape=round")
                .errorsTo(directory.resolve("child.log"))
                .start()) {
            assertThat(child.ask("ball")).endsWith("round ball");
        }
    }

    @Test
    void aChildThatFailsIsReportedWithItsException(@TempDir Path directory) {
        try (ChildJvm child = small(EchoProgram.class)
                .errorsTo(directory.resolve("logs/child.log"))
                .start()) {
            assertThatThrownBy(() -> child.ask("fail"))
                    .isInstanceOf(IOException.class)
                    .hasMessageEndingWith("asked to fail");
        }
    }

    @Test
    void aChildThatIgnoresTheEndOfItsInputIsKilled() {
        List<String> lines = new CopyOnWriteArrayList<>();
        try (ChildJvm child = small(EndlessProgram.class).onLine(lines::add).start()) {
            await().atMost(TIMEOUT).until(() -> lines.contains("started"));

            assertThat(child.stop(Duration.ofMillis(10))).isFalse();
            assertThat(child.isAlive()).isFalse();
        }
    }
}
