package org.tallystick.application.internal.signin;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class StaffNamesTest {
    @Test
    void aNameStandsOnOneLineWithoutInvisibleCharacters() {
        String turnsDirection = Character.toString(0x202e);
        assertThat(StaffNames.cleaned(" Zoë\r\n de" + turnsDirection + "\tVries\0"))
                .isEqualTo("Zoë de Vries");
    }

    @Test
    void aLongNameIsCutBetweenCharacters() {
        String wide = Character.toString(0x20000);
        assertThat(StaffNames.cleaned(wide.repeat(500))).isEqualTo(wide.repeat(StaffNames.MAX_LENGTH));
    }
}
