package org.tallystick.examples.municipality.statements;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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
        assertThat(WorkerNames.mayBeOne(first, second)).isEqualTo(mayBeOne);
        assertThat(WorkerNames.mayBeOne(second, first)).isEqualTo(mayBeOne);
    }
}
