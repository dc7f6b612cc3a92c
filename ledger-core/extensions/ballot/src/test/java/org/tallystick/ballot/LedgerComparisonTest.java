package org.tallystick.ballot;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.ballot.contract.PollDraft;
import org.tallystick.ballot.contract.PollFixture;
import org.tallystick.ballot.contract.PollRecords.Head;
import org.tallystick.ballot.contract.PollRecords.Interventions;
import org.tallystick.ballot.contract.PollRecords.Overview;
import org.tallystick.ballot.contract.PollRecords.OverviewOf;
import org.tallystick.ballot.contract.PollRecords.Phase;
import org.tallystick.ballot.contract.PollRecords.QuestionResult;
import org.tallystick.ballot.contract.PollRecords.Result;
import org.tallystick.ballot.contract.PollRecords.Terms;
import org.tallystick.ballot.internal.record.HarnessPollQueries;
import org.tallystick.ballot.internal.record.RecordStream;
import org.tallystick.model.Bytes;

/** The contract's own record passes, and rows that another release of it could have written do not. */
class LedgerComparisonTest {
    private static Overview whileOpen;
    private static Overview rows;
    private static PollVerifier.Valid record;

    @BeforeAll
    static void countAPoll(@TempDir Path directory) throws Exception {
        PollFixture poll = new PollFixture().reach(Phase.OPEN);
        poll.vote(0, 0);
        poll.vote(1, 0);
        whileOpen = poll.harness.query(new OverviewOf(poll.id));
        poll.close();
        poll.count(List.of(1, 2, 4));
        rows = poll.harness.query(new OverviewOf(poll.id));

        Path file = directory.resolve("poll.bel");
        try (InputStream archive = new RecordStream(new HarnessPollQueries(poll.harness), rows, Long.MAX_VALUE)) {
            Files.copy(archive, file);
        }
        record = (PollVerifier.Valid) PollVerifier.verify(file);
    }

    private static String withHead(Phase phase, int turnout, Optional<Result> result) {
        Head real = rows.head();
        Head head = new Head(
                real.poll(),
                real.terms(),
                phase,
                real.deadline(),
                real.attempt(),
                real.listed(),
                turnout,
                real.lastEvent(),
                result,
                Interventions.none());
        return record.differenceFrom(new Overview(head, rows.terms(), rows.election()))
                .orElseThrow();
    }

    private static String withTerms(Consumer<PollDraft> change) {
        PollDraft draft = new PollDraft();
        change.accept(draft);
        Terms terms = draft.terms(Instant.EPOCH);
        return record.differenceFrom(new Overview(rows.head(), terms, rows.election()))
                .orElseThrow();
    }

    @Test
    void theRecordFitsOnlyTheRowsOfItsOwnMoment() {
        assertThat(record.differenceFrom(rows)).isEmpty();
        assertThat(record.differenceFrom(whileOpen).orElseThrow()).contains("last event");
    }

    @Test
    void aHeadWithOtherNumbersIsDetected() {
        Optional<Result> real = rows.head().result();
        QuestionResult otherVotes = new QuestionResult(0, List.of(1, 1), List.of());
        QuestionResult otherWinners = new QuestionResult(0, List.of(2, 0), List.of(1));

        assertThat(withHead(Phase.COUNTED, 3, real)).contains("ledger says 3");
        assertThat(withHead(Phase.VOID, 2, real)).contains("other counts");
        for (QuestionResult other : List.of(otherVotes, otherWinners)) {
            assertThat(withHead(
                            Phase.COUNTED,
                            2,
                            Optional.of(new Result(
                                    List.of(other),
                                    List.of(1, 2, 4),
                                    real.orElseThrow().proofs()))))
                    .contains("other counts or winners");
        }
    }

    @Test
    void eachDecryptionOfTheRecordNeedsItsOwnProofInTheResult() {
        Result real = rows.head().result().orElseThrow();
        Bytes first = real.proofs().get(0);
        List<Result> others = List.of(
                new Result(real.questions(), List.of(1, 2, 3), real.proofs()),
                new Result(real.questions(), List.of(1), List.of(first)),
                new Result(real.questions(), List.of(1, 1, 1), List.of(first, first, first)),
                new Result(real.questions(), real.trustees(), List.of(first, first, first)),
                new Result(real.questions(), real.trustees(), List.of()));

        for (Result other : others) {
            assertThat(withHead(Phase.COUNTED, 2, Optional.of(other))).contains("decryptions");
        }
        assertThat(withHead(Phase.VOID, 2, Optional.empty())).contains("decryptions");
    }

    @Test
    void aMandatoryTrusteeBesideTwoOfThreeIsNotThreeOfFour() {
        PollVerifier.Valid split = new PollVerifier.Valid(
                record.poll(),
                record.name(),
                record.questions(),
                record.election(),
                record.trustees(),
                2,
                record.threshold(),
                record.credentials(),
                record.credentialList(),
                false,
                record.ballots(),
                0,
                record.lastEvent(),
                record.factors(),
                record.result());

        assertThat(split.differenceFrom(rows).orElseThrow()).contains("groups of trustees");
    }

    @Test
    void otherTermsAreNoticed() {
        assertThat(withTerms(draft -> draft.description = "Another")).contains("election");
        assertThat(withTerms(draft -> draft.description = "\n")).contains("election");
        assertThat(withTerms(draft -> draft.threshold = 2)).contains("threshold");
        assertThat(withTerms(draft -> draft.voters = 6)).contains("credentials");
        assertThat(withTerms(draft -> draft.minTurnout = 3)).contains("minimum turnout");
    }
}
