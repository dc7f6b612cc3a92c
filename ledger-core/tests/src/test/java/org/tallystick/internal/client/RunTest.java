package org.tallystick.internal.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Rejection.Reason;
import org.tallystick.api.SubmitResult;
import org.tallystick.contract.store.Content;
import org.tallystick.contract.store.LogContract.Append;
import org.tallystick.crypto.Signer;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.LedgerException;
import org.tallystick.model.Parameters;
import org.tallystick.model.PublicKey;
import org.tallystick.testkit.MockSigner;

/** How concurrent calls share a lane and a signature, and stay independent. */
class RunTest extends PipelineFixture {
    private static final Duration FILL_DELAY = Duration.ofMillis(30);

    private int signatures;

    private AccountClient counting(int protocol) {
        backend.parameters = Parameters.DEFAULT.toBuilder().protocol(protocol).build();
        Signer key = MockSigner.numbered(1);
        return account(new Signer() {
            @Override
            public PublicKey publicKey() {
                return key.publicKey();
            }

            @Override
            public Bytes sign(byte[] message) {
                signatures++;
                return key.sign(message);
            }
        });
    }

    @Test
    void concurrentCallsShareALaneAndFromProtocol3ASignature() {
        AccountClient account = counting(3);
        IntStream.range(0, 100).forEach(number -> call(account.withIdempotencyKey("k" + number), number));
        assertThat(signatures).as("on the caller's thread").isZero();
        settle();

        assertThat(backend.attempts).containsExactly(64, 36);
        assertThat(positions()).startsWith("0/0:0", "0/1:1").endsWith("1/35:99");
        assertThat(signatures).isEqualTo(2);
    }

    @Test
    void aLoneCallAndTheCallsOfAnOlderLedgerHavePlainSignatures() {
        call(counting(3), 0);
        settle();
        AccountClient older = counting(2);
        IntStream.range(0, 10).forEach(number -> call(older, number));
        settle();

        assertThat(backend.attempts).containsExactly(1, 10);
        assertThat(inFlight)
                .allMatch(submitted ->
                        submitted.encoded().transaction().batchPath().isEmpty());
    }

    @Test
    void callsThatMayHaveReservedCapacityOrOtherKeysJoinNoRun() {
        AccountClient otherKey =
                new SigningAccountClient(pipeline, alice.id(), List.of(MockSigner.numbered(2)), Optional.empty());
        call(alice, 0);
        alice.callForOutcome(Genesis.GOVERNANCE_CONTRACT, Bytes.utf8("1"));
        alice.callForOutcome(Genesis.GOVERNANCE_CONTRACT, Bytes.utf8("2"));
        call(alice, 3);
        call(otherKey, 4);
        settle();

        assertThat(positions()).containsExactly("0/0:0", "1/0:1", "2/0:2", "3/0:3", "4/0:4");
    }

    @Test
    void aLaneContinuesFromItsLastReceiptForASecond() {
        burst(3);
        answerAll(PipelineFixture::receipt);
        burst(1);
        assertThat(positions()).containsExactly("0/3:0");
        assertThat(backend.reads).isOne();

        answerAll(PipelineFixture::receipt);
        run(Duration.ofSeconds(2));
        backend.nextSequences.put(0, 9L);
        burst(1);
        assertThat(positions()).containsExactly("0/9:0");
    }

    @Test
    void orderedCallsContinueWhereAnotherProcessHasLeftTheLane() {
        burst(1);
        answerAll(PipelineFixture::receipt);
        backend.nextSequences.put(0, 2L);

        Append append = new Append("log", Content.of("entry"), Optional.empty());
        alice.callInOrder(List.of(append, append));
        settle();

        assertThat(inFlight)
                .extracting(submitted -> submitted.body().sequence())
                .containsExactly(2L, 3L);
    }

    @Test
    void theNumberOfARefusedOrExpiredCallIsFilled() {
        List<CompletableFuture<SubmitResult>> calls = burst(6);
        answer(5, rejected(Reason.BAD_CALL)); // nothing waits for it
        answer(3, PipelineFixture::unknown);
        answer(1, refused(Reason.BAD_CALL));
        answer(0, rejected(Reason.EXPIRED));
        run(FILL_DELAY);

        assertThat(positions()).containsExactly("0/2:2", "0/4:4", "0/0:-1", "0/1:-1", "0/3:-1");
        answerAll(PipelineFixture::receipt);
        assertThat(outcomes(calls))
                .containsExactly("EXPIRED", "BAD_CALL?", "Final", "Indeterminate", "Final", "BAD_CALL");
    }

    @Test
    void aFillerHasNoIdempotencyKey() {
        call(alice.withIdempotencyKey("first"), 0);
        call(alice.withIdempotencyKey("second"), 1);
        settle();
        answer(0, rejected(Reason.BAD_CALL));
        run(FILL_DELAY);

        assertThat(inFlight)
                .extracting(submitted -> submitted.body().idempotencyKey())
                .containsExactly(Optional.of("second"), Optional.empty());
    }

