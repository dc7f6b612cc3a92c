package org.tallystick.contracts.entitlement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.contracts.entitlement.SchemeRecords.Product;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.contracts.entitlement.SchemeRecords.Town;

class IdentifiersTest {
    @Test
    void aSchemeBelongsToTheTownOfItsFirstName() {
        assertThat(new Scheme("den-haag/Ooievaars_pas/2026").town()).isEqualTo(new Town("den-haag"));
        assertThat(new Scheme("delft").town()).isEqualTo(new Town("delft"));
    }

    @Test
    void aNameIsNoFreeTextAndNoImpossibleScope() {
        for (String name : List.of("", "/delft", "delft/", "delft//sport", "Jan de Vries", "d\u00e9lft")) {
            assertThatIllegalArgumentException().as(name).isThrownBy(() -> new Scheme(name));
        }
        assertThatIllegalArgumentException().isThrownBy(() -> new Town("delft/sport"));
        assertThatIllegalArgumentException().isThrownBy(() -> new Product("for Jan"));
    }
}
