package org.tallystick.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.tallystick.ballot.contract.PollReverts.withWord;
import static org.tallystick.ballot.contract.PollReverts.word;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.acceptance.AttackedCluster.CodedPoll;
import org.tallystick.api.RevertedException;
import org.tallystick.ballot.Relay.Verdict;
import org.tallystick.ballot.contract.PollRecords.Cast;
import org.tallystick.ballot.contract.PollRecords.Head;
import org.tallystick.ballot.contract.PollRecords.Invalid;
import org.tallystick.ballot.contract.PollRecords.OverviewOf;
import org.tallystick.ballot.contract.PollRecords.QuestionResult;
import org.tallystick.ballot.contract.TrusteeRecords.Message;
import org.tallystick.ballot.contract.TrusteeRecords.MessagesOf;
import org.tallystick.ballot.contract.TrusteeRecords.Step;
import org.tallystick.ballot.contract.internal.Election;
import org.tallystick.ballot.contract.model.PollFault;
import org.tallystick.ballot.internal.record.BallotEncryptor;
import org.tallystick.ballot.internal.record.LedgerRecord;
import org.tallystick.contract.Reason;
import org.tallystick.model.Bytes;

/** The base of {@link PollAttacksIT}: its cluster, a poll that stays open, and the means to attack them. */
@Timeout(600)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class PollAttacks {
    static final Duration DAY = Duration.ofDays(1);
    static final List<List<Integer>> YES = List.of(List.of(0), List.of(0));
    static final List<List<Integer>> NO = List.of(List.of(1), List.of(1, 2));

    static final Bytes IDENTITY = word(BigInteger.ONE);
    static final Bytes OF_ORDER_FOUR = word(BigInteger.ZERO);
    static final Bytes OF_ORDER_EIGHT =
            Bytes.fromHex("7a03ac9277fdc74ec6cc392cfa53202a0f67100d760b3cba4fd84d3d706a17c7");

    private static final BigInteger ORDER =
            BigInteger.TWO.pow(252).add(new BigInteger("27742317777372353535851937790883648493"));

    Path directory;
    AttackedCluster cluster;

    /** Outlasts all moves of the clock. Each use takes a new code. */
    CodedPoll shared;

    BallotEncryptor maker;

    private int usedCodes;
    private int usedRelays;

    @BeforeAll
    void start(@TempDir Path temporary) throws IOException {
        directory = temporary;
        cluster = new AttackedCluster(temporary.resolve("cluster"));
        shared = cluster.open(60, Duration.ofDays(300));
        maker = makerOf(shared);
    }

    @AfterAll
    void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }

    String nextCode() {
        return shared.codes().get(usedCodes++);
    }

    Election electionOf(CodedPoll poll) {
        return LedgerRecord.electionOf(cluster.query(new OverviewOf(poll.id())));
    }

    BallotEncryptor makerOf(CodedPoll poll) {
        return new BallotEncryptor(electionOf(poll));
    }

    /** The first voter says yes, and the second no. */
    void voteTwice(CodedPoll poll) throws IOException {
        cluster.voter().vote(poll.id(), poll.codes().get(0), YES);
        cluster.voter().vote(poll.id(), poll.codes().get(1), NO);
        cluster.catchUp();
    }

    /** The result is that of {@link #voteTwice}. */
    static void assertCountedTwo(Head head) {
        assertThat(head.result().orElseThrow().questions())
                .extracting(QuestionResult::votes)
                .containsExactly(List.of(1, 1), List.of(1, 1, 1));
    }

    List<Integer> decrypters(CodedPoll poll) {
        return cluster.query(new MessagesOf(poll.id(), cluster.head(poll).attempt(), Step.DECRYPTION)).stream()
                .map(Message::trustee)
                .toList();
    }

    void assertRejected(Bytes ballot, Verdict ofRelay, PollFault ofLedger) throws IOException {
        assertRejected(shared, ballot, ofRelay, new Invalid(ofLedger));
    }

    /** The next relay rejects a ballot, so does the ledger when a member sends it straight there, and the poll stays as it is. */
    void assertRejected(CodedPoll poll, Bytes ballot, Verdict ofRelay, Reason ofLedger) throws IOException {
        Head before = cluster.head(poll);
        assertThat(cluster.post(usedRelays++ % AttackedCluster.SIZE + 1, poll.id(), ballot))
                .isEqualTo(ofRelay.name());
        assertReverts(ofLedger, () -> cluster.send(new Cast(poll.id(), ballot)));
        assertThat(cluster.head(poll)).isEqualTo(before);
    }

    static void assertReverts(PollFault fault, ThrowingCallable call) {
        assertReverts(new Invalid(fault), call);
    }

    static void assertReverts(Reason reason, ThrowingCallable call) {
        assertThat(assertThatExceptionOfType(RevertedException.class)
                        .isThrownBy(call)
                        .actual()
                        .reason())
                .contains(reason);
    }

    /** The same message for a reader that reduces its scalars. */
    static Bytes plusOrder(Bytes message, int index) {
        return withWord(message, index, scalar -> word(new BigInteger(1, scalar.toArray()).add(ORDER)));
    }
}
