package org.tallystick.cli.internal.poll;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.ballot.PollVerifier;
import org.tallystick.ballot.contract.PollRecords.Deadline;
import org.tallystick.ballot.contract.PollRecords.Head;
import org.tallystick.ballot.contract.PollRecords.Interventions;
import org.tallystick.ballot.contract.PollRecords.Overview;
import org.tallystick.ballot.contract.PollRecords.Phase;
import org.tallystick.ballot.contract.PollRecords.QuestionResult;
import org.tallystick.ballot.contract.PollRecords.Result;
import org.tallystick.ballot.contract.model.Question;
import org.tallystick.model.Hash;

class PollRecordReportTest {
    private static final PollVerifier.Valid RECORD = new PollVerifier.Valid(
            "Poll",
            "North",
            List.of(
                    new Question("A bridge?", List.of("Yes"), 1, 1, true),
                    new Question("Which plans?", List.of("Trees"), 0, 1, false)),
            Hash.ZERO,
            3,
            1,
            2,
            300,
            Hash.ZERO,
            false,
            20,
            0,
            Hash.ZERO,
            Map.of(),
            Optional.of(List.of(List.of(5L, 15L), List.of(9L))));

    /** Only the second question has a budget. */
    private static PollRecordReport withWinners(List<Integer> winners) {
        Result result = new Result(
                List.of(new QuestionResult(5, List.of(15), List.of()), new QuestionResult(0, List.of(9), winners)),
                List.of(1, 2),
                List.of());
        Head head = new Head(
                "Poll",
                Hash.ZERO,
                Phase.COUNTED,
                new Deadline(Instant.EPOCH, 0),
                1,
                300,
                20,
                Optional.empty(),
                Optional.of(result),
                Interventions.none());
        Overview rows = new Overview(head, PollTermsTextTest.terms("North", 20), Optional.empty());
        return new PollRecordReport(RECORD, Optional.empty(), Optional.empty(), Optional.of(rows));
    }

    @Test
    void aQuestionWithABudgetNamesItsWinners() {
        PollRecordReport report = withWinners(List.of(0));

        assertThat(report.text())
                .containsOnlyOnce("Winners")
                .contains("9  \"Trees\"\nWinners within the budget: \"Trees\"\n");
        assertThat(report.json()).containsEntry("winners", List.of(List.of(), List.of(0)));
        assertThat(withWinners(List.of()).text()).contains("Winners within the budget: none");
    }

    @Test
    void aRecordAloneHasCountsButNoWinners() {
        PollRecordReport report = new PollRecordReport(RECORD, Optional.empty(), Optional.empty(), Optional.empty());

        assertThat(report.text()).contains("5  (blank)", "15  \"Yes\"").doesNotContain("Winners");
        assertThat(report.json().get("winners")).isNull();
    }
}
