package org.tallystick.ballot.contract;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.ballot.contract.PollRecords.CredentialList;
import org.tallystick.ballot.contract.PollRecords.Option;
import org.tallystick.ballot.contract.PollRecords.QuestionResult;
import org.tallystick.ballot.contract.PollRecords.QuestionTerms;
import org.tallystick.ballot.contract.PollRecords.Terms;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

class QuestionResultsTest {
    /** A referendum with blank votes, and then plans with these costs and a budget of 100. */
    private static Terms terms(int... costs) {
        List<QuestionTerms> questions = List.of(
                new QuestionTerms("A bridge?", 1, 1, true, Optional.empty()),
                new QuestionTerms("Which plans?", 0, 2, false, Optional.of(Amount.of(100))));
        List<Option> options =
                new ArrayList<>(List.of(new Option(0, "Yes", Amount.ZERO), new Option(0, "No", Amount.ZERO)));
        for (int cost : costs) {
            options.add(new Option(1, "Plan " + options.size(), Amount.of(cost)));
        }
        CredentialList list = new CredentialList(20, 0, Hash.ZERO, Hash.ZERO);
        return new Terms("", "", "", "", questions, options, Instant.EPOCH, Instant.EPOCH, 1, List.of(), 0, list);
    }

    @Test
    void aPlanThatNoLongerFitsIsPassedOverAndOneWithoutVotesNeverWins() {
        assertThat(QuestionResults.of(terms(30, 60, 50, 10, 0), List.of(1, 7, 2, 3, 9, 8, 1, 0)))
                .containsExactly(
                        new QuestionResult(1, List.of(7, 2), List.of()),
                        new QuestionResult(0, List.of(3, 9, 8, 1, 0), List.of(1, 0, 3)));
    }

    @Test
    void withEqualVotesTheCheaperPlanGoesFirstAndThenTheEarlier() {
        assertThat(QuestionResults.of(terms(70, 60, 60), List.of(0, 0, 0, 4, 4, 4))
                        .get(1)
                        .winners())
                .containsExactly(1);
    }
}
