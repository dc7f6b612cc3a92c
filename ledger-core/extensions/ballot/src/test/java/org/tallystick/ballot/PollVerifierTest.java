package org.tallystick.ballot;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.ballot.contract.model.PollFault;
import org.tallystick.ballot.internal.record.ArchiveEntry;
import org.tallystick.ballot.internal.record.SyntheticPollRecord;
import org.tallystick.model.Hash;

/** Whole files, honest and hostile, beyond the faults that the vectors have. */
class PollVerifierTest {
    private final SyntheticPollRecord record = new SyntheticPollRecord();

    @TempDir
    private Path directory;

    private PollVerifier.Verdict verify(byte[] archive) throws IOException {
        return PollVerifier.verify(Files.write(directory.resolve("poll.bel"), archive), 2);
    }

    private PollVerifier.Valid valid() throws IOException {
        PollVerifier.Verdict verdict = verify(record.archive());
        assertThat(verdict).isInstanceOf(PollVerifier.Valid.class);
        return (PollVerifier.Valid) verdict;
    }

    private void assertRejected(byte[] archive, PollFault fault, String words) throws IOException {
        assertThat(verify(archive)).isInstanceOfSatisfying(PollVerifier.Rejected.class, rejected -> {
            assertThat(rejected.fault()).as(rejected.message()).isEqualTo(fault);
            assertThat(rejected.message()).contains(words);
        });
    }

    private void assertRejected(PollFault fault, String words) throws IOException {
        assertRejected(record.archive(), fault, words);
    }

    @Test
    void anHonestRecordGivesItsResult() throws IOException {
        record.setup()
                .vote(0, 0, 1)
                .vote(1, 1, 1)
                .vote(2, 0, 1)
                .close(3, 3)
                .decrypt(3, 1)
                .announce(0, 2, 1);

        PollVerifier.Valid valid = valid();

        assertThat(valid.result()).contains(List.of(List.of(0L, 2L, 1L)));
        assertThat(valid.lastEvent()).isEqualTo(record.chain.last());
        assertThat(List.of(valid.trustees(), valid.threshold(), valid.credentials(), valid.ballots()))
                .containsExactly(3, 2, 4, 3);
    }

    @Test
    void onlyTheLastBallotOfAVoterCountsTimesItsWeight() throws IOException {
        record.credentialsJson = "[\"" + SyntheticPollRecord.credential(0).toHex() + ",5\",\""
                + SyntheticPollRecord.credential(1).toHex() + ",2\"]";
        record.setup()
                .vote(0, 0, 0)
                .vote(1, 0, 2)
                .vote(0, 0, 0)
                .vote(0, 1, 5)
                .close(2, 7)
                .decrypt(1, 2, 3)
                .announce(0, 2, 5);

        PollVerifier.Valid valid = valid();

        assertThat(valid.result()).contains(List.of(List.of(0L, 2L, 5L)));
        assertThat(valid.replacedBallots()).isEqualTo(2);
        assertThat(valid.isWeighted()).isTrue();
    }

    @Test
    void aRecordThatEndsEarlyHasNoResult() throws IOException {
        record.setup().vote(0, 0, 1);

        assertThat(valid().result()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "\"version\":1 | \"version\":2 | UNSUPPORTED | version 2",
                "Ed25519 | BELENIOS-2048 | UNSUPPORTED | BELENIOS-2048",
                "{\"answers\" | {\"type\":\"Lists\",\"answers\" | UNSUPPORTED | Lists",
                "\"max\":1 | \"max\":2000000000 | TOO_LARGE | maximum",
                "\"min\":1 | \"min\":2 | MALFORMED | min above max",
                "\"min\":1 | \"min\":-1 | MALFORMED | min",
                "\"min\":1 | \"min\":1,\"min\":0 | MALFORMED | twice",
                "DemoVote | Demo\\nVote | MALFORMED | uuid"
            })
    void anElectionThatCannotBeCheckedIsNamed(String from, String to, PollFault fault, String words)
            throws IOException {
        record.electionJson = record.electionJson.replace(from, to);
        record.setup();

        assertRejected(fault, words);
    }