    @Test
    void aNumberThatIsUsedNeedsNoFiller() {
        burst(2);
        backend.nextSequences.put(0, 1L);
        answer(0, PipelineFixture::dropped);
        run(Duration.ofSeconds(2));

        assertThat(positions()).containsExactly("0/1:1", "1/0:0");
    }

    @Test
    void callsThatNobodyHasMoveToAnotherLaneInsteadOfWaitingBehindAGap() {
        burst(4);
        answer(0, rejected(Reason.SEQUENCE_TAKEN));
        answer(0, refused(Reason.BUSY)); // a gateway has this one
        answer(0, rejected(Reason.BUSY));
        answer(0, rejected(Reason.BUSY));
        run(Duration.ofMillis(15));

        assertThat(inFlight)
                .filteredOn(submitted -> submitted.body().lane() == 0)
                .extracting(submitted -> numberOf(submitted.body()))
                .containsExactly(1);
        assertThat(inFlight).extracting(submitted -> numberOf(submitted.body())).containsExactlyInAnyOrder(0, 1, 2, 3);
    }

    @Test
    void aRefusalOfTheWholeAccountIsEachCallsResult() {
        List<CompletableFuture<SubmitResult>> calls = burst(10);
        answerAll(rejected(Reason.NOT_ADMITTED));
        run(Duration.ofSeconds(2));
        assertThat(outcomes(calls)).containsOnly("NOT_ADMITTED");
        assertThat(backend.attempts).containsExactly(10);

        calls = burst(2);
        answer(0, rejected(Reason.QUOTA_EXCEEDED));
        run(FILL_DELAY);
        answer(1, rejected(Reason.QUOTA_EXCEEDED));
        settle();
        assertThat(outcomes(calls)).containsExactly("QUOTA_EXCEEDED", "QUOTA_EXCEEDED?");

        burst(1);
        assertThat(positions()).as("another lane, so the gap stays").containsExactly("0/1:1", "1/0:0");
    }

    @Test
    void aRefusedFillerLeavesNoDoubtAboutACallThatNobodyHas() {
        List<CompletableFuture<SubmitResult>> calls = burst(2);
        answer(0, rejected(Reason.QUOTA_EXCEEDED));
        run(FILL_DELAY);
        assertThat(positions()).containsExactly("0/1:1", "0/0:-1");
        answer(0, rejected(Reason.BUSY));

        answerAll(rejected(Reason.QUOTA_EXCEEDED));

        assertThat(outcomes(calls)).containsExactly("QUOTA_EXCEEDED", "QUOTA_EXCEEDED");
    }

    @Test
    void aCallThatExpiresWhileItWaitsLeavesNoGap() {
        backend.parameters = Parameters.DEFAULT.toBuilder().maxLanes(1).build();
        burst(1);
        CompletableFuture<SubmitResult> impatient = call(alice.withValidity(Duration.ofMillis(50)), 1);
        call(alice, 2);
        run(Duration.ofMillis(100));

        answer(0, PipelineFixture::receipt);
        settle();

        assertThat(outcomes(List.of(impatient))).containsExactly("EXPIRED");
        assertThat(positions()).containsExactly("0/1:2");
    }

    @Test
    void aSignerThatFailsFailsOnlyItsRun() {
        AccountClient unavailable = account(new Signer() {
            @Override
            public PublicKey publicKey() {
                return MockSigner.numbered(1).publicKey();
            }

            @Override
            public Bytes sign(byte[] message) {
                throw new LedgerException("the HSM is down");
            }
        });
        List<CompletableFuture<SubmitResult>> calls = List.of(call(unavailable, 0), call(unavailable, 1));
        settle();
        burst(1);

        assertThat(outcomes(calls)).containsOnly("LedgerException");
        assertThat(positions()).containsExactly("0/0:0");
    }

    @Test
    void aClientWithSomeOfTheLanesProbesThemAndMovesOnAfterACollision() {
        backend.maxLanesInUse = 128;
        burst(1_000);
        assertThat(positions()).containsExactly("0/0:0", "0/1:1", "0/2:2", "0/3:3");

        pipeline.avoid(0);
        pipeline.avoid(1); // no longer in its range
        IntStream.range(0, 4).forEach(i -> answer(0, PipelineFixture::receipt));
        settle();
        int first = inFlight.get(0).body().lane();
        assertThat(first).isGreaterThanOrEqualTo(128);
        assertThat(inFlight).hasSize(4);

        answer(0, PipelineFixture::receipt);
        settle();
        assertThat(inFlight)
                .hasSizeBetween(112, 128)
                .allMatch(submitted ->
                        submitted.body().lane() >= first && submitted.body().lane() < first + 128);
    }
}
