package org.tallystick.examples.municipality;

import org.junit.jupiter.api.Test;
import org.tallystick.testkit.SchemaWording;

class OffersTest {
    @Test
    void hasItsWordsInBothLanguages() {
        SchemaWording.check(new Offers(), "en", "nl");
    }
}
