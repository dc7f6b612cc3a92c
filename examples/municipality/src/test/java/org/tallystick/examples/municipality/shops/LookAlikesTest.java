package org.tallystick.examples.municipality.shops;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LookAlikesTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "Fietsen van Dam", "FIETSEN VAN DAM", "Fietsen  vanDam", "F i e t s e n van Dam",
                        "Fietsen-van-Dam B.V.", "Van Dam Fietsen",
                "Fíetsen van Dám", "Fіеtѕеn vаn Dаm", "Fietsen νan Dam", "F1et5en van Darn", "Fletsen van Dam",
                        "Fietsen van Damm",
                "Fietsen van den Dam 2 Fietsen van Dam", "Fietsen van Dam Noord", "Ｆｉｅｔｓｅｎ van Dam",
                        "Fiet\u200bsen van Dam", "Fiesten van Dam"
            })
    void aDisguisedNameIsAlike(String name) {
        assertThat(LookAlikes.areAlike("Fietsen van Dam", name)).isTrue();
        assertThat(LookAlikes.areAlike(name, "Fietsen van Dam")).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "Fietsen van Dam, Fietsen de Boer",
        "Fietsen van Dam, Kleding van Dam",
        "Hema, Zeeman",
        "Tol, Bol",
        "Sport, Sporthuis Jansen"
    })
    void otherNamesAreNot(String one, String other) {
        assertThat(LookAlikes.areAlike(one, other)).isFalse();
    }

    @Test
    void aShortNameWhollyInAnotherScriptIsAlike() {
        assertThat(LookAlikes.areAlike("HEMA", "НЕМА")).isTrue();
        assertThat(LookAlikes.areAlike("HEMA", "ΗΕΜΑ")).isTrue();
    }

    @Test
    void noticesLettersThatItCannotJudge() {
        assertThat(LookAlikes.hasUnusualLetters("Ꭰam")).isTrue();
        assertThat(LookAlikes.hasUnusualLetters("Café Yıldız & Søn, Łódź")).isFalse();
    }
}
