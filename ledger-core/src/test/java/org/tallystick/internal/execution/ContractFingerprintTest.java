package org.tallystick.internal.execution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.contract.Contract;
import org.tallystick.contract.RecordContract;
import org.tallystick.model.Hash;

class ContractFingerprintTest {
    private static final String SOURCE = """
            import org.tallystick.contract.*;
            public class Till extends RecordContract {
                enum Size { SMALL, MEDIUM, LARGE }
                @Label(in = "en", value = "Pay") record Pay(Size size) implements Call<Long> {}
                public Till() {
                    super("till", 1);
                    call(Pay.class, (pay, context) -> Prices.of(pay.size()));
                }
            }
            class Prices {
                /*first*/
                static long of(Till.Size size) {
                    java.util.function.LongSupplier tax = () -> ("tax " + size).length();
                    return switch (size) { case LARGE -> 30 + tax.getAsLong(); case SMALL -> 10; default -> 20; };
                }
                /*last*/
            }
            """;
    private static final String MOVED =
            "static Runnable other(Till.Size size) { switch (size) { case SMALL: return () -> {}; } return null; }";

    @TempDir
    private Path directory;

    private Hash fingerprint(String source, String... flags) throws Exception {
        Path folder = Files.createTempDirectory(directory, "build");
        Path file = Files.writeString(folder.resolve("Till.java"), source);
        Path library = Path.of(Contract.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        String[] words = Stream.concat(
                        Stream.of(flags), Stream.of("-proc:none", "-cp", library.toString(), file.toString()))
                .toArray(String[]::new);
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, words))
                .isZero();
        try (URLClassLoader loader = new URLClassLoader(
                new URL[] {folder.toUri().toURL()}, getClass().getClassLoader())) {
            return ContractFingerprint.of(
                    (Contract<?>) loader.loadClass("Till").getConstructor().newInstance());
        }
    }

    /** The build runs this with several JDKs; ledgers hold such values, so they never change. */
    @Test
    void itIsTheSameWithEveryCompiler() throws Exception {
        assertThat(fingerprint(SOURCE, "--release", "17"))
                .hasToString("7250ebb634e2540d45ccf52fd6085cc7bbefa33c4e2c9dd2503f689809030c29");
    }

    @Test
    void flagsLayoutLabelsAndTheOrderOfMethodsDoNotCount() throws Exception {
        String other = SOURCE.replace("/*last*/", MOVED)
                .replace("\"Pay\"", "\"Pay now\"")
                .replace("\n", "\n\n");

        assertThat(fingerprint(other, "-g", "-parameters"))
                .isEqualTo(fingerprint(SOURCE.replace("/*first*/", MOVED), "-g:none"));
    }

    @Test
    void everyChangeOfBehaviourCountsAlsoInAnotherClass() throws Exception {
        List<Hash> all = new ArrayList<>();
        for (String source : List.of(
                SOURCE,
                SOURCE.replace("30 +", "30 -"),
                SOURCE.replace("10;", "11;"),
                SOURCE.replace("class Prices {", "class Prices<VALUE> { java.util.Map<?, VALUE> all;"),
                SOURCE.replace("\"tax ", "\"tax: "),
                SOURCE.replace("case SMALL", "case MEDIUM"),
                SOURCE.replace("record Pay", "@AlwaysPossible record Pay"))) {
            all.add(fingerprint(source));
        }

        assertThat(all).doesNotHaveDuplicates();
    }

    private static final class Fee<T> extends RecordContract {
        @SuppressWarnings("UnusedVariable") // the fingerprint reads it
        final List<T> settings;

        Fee(T setting) {
            super("fee", 1);
            settings = List.of(setting);
        }
    }

    @Test
    void settingsCountAndUnknownOnesAreRejected() {
        assertThat(ContractFingerprint.of(new Fee<>(1L)))
                .isEqualTo(ContractFingerprint.of(new Fee<>(1L)))
                .isNotEqualTo(ContractFingerprint.of(new Fee<>(2L)));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ContractFingerprint.of(new Fee<>(new Object())))
                .withMessageContaining("the field settings");
    }
}
