package org.tallystick.ballot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.tallystick.ballot.Relay.Verdict;
import org.tallystick.ballot.RelayVoter.BallotRejectedException;
import org.tallystick.ballot.contract.PollDraft;
import org.tallystick.ballot.contract.PollFixture;
import org.tallystick.ballot.contract.PollRecords.Head;
import org.tallystick.ballot.contract.PollRecords.HeadOf;
import org.tallystick.ballot.contract.PollRecords.Overview;
import org.tallystick.ballot.contract.PollRecords.OverviewOf;
import org.tallystick.ballot.contract.PollRecords.Phase;
import org.tallystick.ballot.contract.PollRecords.Vote;
import org.tallystick.ballot.contract.PollRecords.Voter;
import org.tallystick.ballot.contract.PollRecords.VoterOf;
import org.tallystick.ballot.internal.record.HarnessPollQueries;
import org.tallystick.ballot.internal.record.PollQueries;
import org.tallystick.contract.ContractRevert;
import org.tallystick.model.Bytes;

/** A voter against relays that lie or prove stale states. Each test that reaches the test harness has its own code. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RelayVoterTest {
    private static final List<String> CODES = IntStream.rangeClosed(1, 4)
            .mapToObj(digit -> String.valueOf(digit).repeat(22))
            .toList();
    private static final String UNUSED = CODES.get(0);
    private static final String UNLISTED = "x".repeat(22);
    private static final List<List<Integer>> YES = List.of(List.of(0));

    private PollFixture poll;
    private PollQueries present;
    private PollQueries proposed;
    private PollQueries justOpened;
    private Overview open;

    private interface Intake {
        Verdict take(Bytes ballot) throws IOException;
    }

    private record FakeRelay(PollQueries state, long height, Intake intake) implements ProvingRelay {
        @Override
        public Proven<Overview> overview(String poll) {
            return new Proven<>(state.query(new OverviewOf(poll)), height);
        }

        @Override
        public Proven<Listing> listing(String poll, Bytes credential) {
            Head head = state.query(new HeadOf(poll)).orElseThrow();
            return new Proven<>(new Listing(head, state.query(new VoterOf(poll, credential))), height);
        }

        @Override
        public Verdict cast(String poll, Bytes ballot) throws IOException {
            return intake.take(ballot);
        }
    }

    @BeforeAll
    void openAPoll() throws ContractRevert {
        PollDraft draft = new PollDraft();
        List<Bytes> credentials = Registrar.of(draft.id, CODES).credentials();
        draft.listing = others -> credentials;
        poll = new PollFixture(draft).reach(Phase.OPEN);
        present = new HarnessPollQueries(poll.harness);
        proposed = new HarnessPollQueries(new PollFixture(draft).reach(Phase.PROPOSED).harness);
        justOpened = new HarnessPollQueries(new PollFixture(draft).reach(Phase.OPEN).harness);
        open = present.query(new OverviewOf(poll.id));
    }

    private ProvingRelay honest() {
        return new FakeRelay(present, 3, ballot -> {
            try {
                poll.cast(ballot);
                return Verdict.RECORDED;
            } catch (ContractRevert e) {
                return Verdict.BUSY;
            }
        });
    }

    private ProvingRelay saying(Verdict verdict) {
        return new FakeRelay(justOpened, 2, ballot -> verdict);
    }

    private ProvingRelay beforeTheList() {
        return new FakeRelay(proposed, 1, ballot -> Verdict.NOT_LISTED);
    }

    private ProvingRelay failing(IOException failure) {
        return new FakeRelay(present, 3, ballot -> {
            throw failure;
        });
    }

    private static RelayVoter voter(ProvingRelay... relays) {
        return new RelayVoter(List.of(relays));
    }

    private static void assertRejected(Verdict verdict, ThrowingCallable cast) {
        assertThatExceptionOfType(BallotRejectedException.class)
                .isThrownBy(cast)
                .withMessage(verdict.meaning());
    }

    @Test
    void oneHonestRelayIsEnough() throws IOException {
        RelayVoter voter = voter(
                beforeTheList(),
                failing(new IOException("silent")),
                saying(Verdict.RECORDED),
                saying(Verdict.CLOSED),
                honest());

        Vote vote = voter.vote(poll.id, CODES.get(1), YES);

        assertThat(voter(beforeTheList(), saying(Verdict.BUSY), honest()).find(poll.id, CODES.get(1)))
                .contains(new Voter(Optional.of(vote), Optional.empty()));
    }

    @Test
    void onlyItsOwnTrackerIsASuccess() throws IOException {
        Bytes ballot = RelayVoter.seal(open, CODES.get(2), YES);
        Vote vote = voter(honest()).cast(open, ballot);
        RelayVoter flattered = voter(new FakeRelay(present, 3, any -> Verdict.RECORDED));

        assertThat(flattered.cast(open, ballot)).isEqualTo(vote);
        assertRejected(Verdict.ALREADY_USED, () -> flattered.vote(poll.id, CODES.get(2), YES));
    }

    @ParameterizedTest
    @EnumSource(Verdict.class)
    void aValidBallotOfAListedCodeIsRejectedOnlyForWhatNoProofCanShow(Verdict said) {
        ThrowingCallable vote = () -> voter(saying(said)).vote(poll.id, UNUSED, YES);

        if (List.of(Verdict.NOT_OPEN_YET, Verdict.CLOSED, Verdict.TOO_MANY_TRIES)
                .contains(said)) {
            assertRejected(said, vote);
        } else {
            assertThatIOException().isThrownBy(vote).withMessageContaining("no relay proves");
        }
    }

    @Test
    void relaysThatDisagreeLeaveTheOutcomeOpen() {
        assertThatIOException()
                .isThrownBy(() ->
                        voter(saying(Verdict.CLOSED), saying(Verdict.BUSY)).vote(poll.id, UNUSED, YES));
    }

    @Test
    void aBlockFromBeforeTheListDoesNotShowThatACodeIsNotListed() throws IOException {
        Bytes ballot = RelayVoter.seal(open, UNUSED, YES);

        assertThatIOException().isThrownBy(() -> voter(beforeTheList()).find(poll.id, UNUSED));
        assertThatIOException().isThrownBy(() -> voter(beforeTheList()).cast(open, ballot));
        assertRejected(Verdict.NOT_OPEN_YET, () -> voter(beforeTheList()).vote(poll.id, UNUSED, YES));
        assertThat(voter(honest()).find(poll.id, UNLISTED)).isEmpty();
        assertRejected(Verdict.NOT_LISTED, () -> voter(saying(Verdict.RECORDED)).vote(poll.id, UNLISTED, YES));
    }

    @Test
    void anInvalidBallotIsRejected() throws ContractRevert {
        Bytes twoChoices = poll.maker().encrypt("11111-111111-11111-111111", List.of(List.of(0, 1, 1)));

        assertRejected(
                Verdict.FALSE_PROOF, () -> voter(saying(Verdict.FALSE_PROOF)).cast(open, twoChoices));
        assertRejected(Verdict.MALFORMED, () -> voter(honest()).cast(open, Bytes.EMPTY));
    }

    @Test
    void afterAnInterruptNoOtherRelayGetsTheBallot() throws IOException {
        RelayVoter voter = voter(failing(new InterruptedIOException()), honest());

        assertThatExceptionOfType(InterruptedIOException.class)
                .isThrownBy(() -> voter.vote(poll.id, CODES.get(3), YES));
        assertThat(voter.find(poll.id, CODES.get(3))).contains(new Voter(Optional.empty(), Optional.empty()));
    }
}
