package org.tallystick.examples.municipality.payouts;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.tallystick.application.Secrets;
import org.tallystick.examples.municipality.payouts.DebitWitnesses.Testimony;
import org.tallystick.model.Hash;

class DebitWitnessesTest {
    private final Hash fetcher = Secrets.random();
    private final Hash colleague = Secrets.random();

    private static Testimony shown(String reference, Hash person) {
        return new Testimony(reference, person, Instant.EPOCH);
    }

    private List<Testimony> unconfirmed(Testimony... all) {
        return DebitWitnesses.unconfirmed(Stream.of(all), Set.of(fetcher));
    }

    @Test
    void whoFetchedTheFileCannotConfirmTheirOwnWord() {
        assertThat(unconfirmed(shown("A", fetcher), shown("A", fetcher))).containsExactly(shown("A", fetcher));
    }

    @Test
    void aColleagueConfirmsOnlyWhatTheirStatementShows() {
        assertThat(unconfirmed(shown("A", fetcher), shown("B", fetcher), shown("A", colleague), shown("C", colleague)))
                .containsExactly(shown("B", fetcher));
    }

    @Test
    void anOfficerWhoWritesTheFileByHandIsNoWitnessEither() {
        Stream<Testimony> all = Stream.of(shown("A", colleague), shown("B", colleague), shown("B", fetcher));
        assertThat(DebitWitnesses.unconfirmed(all, Set.of())).containsExactly(shown("A", colleague));
    }
}
