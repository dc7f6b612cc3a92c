package org.tallystick.ballot.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.ballot.contract.PollRecords.AllPolls;
import org.tallystick.ballot.contract.PollRecords.BallotOf;
import org.tallystick.ballot.contract.PollRecords.BallotsOf;
import org.tallystick.ballot.contract.PollRecords.BatchOf;
import org.tallystick.ballot.contract.PollRecords.Close;
import org.tallystick.ballot.contract.PollRecords.CredentialList;
import org.tallystick.ballot.contract.PollRecords.Due;
import org.tallystick.ballot.contract.PollRecords.ElectionOf;
import org.tallystick.ballot.contract.PollRecords.Head;
import org.tallystick.ballot.contract.PollRecords.HeadOf;
import org.tallystick.ballot.contract.PollRecords.Option;
import org.tallystick.ballot.contract.PollRecords.OverviewOf;
import org.tallystick.ballot.contract.PollRecords.Propose;
import org.tallystick.ballot.contract.PollRecords.QuestionTerms;
import org.tallystick.ballot.contract.PollRecords.TallyOf;
import org.tallystick.ballot.contract.PollRecords.Terms;
import org.tallystick.ballot.contract.PollRecords.TermsOf;
import org.tallystick.ballot.contract.PollRecords.Unfinished;
import org.tallystick.ballot.contract.PollRecords.UnknownPoll;
import org.tallystick.ballot.contract.PollRecords.VoterOf;
import org.tallystick.ballot.contract.PollRecords.Withdraw;
import org.tallystick.ballot.contract.TrusteeRecords.MessagesOf;
import org.tallystick.ballot.contract.TrusteeRecords.SeatsOf;
import org.tallystick.ballot.contract.TrusteeRecords.Step;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Query;
import org.tallystick.contract.approvals.ApprovalsContract.Office;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.testkit.ContractTestHarness;

@Tag("slow")
class PollTablesTest {
    private static final Office OFFICE = new Office("officer", "delft");
    private static final String LETTERS = "ABCDEFGH";

    private final ContractTestHarness harness = new ContractTestHarness(new Poll());
    private final Instant start = harness.now();

    @BeforeEach
    void grant() {
        harness.grant(OFFICE.account(), Poll.ORGANISER, OFFICE.scope());
        harness.grant(OFFICE.account(), Poll.SMALL_POLLS, OFFICE.scope());
    }

    @Test
    void anUnknownPollIsNeverReadAsAnEmptyOne() throws Exception {
        String poll = id(0);
        List<Query<?>> queries = List.of(
                new TermsOf(poll),
                new OverviewOf(poll),
                new ElectionOf(poll),
                new BatchOf(poll, 1),
                new VoterOf(poll, Bytes.EMPTY),
                new BallotOf(poll, 1),
                new BallotsOf(poll, -1),
                new TallyOf(poll),
                new SeatsOf(poll),
                new MessagesOf(poll, 1, Step.CERTIFICATE));
        for (Query<?> query : queries) {
            assertThatExceptionOfType(ContractRevert.class)
                    .isThrownBy(() -> harness.query(query))
                    .satisfies(revert -> assertThat(revert.reason()).contains(new UnknownPoll()));
        }
        assertThat(harness.query(new HeadOf(poll))).isEmpty();

        propose(0);

        for (Query<?> query : queries.subList(2, queries.size())) {
            assertThat((Object) harness.query(query)).isIn(Optional.empty(), List.of());
        }
    }

    @Test
    void pollsComeInPagesAndThoseThatAreOverAreNotUnfinished() throws Exception {
        for (int number = 0; number <= PollRecords.MAX_PAGE; number++) {
            propose(number);
        }
        harness.order(OFFICE, new Withdraw(id(0)));

        assertThat(harness.query(new AllPolls(""))).hasSize(PollRecords.MAX_PAGE);
        assertThat(harness.query(new AllPolls(id(PollRecords.MAX_PAGE - 1))))
                .map(Head::poll)
                .containsExactly(id(PollRecords.MAX_PAGE));
        assertThat(harness.query(new Unfinished("")))
                .map(Head::poll)
                .startsWith(id(1))
                .endsWith(id(PollRecords.MAX_PAGE));
        assertThat(harness.query(new Due(closes(2).minusMillis(1)))).containsExactly(new Close(id(1)));
        assertThat(harness.query(new Due(closes(2)))).containsExactly(new Close(id(1)), new Close(id(2)));
    }

    /** Ascending with the number. */
    private static String id(int number) {
        return "Referendum2345" + LETTERS.charAt(number / LETTERS.length()) + LETTERS.charAt(number % LETTERS.length());
    }

    private Instant closes(int number) {
        return start.plus(Duration.ofDays(1 + number));
    }

    private void propose(int number) throws ContractRevert {
        Terms terms = new Terms(
                id(number),
                OFFICE.scope(),
                "Bridge",
                "",
                List.of(new QuestionTerms("A bridge?", 1, 1, true, Optional.empty())),
                List.of(new Option(0, "Yes", Amount.ZERO)),
                start,
                closes(number),
                1,
                List.of("a", "b", "c"),
                2,
                new CredentialList(1, 0, Hash.ZERO, Hash.ZERO));
        harness.order(OFFICE, new Propose(terms));
    }
}
