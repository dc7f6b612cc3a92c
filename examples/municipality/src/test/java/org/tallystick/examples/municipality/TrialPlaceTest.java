package org.tallystick.examples.municipality;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class TrialPlaceTest {
    @Test
    void theSettingListsNamesWithAddresses() {
        assertThat(TrialPlace.parse("")).isEmpty();
        assertThat(TrialPlace.parse("Den Haag=http://127.0.0.1:1/; Delft=https://delft.example"))
                .containsExactly(
                        new TrialPlace("Den Haag", "http://127.0.0.1:1"),
                        new TrialPlace("Delft", "https://delft.example"));
    }

    @Test
    void aLinkGoesOnlyToTheWeb() {
        assertThatThrownBy(() -> TrialPlace.parse("Delft=javascript:alert(1)")).hasMessageContaining("NAME=URL");
        assertThatThrownBy(() -> TrialPlace.parse("Delft")).hasMessageContaining("NAME=URL");
    }
}
