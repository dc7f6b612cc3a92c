package org.tallystick.ballot.internal.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.ballot.contract.internal.BallotBox;
import org.tallystick.ballot.contract.internal.Election;
import org.tallystick.ballot.contract.internal.RecordJson;
import org.tallystick.ballot.contract.internal.Words;
import org.tallystick.ballot.contract.model.PollFault;
import org.tallystick.ballot.contract.model.Question;
import org.tallystick.contract.group.Group;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** The check of ballots, against those of {@link BallotEncryptor}. */
class BallotBoxTest {
    private static final String CODE = "a code";

    /** The point of order 2, (0, -1). */
    private static final Bytes SMALL_ORDER = Bytes.fromHex("7f" + "ff".repeat(30) + "ec");

    private final Group group = Group.unmetered();

    private Election election(int min, int max, boolean blank) {
        Bytes key = group.encode(group.multiply(group.generator(), group.scalar(1234)));
        return new Election(
                SyntheticPollRecord.UUID,
                Hash.ZERO,
                key,
                List.of(new Question("?", List.of("a", "b", "c"), min, max, blank)));
    }

    private static BallotEncryptor maker(Election election) {
        return new BallotEncryptor(election, new Random(1));
    }

    private Optional<PollFault> faultOf(Election election, Bytes ballot) {
        return new BallotBox(group, election).check(ballot).fault();
    }

    private static Bytes with(Bytes ballot, int index, Bytes word) {
        List<Bytes> words = Words.split(ballot);
        words.set(index, word);
        return Words.join(words);
    }

    @ParameterizedTest
    @CsvSource({"1, 1, true", "0, 2, true", "2, 2, false", "0, 3, false"})
    @Tag("slow")
    void exactlyTheAllowedVotesPassAndAllHaveOneSize(int min, int max, boolean blank) {
        Election election = election(min, max, blank);
        int choices = Election.choices(election.questions());
        for (int bits = 0; bits < 1 << choices; bits++) {
            int vote = bits;
            List<Integer> values = IntStream.range(0, choices)
                    .mapToObj(choice -> (vote >> choice) & 1)
                    .toList();
            int selected = Integer.bitCount(vote);
            boolean isAllowed = blank && values.get(0) == 1 ? selected == 1 : selected >= min && selected <= max;

            Bytes ballot = maker(election).encrypt(CODE, List.of(values));

            assertThat(ballot.size()).isEqualTo(Election.ballotSize(election.questions()));
            assertThat(faultOf(election, ballot).isEmpty()).as("%s", values).isEqualTo(isAllowed);
        }
    }

    @Test
    void valuesThatCancelInTheSumAreRejected() {
        Election election = election(1, 1, false);

        assertThat(faultOf(election, maker(election).encrypt(CODE, List.of(List.of(100, -99, 0)))))
                .contains(PollFault.CHOICE_PROOF);
    }

    @Test
    void everyWordIsCheckedEvenIfTheVoterSignsIt() {
        Election election = election(1, 1, true);
        BallotEncryptor maker = maker(election);
        Bytes ballot = maker.createBallot(CODE, List.of(List.of(2)));
        int words = ballot.size() / Words.SIZE;
        for (int index = 1; index < words - 2; index++) {
            boolean isPoint = index <= 8;
            Bytes other =
                    isPoint ? group.encode(group.generator()) : group.scalar(1).toBytes();

            assertThat(faultOf(election, with(ballot, index, other))).contains(PollFault.SIGNATURE);
            assertThat(faultOf(election, maker.sign(CODE, with(ballot, index, other)))
                            .orElseThrow()
                            .name())
                    .endsWith("_PROOF");
            assertThat(faultOf(
                            election,
                            isPoint
                                    ? maker.sign(CODE, with(ballot, index, SMALL_ORDER))
                                    : with(ballot, index, SMALL_ORDER)))
                    .contains(isPoint ? PollFault.POINT : PollFault.SCALAR);
        }
        assertThat(faultOf(election, with(ballot, words - 1, SMALL_ORDER))).contains(PollFault.SCALAR);
        assertThat(faultOf(election, with(ballot, 0, SMALL_ORDER))).contains(PollFault.POINT);
        assertThat(faultOf(election, with(ballot, 0, group.encode(group.identity()))))
                .contains(PollFault.POINT);
        assertThat(faultOf(election, ballot.slice(0, ballot.size() - 1))).contains(PollFault.MALFORMED);
    }

    @Test
    void answersHoldOnlyForTheirVoterAndTheirPoll() {
        Election election = election(1, 1, true);
        Election other = new Election(election.uuid(), RecordJson.hash("other"), election.key(), election.questions());
        Bytes ballot = maker(election).createBallot(CODE, List.of(List.of(0)));
        Bytes copied = with(ballot, 0, BallotEncryptor.credentialOf(election.uuid(), "another code"));

        assertThat(faultOf(election, maker(election).sign("another code", copied)))
                .contains(PollFault.CHOICE_PROOF);
        assertThat(faultOf(other, maker(other).sign(CODE, ballot))).contains(PollFault.CHOICE_PROOF);
    }

    @Test
    void theEncryptorRejectsWhatTheQuestionDoesNotAllow() {
        BallotEncryptor maker = maker(election(1, 2, false));
        for (List<Integer> selected :
                List.of(List.<Integer>of(), List.of(0, 1, 2), List.of(1, 1), List.of(3), List.of(-1))) {
            assertThatThrownBy(() -> maker.createBallot(CODE, List.of(selected)))
                    .hasMessageContaining("question 1 takes 1 to 2");
        }
        assertThatThrownBy(() -> maker.createBallot(CODE, List.of())).hasMessageContaining("1 questions");
    }
}
