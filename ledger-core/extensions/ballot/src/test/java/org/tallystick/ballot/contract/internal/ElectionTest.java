package org.tallystick.ballot.contract.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.tallystick.ballot.contract.model.Question;
import org.tallystick.contract.group.Group;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

class ElectionTest {
    private static final Question REFERENDUM = new Question("?", List.of("Yes", "No"), 1, 1, true);
    private static final Question FIVE_OF_THIRTY = new Question("?", Collections.nCopies(30, "plan"), 1, 5, false);

    private final Group group = Group.unmetered();
    private final Election election = new Election("poll", Hash.ZERO, Bytes.EMPTY, List.of(REFERENDUM, REFERENDUM));

    /** Each word of this ballot is its own index. */
    private final List<Bytes> words = IntStream.range(0, Election.ballotSize(election.questions()) / Words.SIZE)
            .mapToObj(index -> group.scalar(index).toBytes())
            .toList();

    @Test
    void theQuestionsFixTheSizeOfABallot() {
        assertThat(Election.ballotSize(List.of(REFERENDUM))).isEqualTo(928);
        assertThat(Election.ballotSize(List.of(FIVE_OF_THIRTY))).isEqualTo(6_176);
    }

    @Test
    void theCiphertextsOfEachAnswerPrecedeItsProofs() {
        assertThat(election.ciphertexts(Words.join(words)))
                .containsExactlyElementsOf(Stream.concat(words.subList(1, 7).stream(), words.subList(27, 33).stream())
                        .toList());
    }

    @Test
    void theSignatureCoversEveryWordBeforeItAndTheTrackerEveryWord() {
        Election.Written original = election.write(group, Words.join(words)).orElseThrow();
        for (int index = 0; index < words.size(); index++) {
            List<Bytes> changed = new ArrayList<>(words);
            changed.set(index, group.scalar(1_000).toBytes());

            Election.Written written =
                    election.write(group, Words.join(changed)).orElseThrow();

            assertThat(written.tracker()).isNotEqualTo(original.tracker());
            assertThat(written.signedText().equals(original.signedText()))
                    .isEqualTo(index >= words.size() - SigmaProof.WORDS);
        }
    }
}
