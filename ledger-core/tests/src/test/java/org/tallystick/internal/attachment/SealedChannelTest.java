package org.tallystick.internal.attachment;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.testkit.MockSigner;

class SealedChannelTest {

    private static final NodeId ASKER = new NodeId(MockSigner.numbered(1).publicKey());
    private static final NodeId HOLDER = new NodeId(MockSigner.numbered(2).publicKey());
    private static final NodeId STRANGER = new NodeId(MockSigner.numbered(3).publicKey());
    private static final Bytes QUESTION = Bytes.utf8("chunk 0");
    private static final Bytes SECRET = Bytes.utf8("Saartje Jansen");
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private final SimulatedTime time = new SimulatedTime();
    private final Deque<byte[]> wire = new ArrayDeque<>();
    private final SealedChannel asker = channelOn(Hash.ZERO);
    private final SealedChannel holder = channelOn(Hash.ZERO);

    private SealedChannel channelOn(Hash chainId) {
        return new SealedChannel((to, payload) -> wire.add(payload), time.runtime(), chainId);
    }

    private CompletableFuture<Bytes> ask() {
        return asker.ask(HOLDER, QUESTION, PATIENCE);
    }

    private SealedChannel.Asked lastRequest() {
        return holder.received(ASKER, wire.removeLast()).orElseThrow();
    }

    private void deliverFrom(NodeId sender) {
        assertThat(asker.received(sender, wire.getLast())).isEmpty();
        time.passMoment();
    }

    @Test
    void anAnswerTravelsSealedAndCountsOnlyFromThePeerThatWasAsked() {
        CompletableFuture<Bytes> answer = ask();
        SealedChannel.Asked asked = lastRequest();
        assertThat(asked.body()).isEqualTo(QUESTION);
        holder.answer(asked, SECRET);
        assertThat(Bytes.wrap(wire.getLast()).toHex()).doesNotContain(SECRET.toHex());

        deliverFrom(STRANGER);
        assertThat(answer).isNotDone();
        deliverFrom(HOLDER);
        assertThat(answer).isCompletedWithValue(SECRET);
    }

    @Test
    void aRequestFailsAtOnceWhenItsPeerIsLost() {
        CompletableFuture<Bytes> answer = ask();
        asker.disconnected(STRANGER);
        time.passMoment();
        assertThat(answer).isNotDone();

        asker.disconnected(HOLDER);
        time.passMoment();
        assertThat(SimulatedTime.failureOf(answer)).hasMessage("the connection was lost");
    }

    @ParameterizedTest
    @ValueSource(ints = {9, 20, 80, 100})
    void anAnswerWithAChangedByteIsRejected(int position) {
        CompletableFuture<Bytes> answer = ask();
        holder.answer(lastRequest(), SECRET);
        wire.getLast()[position] ^= 1;
        deliverFrom(HOLDER);
        assertThat(SimulatedTime.failureOf(answer)).isInstanceOf(SealedChannel.Denied.class);
    }

    @Test
    void anAnswerFromAnotherLedgerIsRejected() {
        CompletableFuture<Bytes> answer = ask();
        channelOn(Sha256.hash(QUESTION)).answer(lastRequest(), SECRET);
        deliverFrom(HOLDER);
        assertThat(SimulatedTime.failureOf(answer)).hasMessage("its answer cannot be opened");
    }

    @Test
    void theKeyForAnswersIsReplacedAfterAMinute() {
        ask();
        Bytes first = lastRequest().recipient();
        ask();
        assertThat(lastRequest().recipient()).isEqualTo(first);
        time.pass(AnswerCipher.KEY_LIFETIME);
        ask();
        assertThat(lastRequest().recipient()).isNotEqualTo(first);
    }

    @Test
    void aDenialGivesTheBeginningOfItsReason() {
        CompletableFuture<Bytes> answer = ask();
        holder.deny(lastRequest(), "not yours " + "€".repeat(2_000));
        deliverFrom(HOLDER);
        assertThat(SimulatedTime.failureOf(answer))
                .isInstanceOf(SealedChannel.Denied.class)
                .hasMessageStartingWith("not yours");
    }

    @Test
    void malformedMessagesAreIgnoredAndTheRequestTimesOut() {
        CompletableFuture<Bytes> answer = ask();
        assertThat(holder.received(ASKER, Arrays.copyOf(wire.getLast(), 20))).isEmpty();
        assertThat(asker.received(HOLDER, new byte[0])).isEmpty();
        time.pass(PATIENCE);
        assertThat(SimulatedTime.failureOf(answer)).hasMessage("no answer in time");
    }

    @Test
    void aPeerThatNeverAnswersLeavesRoomForRequestsToOthers() {
        for (int i = 0; i < SealedChannel.MAX_OPEN; i++) {
            ask();
        }
        CompletableFuture<Bytes> oneTooMany = ask();
        CompletableFuture<Bytes> elsewhere = asker.ask(STRANGER, QUESTION, PATIENCE);
        time.passMoment();

        assertThat(SimulatedTime.failureOf(oneTooMany)).hasMessageContaining("too far behind");
        assertThat(elsewhere).isNotDone();
    }
}
