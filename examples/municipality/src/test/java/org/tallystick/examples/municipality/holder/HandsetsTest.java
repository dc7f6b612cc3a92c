package org.tallystick.examples.municipality.holder;

import static org.tallystick.examples.municipality.BenchTown.assertRefused;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.contracts.entitlement.RightRecords.Parent;
import org.tallystick.examples.municipality.BenchPeople;
import org.tallystick.examples.municipality.BenchPeople.Family;
import org.tallystick.examples.municipality.BenchTown;
import org.tallystick.examples.municipality.holder.HolderOperations.UseLetter;
import org.tallystick.examples.municipality.letters.LetterOperations.BlockLetter;
import org.tallystick.examples.municipality.letters.LetterOperations.LetterWish;
import org.tallystick.examples.municipality.letters.LetterOperations.PrepareLetters;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;

/** What has become of a letter outlasts the service's key. */
class HandsetsTest {
    private final BenchTown town = new BenchTown();
    private final BenchPeople people = new BenchPeople(town);
    private final Family family = people.family("Bakker", people.scheme("Kindpakket"));
    private final AccountId code = people.code(family.letter());
    private final UseLetter theft = new UseLetter(town.account("thief"), Bytes.utf8("sealed"));

    @Test
    void aUsedLetterStaysUsed() {
        people.phone(family.letter());

        town.loseSecrets();

        assertRefused("UsedLetter", () -> town.call(code, theft));
    }

    @Test
    void aBlockedLetterStaysBlockedAndNoRoutineOrderGivesItsCodeTheRightsBack() {
        town.officer(new BlockLetter(family.id(), Parent.FIRST));

        town.loseSecrets();

        LetterWish wish = new LetterWish(family.id(), Parent.FIRST, town.account("new code"));
        town.refuses("NoLetters", new PrepareLetters(List.of(wish)));
        assertRefused("BlockedLetter", () -> town.call(code, theft));
    }
}
