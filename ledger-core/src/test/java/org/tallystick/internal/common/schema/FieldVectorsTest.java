package org.tallystick.internal.common.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.Bytes;
import org.tallystick.schema.FieldType.Basic;

/** Dates, months, durations and decimals, against the vectors that the JavaScript client is tested with too. */
class FieldVectorsTest {
    @ParameterizedTest
    @EnumSource(names = {"DATE", "MONTH", "DURATION", "DECIMAL"})
    void aValueHasOneTextAndOneEncodingAndBothSortAlike(Basic type) throws Exception {
        for (List<String> vector : vectors("value", type)) {
            assertThat(codec(type).encode(ValueJson.parse(type, vector.get(0))).toHex())
                    .isEqualTo(vector.get(1));
            assertThat(ValueJson.scalar(codec(type).decode(Bytes.fromHex(vector.get(1)))))
                    .isEqualTo(vector.get(0));
        }
        assertThat(vectors("value", type).stream()
                        .map(vector -> Bytes.fromHex(vector.get(1)))
                        .toList())
                .isNotEmpty()
                .isSorted();
        assertThat(vectors("value", type).stream()
                        .map(vector -> ValueJson.parse(type, vector.get(0)))
                        .toList())
                .isSorted();
        for (List<String> vector : vectors("alias", type)) {
            assertThat(ValueJson.scalar(ValueJson.parse(type, vector.get(0)))).isEqualTo(vector.get(1));
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"DATE", "MONTH", "DURATION", "DECIMAL"})
    void otherTextsAndBytesAreRejected(Basic type) throws Exception {
        for (List<String> vector : vectors("bad-text", type)) {
            assertThatIllegalArgumentException()
                    .as(vector.get(0))
                    .isThrownBy(() -> ValueJson.parse(type, vector.get(0)));
        }
        for (List<String> vector : vectors("bad-bytes", type)) {
            assertThatExceptionOfType(MalformedException.class)
                    .isThrownBy(() -> codec(type).decode(Bytes.fromHex(vector.get(0))));
        }
    }

    @Test
    void aValueOutOfRangeIsRejectedWithItsField() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> codec(Basic.DATE).encode(LocalDate.MAX))
                .withMessage("field is in the year 999999999; possible are the years 1 to 9999");
        assertThatIllegalArgumentException().isThrownBy(() -> codec(Basic.MONTH).encode(YearMonth.of(0, 12)));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> codec(Basic.DURATION).encode(Duration.ofNanos(1)))
                .withMessageContaining("truncatedTo");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> codec(Basic.DURATION).encode(Duration.ofSeconds(Long.MAX_VALUE)));
    }

    @SuppressWarnings("unchecked")
    private static ValueCodec<Object> codec(Basic type) {
        return (ValueCodec<Object>) ValueCodec.of(type, Binding.GENERIC, "field");
    }

    /** The words after the kind and the type, of each line that has these. */
    private static List<List<String>> vectors(String kind, Basic type) throws IOException {
        String start = kind + " " + type.name().toLowerCase(Locale.ROOT) + " ";
        try (InputStream in = FieldVectorsTest.class.getResourceAsStream("/formats/fields.txt")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.startsWith(start))
                    .map(line -> List.of(line.substring(start.length()).split(" ")))
                    .toList();
        }
    }
}
