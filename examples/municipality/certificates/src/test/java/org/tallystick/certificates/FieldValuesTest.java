package org.tallystick.certificates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.tallystick.certificates.contract.CertificateRecords.Definition;

class FieldValuesTest {
    private static final Definition EXTRACT = Delft.EXTRACT.definition();

    @Test
    void theAgeClaimChangesOnTheBirthday() {
        assertThat(isAdult("2009-01-02", "2027-01-01")).isEqualTo("false");
        assertThat(isAdult("2009-01-02", "2027-01-02")).isEqualTo("true");
        assertThat(isAdult("2008-02-29", "2026-02-28")).isEqualTo("false");
        assertThat(isAdult("2008-02-29", "2026-03-01")).isEqualTo("true");
        assertThat(isAdult("2060-01-01", "2027-01-01")).isEqualTo("false");
    }

    @Test
    void aValueThatDoesNotFitIsNamedByItsFieldOnly() {
        Map<String, List<String>> wrong = Map.of(
                "name", List.of("", "  ", "Eva\nis valid", "Eva" + (char) 0x202e, "Eva\ud800", "é".repeat(128)),
                "birth_date", List.of("2001-02-30", "3-2-2001", "0000-01-01", "+12001-02-03"),
                "residents", List.of("03", "-0", "1.5", "1".repeat(16), "٣"));
        wrong.forEach((field, values) -> values.forEach(value -> assertThatIllegalArgumentException()
                .as(value)
                .isThrownBy(() -> FieldValues.complete(EXTRACT, Delft.with(field, value), LocalDate.EPOCH))
                .withMessageStartingWith("the field " + field + " needs ")
                .withMessageNotContaining("Eva")));
    }

    @Test
    void aDerivedClaimCannotBeGivenAndNoFieldOmitted() {
        for (Map<String, String> values :
                List.of(Delft.with("adult", "true"), Delft.with("bsn", "1"), Map.of("name", "Eva"))) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> FieldValues.complete(EXTRACT, values, LocalDate.EPOCH));
        }
    }

    private static String isAdult(String born, String today) {
        return FieldValues.complete(EXTRACT, Delft.with("birth_date", born), LocalDate.parse(today))
                .get(4);
    }
}
