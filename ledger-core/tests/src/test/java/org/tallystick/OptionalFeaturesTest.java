package org.tallystick;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The classes that every transaction passes through know optional features only as policies. */
@Tag("architecture")
class OptionalFeaturesTest {
    private static final Pattern FEATURE = Pattern.compile(
            "(fee|tip|sponsor|tariff|economy|quota|member|membership|organisation|stake|staking|attachment|tenant|bridge"
                    + "|approval|group)s?");

    /** Splits at everything but letters, and within camel case. */
    private static final Pattern WORD_BOUNDARY = Pattern.compile("[^A-Za-z]+|(?<=[a-z])(?=[A-Z])");

    @ParameterizedTest
    @ValueSource(strings = {"execution/Execution", "node/mempool/Mempool", "node/mempool/TransactionAdmission"})
    void theSourceNamesNoOptionalFeature(String name) throws IOException {
        String source = Files.readString(Path.of("src/main/java/org/tallystick/internal", name + ".java"));

        assertThat(featuresIn(source))
                .as("move the rule into a ChargingPolicy, AdmissionPolicy, AdmissionFilter or SystemContract")
                .isEmpty();
    }

    @Test
    void aFeatureIsFoundInImportsAndIdentifiers() {
        assertThat(featuresIn("import internal.fees.X; if (hasMembers() || OVER_QUOTA == null) rememberFinal();"))
                .containsExactly("fees", "members", "quota");
    }

    private static List<String> featuresIn(String source) {
        return WORD_BOUNDARY
                .splitAsStream(source)
                .map(word -> word.toLowerCase(Locale.ROOT))
                .filter(word -> FEATURE.matcher(word).matches())
                .toList();
    }
}
