package org.tallystick.examples.municipality.polls;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.tallystick.crypto.Sha256;
import org.tallystick.examples.municipality.polls.PollOperations.ListedVoter;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

class RollFileTest {
    private static final ListedVoter ZOE = new ListedVoter(1, "Zoë van 't Hof", "Kade 12-A, 9999 AB Kerfstede");
    private static final ListedVoter OMAR = new ListedVoter(2, "Omar Kadem", "Dijk 1, 9999 AC Kerfstede");
    private static final RollFile ROLL = new RollFile(Sha256.hash(Bytes.utf8("salt")), List.of(ZOE, OMAR));

    @Test
    void isReadAsItWasWrittenAndLogsNothing() {
        assertThat(RollFile.parse(ROLL.toBytes())).isEqualTo(ROLL).hasToString("2 voters");
    }

    @Test
    void findsByTheBeginningsOfAllWords() {
        assertThat(ROLL.find("KADE")).containsExactly(ZOE, OMAR);
        assertThat(ROLL.find("12 zoe")).containsExactly(ZOE);
        assertThat(ROLL.find("ade")).isEmpty();
        assertThat(new RollFile(Hash.ZERO, Collections.nCopies(50, ZOE)).find("hof"))
                .hasSize(RollFile.MAX_RESULTS);
    }

    @Test
    void anotherSpellingHidesNoNamesake() {
        ListedVoter again = new ListedVoter(3, "ZOE VAN T HOF", "kade 12a 9999AB kerfstede");
        assertThat(VoterRoll.of("poll", Set.of("Oost", ""), List.of(ZOE, OMAR, again)))
                .isEqualTo(new VoterRoll("poll", List.of("Oost"), 3, 2, 2, 1));
    }
}
