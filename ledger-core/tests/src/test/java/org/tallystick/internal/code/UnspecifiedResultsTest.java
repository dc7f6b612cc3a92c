package org.tallystick.internal.code;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The test harness compares a call with plain Java only if the defaults of the machine cannot change the result. */
@Tag("slow")
class UnspecifiedResultsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | text.toLowerCase()
            true  | Optional.of(text).map(String::toUpperCase)
            true  | text.getBytes()
            true  | new String(new byte[1])
            true  | String.format("%,d", 1000)
            true  | String.format(Locale.ROOT, "%n")
            true  | text.formatted(1000)
            true  | System.lineSeparator()
            true  | java.time.Instant.EPOCH.until(java.time.Instant.MAX, java.time.temporal.ChronoUnit.MILLIS)
            true  | java.time.temporal.ChronoUnit.MILLIS.between(java.time.Instant.EPOCH, java.time.Instant.MAX)
            false | text.toLowerCase(Locale.ROOT).toUpperCase(Locale.ROOT).getBytes(java.nio.charset.StandardCharsets.UTF_8)
            """)
    void findsTheUseOfADefault(boolean isFound, String expression) {
        Compiled compiled = Compiled.of("class Shop extends RecordContract { Shop() { super(\"shop\", 1); }"
                + " static Object run(String text) { return " + expression + "; } }");

        assertThat(UnspecifiedResults.arePossibleIn(compiled.code("Shop"))).isEqualTo(isFound);
    }
}
