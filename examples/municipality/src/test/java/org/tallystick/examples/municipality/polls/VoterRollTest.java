package org.tallystick.examples.municipality.polls;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.tallystick.examples.municipality.polls.PollOperations.ListedVoter;

class VoterRollTest {
    private static final ListedVoter RENEE = new ListedVoter(1, "Renée de Wit", "Kerkstraat 1a");

    @Test
    void votersAreCountedByAddress() {
        List<ListedVoter> voters = List.of(
                RENEE,
                new ListedVoter(2, "Joost de Wit", "Kerkstraat 1a"),
                new ListedVoter(3, "Renée de Wit", "Markt 2"));

        assertThat(VoterRoll.of("park", Set.of("Zuid", "Noord"), voters))
                .isEqualTo(new VoterRoll("park", List.of("Noord", "Zuid"), 3, 2, 2, 0));
    }

    @Test
    void noCaseAccentOrPunctuationHidesAVoterWhoIsListedTwice() {
        List<ListedVoter> voters = List.of(RENEE, new ListedVoter(2, "RENEE  DE-WIT", "kerk straat 1-A"));

        assertThat(VoterRoll.of("park", Set.of(""), voters)).isEqualTo(new VoterRoll("park", List.of(), 2, 1, 2, 1));
    }
}
