package org.tallystick.examples.municipality.payouts;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.tallystick.application.Secrets;
import org.tallystick.examples.municipality.payouts.DebitEvidence.DebitReport;
import org.tallystick.model.Hash;

class DebitEvidenceTest {
    private final Hash fetcher = Secrets.random();
    private final Hash colleague = Secrets.random();

    private static DebitReport shown(String reference, Hash person) {
        return new DebitReport(reference, person, Instant.EPOCH);
    }

    private List<DebitReport> unconfirmed(DebitReport... all) {
        return DebitEvidence.unconfirmed(Stream.of(all), Set.of(fetcher));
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
    void anOfficerWhoWritesTheFileByHandCannotConfirmEither() {
        Stream<DebitReport> all = Stream.of(shown("A", colleague), shown("B", colleague), shown("B", fetcher));
        assertThat(DebitEvidence.unconfirmed(all, Set.of())).containsExactly(shown("A", colleague));
    }
}
