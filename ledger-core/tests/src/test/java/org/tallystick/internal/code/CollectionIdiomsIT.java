package org.tallystick.internal.code;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.contract.Contract;
import org.tallystick.contract.ContractRevert;
import org.tallystick.internal.limiter.ExecutionLimitError;
import org.tallystick.internal.limiter.ExecutionLimiter;
import org.tallystick.model.Bytes;

/** The class files of {@link CollectionIdiomsTest} give the same results, in the same steps, on this JDK and on Java 25. */
class CollectionIdiomsIT {
    @Test
    void resultsAndStepsAreTheSameOnJava25(@TempDir Path directory) throws Exception {
        String home = System.getenv("JAVA_25_HOME");
        assumeTrue(home != null, "JAVA_25_HOME names no JDK 25; .ci/acceptance finds or installs one");
        Path jar = Files.write(
                directory.resolve("idioms.jar"),
                CollectionIdiomsTest.COMPILED.jar().toArray());
        Path output = directory.resolve("outcomes.txt");
        int count = CollectionIdiomsTest.IDIOMS.size();

        Process other = new ProcessBuilder(
                        Path.of(home, "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Outcomes.class.getName(),
                        jar.toString(),
                        String.valueOf(count),
                        output.toString())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log.txt").toFile())
                .start();
        try {
            List<String> here = Outcomes.of(jar, count);
            assertThat(other.waitFor(5, TimeUnit.MINUTES)).isTrue();
            assertThat(other.exitValue())
                    .as(Files.readString(directory.resolve("log.txt")))
                    .isZero();
            assertThat(Files.readAllLines(output)).containsExactlyElementsOf(here);
        } finally {
            other.destroyForcibly();
        }
    }

    /** Runs the idioms of a jar. */
    public static final class Outcomes {
        private Outcomes() {}

        public static void main(String[] arguments) throws IOException {
            Files.write(Path.of(arguments[2]), of(Path.of(arguments[0]), Integer.parseInt(arguments[1])));
        }

        static List<String> of(Path file, int count) throws IOException {
            ContractJar jar = ContractJar.read(Bytes.wrap(Files.readAllBytes(file)));
            Contract<?> contract = LoadedCode.load(CodePackager.ofJar(jar, "Idioms", Optional.empty()));
            List<String> outcomes = new ArrayList<>();
            for (int number = 0; number < count; number++) {
                Bytes query = Bytes.utf8("Ask\0" + number + "\0");
                ExecutionLimiter limiter = ExecutionLimiter.forQuery();
                String outcome;
                try {
                    outcome = limiter.run(() -> contract.query(query, key -> Optional.empty()))
                            .toHex();
                } catch (ContractRevert | RuntimeException e) {
                    outcome = e.getClass().getName();
                } catch (ExecutionLimitError e) {
                    outcome = e.getMessage();
                }
                outcomes.add(number + ": " + outcome + " in " + limiter.steps());
            }
            return outcomes;
        }
    }
}
