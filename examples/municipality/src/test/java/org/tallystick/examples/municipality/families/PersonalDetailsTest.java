package org.tallystick.examples.municipality.families;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.examples.municipality.Address;

class PersonalDetailsTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "Dijk 1, 9999 AB Kerfstede|Dijk|1|9999 AB|Kerfstede",
                "Dijk 12-A 9999ab Den Haag|Dijk|12-A|9999 AB|Den Haag",
                "1e Jan Steenstraat 5 hs, 1072 NA, Amsterdam|1e Jan Steenstraat|5 hs|1072 NA|Amsterdam",
                "Markt 1 B 2, 5211 JV 's-Hertogenbosch|Markt|1 B 2|5211 JV|'s-Hertogenbosch"
            })
    void anAddressIsSplit(String typed, String street, String number, String postcode, String place) {
        assertThat(PersonalDetails.address(typed)).contains(new Address(street, number, postcode, place));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "Dijk 1", "Dijk 1, Kerfstede", "Dijk, 9999 AB Kerfstede", "Dijk 1, 9999 AB"})
    void anIncompleteAddressIsRejected(String typed) {
        assertThat(PersonalDetails.address(typed)).isEmpty();
    }

    @Test
    void accentsCapitalsAndLeadingZerosDoNotCount() {
        assertThat(PersonalDetails.isSame("Zoë de Wit", "ZOE DEWIT")).isTrue();
        assertThat(PersonalDetails.isSame("Иван", "Олег")).isFalse();
        assertThat(PersonalDetails.clientNumber(" 00k7 ")).contains("K7");
    }
}
