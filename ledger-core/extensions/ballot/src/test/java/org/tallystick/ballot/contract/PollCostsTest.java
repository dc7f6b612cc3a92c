package org.tallystick.ballot.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.ballot.contract.PollReverts.assertReverts;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.ballot.contract.PollRecords.FlawedTerms;
import org.tallystick.ballot.contract.PollRecords.Phase;
import org.tallystick.ballot.contract.PollRecords.QuestionTerms;
import org.tallystick.ballot.contract.PollRecords.Result;
import org.tallystick.ballot.contract.PollRecords.TermsFlaw;
import org.tallystick.ballot.contract.internal.Election;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.governance.Change;
import org.tallystick.model.Parameters;
import org.tallystick.testkit.ContractTestHarness;

/**
 * Complete polls of extreme shapes, under the execution limiter and the default limits. Each shape has a different most
 * expensive call.
 */
class PollCostsTest {
    @ParameterizedTest
    @CsvSource({
        "20, 5, 5, 4, 3, 2", // the largest ballot
        "1, 100, 100, 3, 2, 1", // the longest proof
        "1, 100, 1, 3, 2, 1", // a decryption
        "20, 1, 1, 10, 9, 1", // the announcement
        "1, 1, 1, 3, 2, 200" // a batch
    })
    @Tag("slow")
    void aPollIsRejectedWhereItsMostExpensiveCallWouldNotFit(
            int questions, int options, int max, int trustees, int threshold, int voters) throws Exception {
        PollDraft draft = new PollDraft().withLongQuestions(questions, options);
        draft.questions = draft.questions.stream()
                .map(each -> new QuestionTerms(each.text(), each.min(), max, each.blank(), each.budget()))
                .toList();
        draft.trustees = trustees;
        draft.threshold = threshold;
        draft.voters = voters;
        draft.minTurnout = 1;
        PollFixture poll = new PollFixture(draft).reach(Phase.OPEN);
        poll.vote(0, 0);
        poll.close();
        Result result = poll.count(IntStream.rangeClosed(1, threshold).boxed().toList());
        assertThat(result.questions())
                .hasSize(questions)
                .allMatch(question -> question.winners().equals(List.of(0)));

        draft.id = "Again234567891";
        limit(poll.harness, Parameters.DEFAULT.toBuilder().maxResourceLimit(poll.maxUnits() - 1));

        assertReverts(
                new FlawedTerms(TermsFlaw.TOO_LARGE), () -> new PollFixture(poll.harness, draft).reach(Phase.PROPOSED));
    }

    @Test
    void tooManyFactorsForOneAnnouncementAreRejected() {
        PollDraft draft = new PollDraft().withLongQuestions(20, 5);
        draft.trustees = 10;
        draft.threshold = 9;

        assertReverts(new FlawedTerms(TermsFlaw.TOO_LARGE), () -> new PollFixture(draft).reach(Phase.PROPOSED));
    }

    @Test
    void theLargestPollIsAcceptedForFiveOfSevenTrustees() throws Exception {
        PollDraft draft = new PollDraft().withLongQuestions(20, 5);
        draft.trustees = 7;
        draft.threshold = 5;

        PollFixture poll = new PollFixture(draft).reach(Phase.PROPOSED);

        assertThat(Election.ballotSize(poll.terms.protocolQuestions())).isLessThanOrEqualTo(PollRecords.MAX_BALLOT);
    }

    private static void limit(ContractTestHarness harness, Parameters.Builder limits) throws ContractRevert {
        harness.decide(new Change.SetParameters(
                limits.protocol(Parameters.MAX_PROTOCOL).build()));
    }
}
