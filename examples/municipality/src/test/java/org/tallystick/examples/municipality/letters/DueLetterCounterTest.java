package org.tallystick.examples.municipality.letters;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.contracts.entitlement.RightRecords.Parent;
import org.tallystick.examples.municipality.letters.LetterOperations.DueLetter;
import org.tallystick.examples.municipality.letters.LetterOperations.DueLetters;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

class DueLetterCounterTest {
    private static final DueLetter LETTER = new DueLetter(Hash.ZERO, Parent.values()[0], new AccountId(Hash.ZERO));

    private int pages = 2;
    private int lettersPerPage = 3;

    private final DueLetterCounter counter = new DueLetterCounter(after -> new DueLetters(
            Collections.nCopies(lettersPerPage, LETTER), Optional.of(after + 1).filter(next -> next < pages)));

    @Test
    void aSmallTownIsCountedExactlyEachTime() {
        assertThat(counter.count()).isEqualTo(6);
        pages = 1;
        lettersPerPage = 2;
        assertThat(counter.count()).isEqualTo(2);
    }

    @Test
    void aLargeTownIsCountedOverSeveralCalls() {
        pages = DueLetterCounter.PAGES_PER_CALL + 1;

        assertThat(counter.count()).isEqualTo(3 * DueLetterCounter.PAGES_PER_CALL);
        assertThat(counter.count()).isEqualTo(3 * pages);
    }
}
