package org.tallystick.contracts.entitlement;

import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.tallystick.testkit.ReleasedSchemas;
import org.tallystick.testkit.SchemaWording;

class EntitlementTest {
    @Test
    void peopleCanReadAllOfItInEnglishAndDutch() {
        SchemaWording.check(new Entitlement(), "en", "nl");
    }

    @Test
    void itsEncodingIsTheReleasedOne() throws Exception {
        ReleasedSchemas.check(new Entitlement(), Path.of("src/test/resources/schemas"));
    }

    @Test
    void aShopHasBetweenADayAndAYearForALateSale() {
        assertThatIllegalArgumentException().isThrownBy(() -> new Entitlement(new Entitlement.Settings(1, 0)));
        assertThatIllegalArgumentException().isThrownBy(() -> new Entitlement(new Entitlement.Settings(1, 367)));
    }
}
