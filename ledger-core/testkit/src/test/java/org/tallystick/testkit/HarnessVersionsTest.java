package org.tallystick.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Event;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateValue;
import org.tallystick.internal.code.CodePackager;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractCode;
import org.tallystick.model.Hash;

/** Tests contract upgrades in the test harness. */
class HarnessVersionsTest {
    private static final AccountId SENDER = new AccountId(Hash.ZERO);

    /** The settings simulate a code change: each version increments by its version number. */
    public static final class Counter extends RecordContract {
        public record Settings(int version) {}

        public record Count() implements Call<Long> {}

        public record Counted(long total, long step) implements Event {}

        private final StateValue<Long> total = value("total", Long.class);

        public Counter() {
            this(new Settings(1));
        }

        public Counter(Settings settings) {
            super("counter", settings.version(), settings);
            call(Counter.Count.class, (count, context) -> {
                long next = total.get(context).orElse(0L) + settings.version();
                total.set(context, next);
                return next;
            });
        }
    }

    /** Drops the event. */
    public static final class Silent extends RecordContract {
        public record Count() implements Call<Long> {}

        public Silent() {
            super("counter", 2);
            value("total", Long.class);
            call(Silent.Count.class, (count, context) -> 0L);
        }
    }

    /** Has it again, with its fields swapped. */
    public static final class Swapped extends RecordContract {
        public record Count() implements Call<Long> {}

        public record Counted(long step, long total) implements Event {}

        public Swapped() {
            super("counter", 3);
            value("total", Long.class);
            call(Swapped.Count.class, (count, context) -> 0L);
        }
    }

    private static Counter version(int number) {
        return new Counter(new Counter.Settings(number));
    }

    private static Path releasedJar(Path directory) throws IOException {
        Path jar = directory.resolve("counter-1.jar");
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
            for (Map.Entry<String, Bytes> file :
                    CodePackager.of(version(1)).classes().entrySet()) {
                out.putNextEntry(new ZipEntry(file.getKey().replace('.', '/') + ".class"));
                out.write(file.getValue().toArray());
            }
        }
        return jar;
    }

    @Test
    void aReleasedJarRunsWithTheSettingsThatTheTestNames(@TempDir Path directory) throws IOException, ContractRevert {
        Path jar = releasedJar(directory);
        ContractTestHarness harness = new ContractTestHarness(version(100));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> harness.startFrom(jar, Map.of("Conter", "{}")))
                .withMessageContaining("settings for [Conter]");

        harness.startFrom(jar, Map.of("Counter", "{\"version\": 7}"));

        assertThat(harness.call(SENDER, new Counter.Count())).isEqualTo(7);
    }

    @Test
    void aTestGoesFromAReleasedJarThroughKeptCodeToItsOwnClass(@TempDir Path directory)
            throws IOException, ContractRevert {
        Path jar = releasedJar(directory);
        ContractCode second = CodePackager.of(version(10));
        ContractTestHarness harness = new ContractTestHarness(version(100)).startFrom(jar);
        assertThat(harness.call(SENDER, new Counter.Count())).isEqualTo(1);
        harness.upgrade(second);
        assertThat(harness.call(SENDER, new Counter.Count())).isEqualTo(11);
        harness.upgrade(version(100));
        assertThat(harness.call(SENDER, new Counter.Count())).isEqualTo(111);

        assertThatIllegalStateException().isThrownBy(() -> harness.startFrom(second));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> harness.upgrade(version(100)))
                .withMessageContaining("not above 100");
    }

    @Test
    void aVersionIsHeldAgainstAllEarlierOnes() {
        ContractTestHarness harness = new ContractTestHarness(version(1));
        harness.upgrade(new Silent());
        assertThatIllegalArgumentException()
                .isThrownBy(() -> harness.upgrade(new Swapped()))
                .withMessageContaining("Counted");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new ContractTestHarness(new Swapped()).startFrom(CodePackager.of(version(1))))
                .withMessageContaining("Counted");
    }
}
