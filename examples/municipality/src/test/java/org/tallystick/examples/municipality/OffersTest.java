package org.tallystick.examples.municipality;

class OffersTest {
    @Test
    void hasItsWordsInBothLanguages() {
        Wording.check(new Offers(), "en", "nl");
    }
}
