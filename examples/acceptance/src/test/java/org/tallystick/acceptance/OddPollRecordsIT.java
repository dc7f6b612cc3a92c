package org.tallystick.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.ballot.PollVerifier;
import org.tallystick.ballot.contract.PollDraft;
import org.tallystick.ballot.contract.PollFixture;
import org.tallystick.ballot.contract.PollRecords.Option;
import org.tallystick.ballot.contract.PollRecords.Overview;
import org.tallystick.ballot.contract.PollRecords.OverviewOf;
import org.tallystick.ballot.contract.PollRecords.Phase;
import org.tallystick.ballot.contract.PollRecords.QuestionTerms;
import org.tallystick.ballot.internal.record.BallotEncryptor;
import org.tallystick.ballot.internal.record.PollQueries;
import org.tallystick.ballot.internal.record.RecordStream;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Query;
import org.tallystick.contract.group.Group;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;

/** What the contract accepts and no page would make. If another verifier rejected it, one voter could discredit a poll. */
class OddPollRecordsIT {
    private final PollDraft draft = new PollDraft();

    @TempDir
    private Path directory;

    /** Gives a ballot's maker one number for the randomness of all ciphertexts of the first question. */
    private static final class ChosenRandomness extends Random {
        private static final long serialVersionUID = 1L;

        private final byte[] number;
        private int left;

        ChosenRandomness(int number, int choices) {
            super(1);
            this.number = Group.unmetered().scalar(number).toBytes().toArray();
            this.left = choices;
        }

        @Override
        public void nextBytes(byte[] zeros) {
            if (left-- > 0) {
                System.arraycopy(number, 0, zeros, zeros.length - number.length, number.length);
            } else {
                super.nextBytes(zeros);
            }
        }
    }

    @Test
    void aBallotWithoutRandomnessAndTwoWhoseSumIsTheIdentity() throws Exception {
        PollFixture poll = open();
        poll.cast(withRandomness(poll, 0, 7));
        poll.cast(withRandomness(poll, 1, -7));
        poll.cast(withRandomness(poll, 2, 0));
        assertThat(new BigInteger(1, poll.tally().slice(0, Group.SIZE).toArray()))
                .isOne();

        assertAllAccept(counted(poll, 1, 2, 3));
    }

    @Test
    void questionsAtTheirLimitsAndFiveOfSevenTrusteesWithoutTheFirst() throws Exception {
        draft.trustees = 7;
        draft.threshold = 5;
        draft.description = "";
        draft.questions = new ArrayList<>();
        draft.options = new ArrayList<>();
        ask(0, 2, false, 2);
        ask(0, 1, true, 1);
        ask(2, 2, false, 2);
        ask(1, 1, false, 1);
        PollFixture poll = open();
        poll.cast(
                poll.maker().createBallot(PollDraft.code(0), List.of(List.of(), List.of(), List.of(0, 1), List.of(0))));
        List<List<Integer>> nothingButNotBlank = List.of(List.of(1, 1), List.of(0, 0), List.of(1, 1), List.of(1));
        poll.cast(poll.maker().encrypt(PollDraft.code(1), nothingButNotBlank));

        assertAllAccept(counted(poll, 2, 3, 5, 6, 7));
    }

    @Test
    void aVoidPoll() throws Exception {
        PollFixture poll = open();
        poll.vote(0, 1);
        poll.close();

        assertAllAccept(poll);
    }

    @Test
    void aPollWithoutBallots() throws Exception {
        PollFixture poll = open();
        poll.close();

        assertAllAccept(poll);
    }

    private void ask(int min, int max, boolean blank, int options) {
        for (int option = 1; option <= options; option++) {
            draft.options.add(new Option(draft.questions.size(), "Plan " + option, Amount.ZERO));
        }
        draft.questions.add(new QuestionTerms("Which?", min, max, blank, Optional.empty()));
    }

    private PollFixture open() throws ContractRevert {
        return new PollFixture(draft).reach(Phase.OPEN);
    }

    private static Bytes withRandomness(PollFixture poll, int voter, int number) throws ContractRevert {
        Random chosen = new ChosenRandomness(
                number, poll.terms.protocolQuestions().get(0).choices());
        return new BallotEncryptor(poll.election(), chosen).createBallot(PollDraft.code(voter), List.of(List.of(0)));
    }

    private static PollFixture counted(PollFixture poll, Integer... trustees) throws ContractRevert {
        poll.close();
        poll.count(List.of(trustees));
        return poll;
    }

    private void assertAllAccept(PollFixture poll) throws Exception {
        Overview rows = poll.harness.query(new OverviewOf(poll.id));
        PollQueries queries = new PollQueries() {
            @Override
            public <R> R query(Query<R> query) {
                try {
                    return poll.harness.query(query);
                } catch (ContractRevert e) {
                    throw new AssertionError(e);
                }
            }
        };
        Path record =
                OtherVerifiers.save(directory, poll.id, new RecordStream(queries, rows, Long.MAX_VALUE).readAllBytes());

        assertThat(PollVerifier.verify(record))
                .isInstanceOfSatisfying(
                        PollVerifier.Valid.class,
                        valid -> assertThat(valid.differenceFrom(rows)).isEmpty());
        OtherVerifiers.assertBeleniosAccepts(record);
        OtherVerifiers.assertSironaAccepts(record);
    }
}
