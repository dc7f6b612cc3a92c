package org.tallystick.examples.municipality.polls;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.tallystick.examples.municipality.polls.RollFile.RollEntry;
import org.tallystick.model.Hash;

class VoterRollTest {
    @Test
    void votersAreCountedByAddressUnlessItIsSecret() {
        List<RollEntry> voters = Stream.of("Kerkstraat 1a", "Kerkstraat 1a", "Markt 2", "", "", "")
                .map(address -> new RollEntry(1, "", "R. de Wit", address))
                .toList();
        RollFile file = new RollFile(Hash.ZERO, voters, new TreeMap<>());
        LocalDate day = LocalDate.of(2027, 3, 1);

        assertThat(VoterRoll.unchecked("park", Set.of("Zuid", "", "Noord"), 16, day, file)
                        .checked(file))
                .isEqualTo(new VoterRoll("park", List.of("Noord", "Zuid"), 16, day, true, 6, 0, 2, 2));
    }
}
