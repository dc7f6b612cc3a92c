package org.tallystick.examples.municipality;

import org.junit.jupiter.api.Test;
import org.tallystick.testkit.Wording;

class OffersTest {
    @Test
    void hasItsWordsInBothLanguages() {
        Wording.check(new Offers(), "en", "nl");
    }
}
