package org.tallystick.ballot.internal.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.ballot.PollVerifier;
import org.tallystick.ballot.contract.PollDraft;
import org.tallystick.ballot.contract.PollFixture;
import org.tallystick.ballot.contract.PollRecords;
import org.tallystick.ballot.contract.PollRecords.BallotOf;
import org.tallystick.ballot.contract.PollRecords.BatchOf;
import org.tallystick.ballot.contract.PollRecords.Overview;
import org.tallystick.ballot.contract.PollRecords.OverviewOf;
import org.tallystick.ballot.contract.PollRecords.Phase;
import org.tallystick.ballot.contract.TrusteeRecords.Decrypt;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Query;

/** The archive that {@link LedgerRecord} and {@link RecordStream} make of one poll, judged by the verifier. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RecordStreamTest {
    private final List<Overview> stages = new ArrayList<>();
    private PollQueries ledger;
    private Overview counted;
    private String id;

    @BeforeAll
    void holdAPollWithTwoBatches() throws ContractRevert {
        PollDraft draft = new PollDraft();
        draft.voters = PollRecords.BATCH_SIZE + 1;
        PollFixture poll = new PollFixture(draft).reach(Phase.OPEN);
        id = poll.id;
        ledger = new HarnessPollQueries(poll.harness);
        noteStage();
        poll.vote(0, 1);
        noteStage();
        poll.vote(1);
        poll.close();
        noteStage();
        poll.send(2, new Decrypt(id, 2, poll.decryption(2, 0))); // the result does not use it, so it must stay out
        poll.count(List.of(1, 3, 4));
        counted = noteStage();
    }

    private Overview noteStage() {
        stages.add(ledger.query(new OverviewOf(id)));
        return stages.get(stages.size() - 1);
    }

    @Test
    void eachHeadGivesItsOwnRecordAlsoWhenTheStateHasMovedOn(@TempDir Path directory) throws IOException {
        for (Overview stage : stages) {
            Path file = Files.write(directory.resolve("poll.bel"), archive(ledger, stage, Long.MAX_VALUE));

            assertThat(PollVerifier.verify(file, 1))
                    .isInstanceOfSatisfying(
                            PollVerifier.Valid.class,
                            valid -> assertThat(valid.differenceFrom(stage)).isEmpty());
        }
    }

    @Test
    void aRecordThatIsCutIsTheRecordOfThatTurnout() throws IOException {
        assertThat(archive(ledger, counted, 1)).isEqualTo(archive(ledger, stages.get(0), Long.MAX_VALUE));
        assertThat(archive(ledger, counted, 2)).isEqualTo(archive(ledger, stages.get(1), Long.MAX_VALUE));
    }

    @Test
    void itReadsNoRowBeforeItsBytesAreWanted() throws IOException {
        RecordStream stream = new RecordStream(stubbing(new BatchOf(id, 2), Optional.empty()), counted, 1);

        assertThat(stream.read()).isEqualTo('B');
        assertThatThrownBy(stream::readAllBytes).hasMessageContaining("has no batch 2");
    }

    @Test
    void anAbsentOrAnotherRowFailsTheExport() {
        BallotOf second = new BallotOf(id, 2);
        assertThatThrownBy(() -> archive(stubbing(second, Optional.empty()), counted, Long.MAX_VALUE))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("has no ballot 2");
        PollQueries doubled = stubbing(second, ledger.query(new BallotOf(id, 1)));
        assertThatThrownBy(() -> archive(doubled, counted, Long.MAX_VALUE))
                .hasMessageContaining("do not lead to its last event");
    }

    private <T> PollQueries stubbing(Query<T> changed, T queryResult) {
        return new PollQueries() {
            @Override
            @SuppressWarnings("unchecked") // equal queries have the same result type
            public <R> R query(Query<R> query) {
                return query.equals(changed) ? (R) queryResult : ledger.query(query);
            }
        };
    }

    private static byte[] archive(PollQueries ledger, Overview poll, long maxEvents) throws IOException {
        return new RecordStream(ledger, poll, maxEvents).readAllBytes();
    }
}
