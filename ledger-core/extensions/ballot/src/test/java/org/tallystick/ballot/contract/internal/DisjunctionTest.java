package org.tallystick.ballot.contract.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.ballot.contract.internal.Disjunction.Branch;
import org.tallystick.ballot.contract.model.PollFault;
import org.tallystick.ballot.contract.model.Question;
import org.tallystick.model.Bytes;

/** Checks an answer's statements against the specification. Points are one byte here, and the last two are the sum. */
class DisjunctionTest {
    private static List<Disjunction> statements(Question question) {
        List<Bytes> points = IntStream.rangeClosed(1, 2 * question.choices() + 2)
                .mapToObj(number -> Bytes.fromHex("0" + number))
                .toList();
        return Disjunction.of("print", Bytes.fromHex("cc"), question, points);
    }

    private static Disjunction zeroOrOne(int choice, String prefix) {
        return new Disjunction(PollFault.CHOICE_PROOF, prefix, List.of(new Branch(choice, 0), new Branch(choice, 1)));
    }

    @Test
    void eachChoiceIsZeroOrOneAndTheirSumIsInTheRange() {
        assertThat(statements(new Question("?", List.of("a", "b"), 1, 2, false)))
                .containsExactly(
                        zeroOrOne(0, "prove|print|cc|01,02|"),
                        zeroOrOne(1, "prove|print|cc|03,04|"),
                        new Disjunction(
                                PollFault.OVERALL_PROOF,
                                "prove|print|cc|01,02,03,04|05,06|",
                                List.of(new Branch(2, 1), new Branch(2, 2))));
    }

    @Test
    void aVoteIsBlankOrInTheRangeAndABlankOneSelectsNothing() {
        assertThat(statements(new Question("?", List.of("a"), 1, 1, true)))
                .containsExactly(
                        zeroOrOne(0, "prove|print|cc|01,02|"),
                        zeroOrOne(1, "prove|print|cc|03,04|"),
                        new Disjunction(
                                PollFault.OVERALL_PROOF,
                                "bproof1|print|cc|01,02,03,04|",
                                List.of(new Branch(0, 1), new Branch(2, 1))),
                        new Disjunction(
                                PollFault.BLANK_PROOF,
                                "bproof0|print|cc|01,02,03,04|",
                                List.of(new Branch(0, 0), new Branch(2, 0))));
    }

    @ParameterizedTest
    @CsvSource({"0, 0, false", "0, 2, false", "2, 2, true", "0, 2, true"})
    void aBallotHasAProofForEachBranch(int min, int max, boolean blank) {
        Question question = new Question("?", List.of("a", "b"), min, max, blank);

        assertThat(statements(question).stream().flatMap(statement -> statement.branches().stream()))
                .hasSize(Election.proofs(question));
    }
}
