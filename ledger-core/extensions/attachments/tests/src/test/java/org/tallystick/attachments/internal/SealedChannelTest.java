package org.tallystick.attachments.internal;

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
    private static final NodeId CUSTODIAN = new NodeId(MockSigner.numbered(2).publicKey());
    private static final NodeId NON_MEMBER = new NodeId(MockSigner.numbered(3).publicKey());
    private static final Bytes QUESTION = Bytes.utf8("chunk 0");
    private static final Bytes SECRET = Bytes.utf8("Saartje Jansen");
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final SimulatedTime time = new SimulatedTime();
    private final Deque<byte[]> wire = new ArrayDeque<>();
    private final SealedChannel asker = channelOn(Hash.ZERO);
    private final SealedChannel custodian = channelOn(Hash.ZERO);

    private long bytesReceived;

    private SealedChannel channelOn(Hash chainId) {
        return new SealedChannel((to, payload) -> wire.add(payload), node -> bytesReceived, time.runtime(), chainId);
    }

    private CompletableFuture<Bytes> ask() {
        return asker.request(CUSTODIAN, QUESTION, TIMEOUT);
    }

    private SealedChannel.IncomingRequest lastRequest() {
        return custodian.received(ASKER, wire.removeLast()).orElseThrow();
    }

    private void deliverFrom(NodeId sender) {
        assertThat(asker.received(sender, wire.getLast())).isEmpty();
        time.passMoment();
    }

    @Test
    void aResponseTravelsSealedAndCountsOnlyFromThePeerThatWasAsked() {
        CompletableFuture<Bytes> answer = ask();
        SealedChannel.IncomingRequest asked = lastRequest();
        assertThat(asked.body()).isEqualTo(QUESTION);
        custodian.respond(asked, SECRET);
        assertThat(Bytes.wrap(wire.getLast()).toHex()).doesNotContain(SECRET.toHex());

        deliverFrom(NON_MEMBER);
        assertThat(answer).isNotDone();
        deliverFrom(CUSTODIAN);
        assertThat(answer).isCompletedWithValue(SECRET);
    }

    @Test
    void aRequestFailsAtOnceWhenItsPeerIsLost() {
        CompletableFuture<Bytes> answer = ask();
        asker.disconnected(NON_MEMBER);
        time.passMoment();
        assertThat(answer).isNotDone();

        asker.disconnected(CUSTODIAN);
        time.passMoment();
        assertThat(SimulatedTime.failureOf(answer)).hasMessage("the connection was lost");
    }

    @ParameterizedTest
    @ValueSource(ints = {9, 20, 80, 100})
    void aResponseWithAChangedByteIsRejected(int position) {
        CompletableFuture<Bytes> answer = ask();
        custodian.respond(lastRequest(), SECRET);
        wire.getLast()[position] ^= 1;
        deliverFrom(CUSTODIAN);
        assertThat(SimulatedTime.failureOf(answer)).isInstanceOf(SealedChannel.Denied.class);
    }

    @Test
    void aResponseFromAnotherLedgerIsRejected() {
        CompletableFuture<Bytes> answer = ask();
        channelOn(Sha256.hash(QUESTION)).respond(lastRequest(), SECRET);
        deliverFrom(CUSTODIAN);
        assertThat(SimulatedTime.failureOf(answer)).hasMessage("its response cannot be decrypted");
    }

    @Test
    void theKeyForResponsesIsReplacedAfterAMinute() {
        ask();
        Bytes first = lastRequest().recipient();
        ask();
        assertThat(lastRequest().recipient()).isEqualTo(first);
        time.pass(ResponseCipher.KEY_LIFETIME);
        ask();
        assertThat(lastRequest().recipient()).isNotEqualTo(first);
    }

    @Test
    void aDenialGivesTheBeginningOfItsReason() {
        CompletableFuture<Bytes> answer = ask();
        custodian.deny(lastRequest(), "not yours " + "€".repeat(2_000));
        deliverFrom(CUSTODIAN);
        assertThat(SimulatedTime.failureOf(answer))
                .isInstanceOf(SealedChannel.Denied.class)
                .hasMessageStartingWith("not yours");
    }

    @Test
    void malformedMessagesAreIgnoredAndTheRequestTimesOut() {
        CompletableFuture<Bytes> answer = ask();
        assertThat(custodian.received(ASKER, Arrays.copyOf(wire.getLast(), 20))).isEmpty();
        assertThat(asker.received(CUSTODIAN, new byte[0])).isEmpty();
        time.pass(TIMEOUT);
        assertThat(SimulatedTime.failureOf(answer)).hasMessage("the request timed out");
    }

    @Test
    void aRequestDoesNotTimeOutForAMinuteWhileItsPeerIsDelivering() {
        CompletableFuture<Bytes> answer = ask();

        for (int i = 0; i < 12; i++) {
            assertThat(answer).isNotDone();
            bytesReceived += 20_000;
            time.pass(TIMEOUT);
        }
        time.passMoment();

        assertThat(SimulatedTime.failureOf(answer)).hasMessage("the request timed out");
    }

    @Test
    void aPeerThatNeverAnswersLeavesCapacityForRequestsToOthers() {
        for (int i = 0; i < SealedChannel.MAX_OPEN; i++) {
            ask();
        }
        CompletableFuture<Bytes> oneTooMany = ask();
        CompletableFuture<Bytes> elsewhere = asker.request(NON_MEMBER, QUESTION, TIMEOUT);
        time.passMoment();

        assertThat(SimulatedTime.failureOf(oneTooMany)).hasMessageContaining("too far behind");
        assertThat(elsewhere).isNotDone();
    }
}
