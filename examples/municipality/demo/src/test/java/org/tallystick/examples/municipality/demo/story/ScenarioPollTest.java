package org.tallystick.examples.municipality.demo.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.tallystick.ballot.contract.model.Question;
import org.tallystick.examples.municipality.demo.PollDesk.PollLetter;
import org.tallystick.examples.municipality.demo.story.Electorate.Elector;

class ScenarioPollTest {
    private static final int VOTERS = 11;

    private final ScenarioPoll poll = new ScenarioPoll(
            "small",
            "id",
            new Question("Which?", List.of("a", "b", "c", "d"), 2, 3, false),
            IntStream.range(0, VOTERS + 2)
                    .mapToObj(number -> new PollLetter("", "", "code " + number))
                    .toList(),
            VOTERS);

    @Test
    void theOwnCountHasTheChoiceOfEachVoterWithAProof() {
        poll.count(4);

        assertThat(poll.cast()).isOne();
        assertThat(poll.choiceOf(4)).hasSizeBetween(2, 3).doesNotHaveDuplicates();
        assertThat(IntStream.range(0, 4).filter(option -> poll.expectedTally().get(option) == 1))
                .containsExactlyInAnyOrderElementsOf(poll.choiceOf(4));
    }

    @Test
    void theFloodGetsNoCodeOfAVoter() {
        assertThat(IntStream.range(0, 3).mapToObj(poll::unusedCode)).containsExactly("code 11", "code 12", "code 11");
    }

    @Test
    void eachVoterButTheFirstIsInOneRound() {
        assertThat(IntStream.range(0, 3)
                        .boxed()
                        .flatMap(round -> Electorate.ofRound(List.of(poll), round, 3).stream())
                        .map(Elector::number))
                .containsExactlyInAnyOrderElementsOf(
                        IntStream.range(1, VOTERS).boxed().toList());
    }
}