    @Test
    void theFirstFaultIsReportedAlthoughBallotsAreCheckedAhead() throws IOException {
        record.setup().vote(0, 0, 1).vote(9, 0, 1).cast("{}");
        byte[] archive = record.archive();

        assertRejected(archive, PollFault.UNLISTED_CREDENTIAL, "event 2");
        assertRejected(Arrays.copyOf(archive, archive.length - 1), PollFault.UNLISTED_CREDENTIAL, "event 2");
    }

    @Test
    void aBallotThatNamesAnotherElectionIsRejected() throws IOException {
        record.setup().cast(record.json(record.ballot(0, 0)).replace("DemoVote", "NextVote"));

        assertRejected(PollFault.OTHER_ELECTION, "event 1");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "\"answers\": | \"extra\":1,\"answers\":",
                "}],[{ | },{",
                "\"hash\":\" | \"hash\":\"A",
                "\"alpha\" | \"\\u0061lpha\"",
                "\"blank_proof\" | \"other\""
            })
    @Tag("slow")
    void aBallotHasOnlyOneJson(String from, String to) throws IOException {
        record.setup().cast(record.json(record.ballot(0, 0)).replace(from, to));

        assertRejected(PollFault.MALFORMED, "event 1");
    }

    @Test
    void aDroppedEventBreaksTheChain() throws IOException {
        record.setup().vote(0, 0, 1).vote(1, 0, 1);
        record.entries.subList(5, 7).clear();

        assertRejected(PollFault.CHAIN, "event 1");
    }

    @Test
    void dataThatNoEventNamesIsRejected() throws IOException {
        record.setup().entries.add(ArchiveEntry.data("{}"));
        assertRejected(PollFault.ARCHIVE, "ends with data");

        record.vote(0, 0, 1);
        assertRejected(PollFault.ARCHIVE, "does not name");
    }

    @Test
    void anEventWithoutItsDataIsRejected() throws IOException {
        record.setup().add(record.chain.ballot(Hash.ZERO));

        assertRejected(PollFault.ARCHIVE, "does not precede");
    }

    @Test
    void aFalseTurnoutIsRejected() throws IOException {
        record.setup().vote(0, 0, 1).close(2, 2);

        assertRejected(PollFault.TALLY, "1 ballots");
    }

    @Test
    void aTrusteeDecryptsOnce() throws IOException {
        record.setup().vote(0, 0, 1).close(1, 1).decrypt(1, 1);

        assertRejected(PollFault.DECRYPTION, "second time");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2, 4})
    void aDecryptionUnderAnotherNumberIsRejected(int owner) throws IOException {
        record.setup().vote(0, 0, 1).close(1, 1);
        record.add(record.chain.decryption(owner, record.decryptions().json(record.decryption(1, 0))));

        assertRejected(PollFault.DECRYPTION, "trustee " + owner);
    }

    @Test
    void nothingFollowsTheResult() throws IOException {
        record.setup().close(0, 0).decrypt(1, 2).announce(0, 0, 0).decrypt(3);

        assertRejected(PollFault.ORDER, "PartialDecryption");
    }

    @Test
    void rightCountsInOtherGroupsAreRejected() throws IOException {
        record.setup().vote(0, 0, 1).close(1, 1).decrypt(1, 2);
        record.add(record.chain.result("{\"result\":[[0],[1,0]]}"));

        assertRejected(PollFault.MALFORMED, "canonical");
    }

    @Test
    void aFileThatIsNoWholeArchiveIsRejected() throws IOException {
        byte[] archive = record.setup().archive();

        assertRejected(new byte[0], PollFault.ARCHIVE, "not a Belenios archive");
        assertRejected(Arrays.copyOf(archive, 1_024), PollFault.ARCHIVE, "no event");
        assertRejected(Arrays.copyOf(archive, 1_100), PollFault.ARCHIVE, "byte 1024");
        assertRejected(Arrays.copyOf(archive, 1_600), PollFault.ARCHIVE, "truncated");
        assertRejected(
                Arrays.copyOf(archive, archive.length + 1_024),
                PollFault.ARCHIVE,
                "not the start of a Belenios archive header");
        archive[1_540]++;
        assertRejected(archive, PollFault.ARCHIVE, "not named after its hash");
    }
}
