package org.tallystick.examples.municipality.statements;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.examples.municipality.statements.WorkerNames.ComparedName;

class WorkerNamesTest {
    @ParameterizedTest
    @ValueSource(strings = {"José de Vries", "VRIES, Jose de", " jose  de-vries ", "Jo\u200bsé de Vries"})
    void orderCaseAccentsAndSignsMakeNoOtherWorker(String name) {
        assertThat(WorkerNames.key(name)).isEqualTo("de jose vries");
    }

    @ParameterizedTest
    @CsvSource({
        "Jan de Vries, J. de Vries, true",
        "Jan de Vries, Jan Vries, true",
        "Jan van der Berg, J. v.d. Berg, true",
        "Jan Pieter Bakker, Jan Bakker, true",
        "Anna Jansen, Anna Janssen, true",
        "Anna Jansen, \u0410nna Jansen, true",
        "Jan de Vries, Vries Jan de, false",
        "Jan de Vries, P. de Vries, false",
        "Jan de Vries, Jan de Boer, false",
        "Anna, Emma, false"
    })
    void noticesNamesThatMayBeOnePersons(String first, String second, boolean mayBeOne) {
        assertThat(ComparedName.of(first).mayBeOneWith(ComparedName.of(second))).isEqualTo(mayBeOne);
        assertThat(ComparedName.of(second).mayBeOneWith(ComparedName.of(first))).isEqualTo(mayBeOne);
    }

    /** Name comparison is quadratic in the number of letters, and this character expands to 18. */
    @Test
    void noCharacterMakesANameLongerToCompare() {
        ComparedName name = ComparedName.of("\ufdfa".repeat(WorkerNames.MAX_LENGTH));

        assertThat(List.of(name.key(), name.asTyped().letters(), name.ofKey().letters()))
                .allMatch(letters -> letters.length() <= 256);
    }
}
