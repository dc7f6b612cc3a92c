package org.tallystick.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.tallystick.api.Ledger;
import org.tallystick.api.ProofRequest;
import org.tallystick.api.Rejection;
import org.tallystick.api.SubmitResult;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.Query;
import org.tallystick.contract.RecordContract;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Outcome;
import org.tallystick.model.SignedTransaction;
import org.tallystick.model.Transaction;
import org.tallystick.testkit.FaultyContract;
import org.tallystick.testkit.FaultyContract.Fault;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.RawContract;
import org.tallystick.testkit.node.SoloLedger;
import org.tallystick.testkit.store.InMemoryStorage;

/** A single node survives any exception from a contract, and reports the outcome of the call. */
@Timeout(60)
class ContractFaultTest {
    private static final ContractId ODD = new ContractId("odd");

    private final MockSigner alice = MockSigner.numbered(1);
    private final AccountId aliceId = AccountCodec.idOf(alice.publicKey());
    private final InMemoryStorage storage = new InMemoryStorage();
    private final List<Ledger> opened = new ArrayList<>();

    private Ledger open() {
        RawContract plain = new RawContract(ODD, (call, context) -> call);
        Ledger ledger = new SoloLedger()
                .contract(new FaultyContract(plain, fault -> true))
                .storage(storage)
                .open();
        opened.add(ledger);
        return ledger;
    }

    @AfterEach
    void closeAll() {
        opened.forEach(Ledger::close);
    }

    private SignedTransaction sign(Ledger ledger, long sequence, Bytes call) {
        long until = System.currentTimeMillis() + 60_000;
        return TransactionCodec.sign(
                Transaction.builder(ledger.chainId(), aliceId)
                        .laneAndSequence(0, sequence)
                        .validUntil(Instant.ofEpochMilli(until))
                        .call(ODD, call)
                        .resourceLimit(900_000)
                        .build(),
                List.of(alice));
    }

    private static SubmitResult result(CompletableFuture<SubmitResult> future) throws Exception {
        return future.get(10, TimeUnit.SECONDS);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "CHECKED")
    void aCallThatEndsWithAnErrorIsLeftOutAndItsSenderIsTold(Fault fault) throws Exception {
        Ledger ledger = open();
        SignedTransaction bad = sign(ledger, 0, fault.whenExecuted());
        assertThat(result(ledger.submitForOutcome(bad)))
                .isInstanceOfSatisfying(
                        SubmitResult.Indeterminate.class,
                        told -> assertThat(told.reason()).contains("contract odd failed with"));
        assertThat(result(ledger.submitForOutcome(bad)).refusal().map(Rejection::reason))
                .contains(Rejection.Reason.BAD_CALL);
        assertThat(ledger.head().height()).isZero();

        // another call takes its place, also after a restart
        assertThat(result(ledger.submitForOutcome(sign(ledger, 0, Bytes.utf8("good"))))
                        .receiptOrThrow()
                        .succeeded())
                .isTrue();
        ledger.close();
        Ledger again = open();
        assertThat(result(again.submitForOutcome(sign(again, 1, fault.whenExecuted()))))
                .isInstanceOf(SubmitResult.Indeterminate.class);
        assertThat(result(again.submitForOutcome(sign(again, 1, Bytes.utf8("good"))))
                        .receiptOrThrow()
                        .succeeded())
                .isTrue();
        assertThat(again.ready()).succeedsWithin(Duration.ofSeconds(20));
    }

    @ParameterizedTest
    @EnumSource
    void aCallThatCannotBeDecodedIsRejectedAndAQueryFailsAlone(Fault fault) throws Exception {
        Ledger ledger = open();
        assertThat(result(ledger.submitForOutcome(sign(ledger, 0, fault.whenDecoded())))
                        .refusal()
                        .map(Rejection::reason))
                .contains(Rejection.Reason.BAD_CALL);
        assertThat(ledger.state().query(ODD, fault.whenExecuted()))
                .failsWithin(Duration.ofSeconds(10))
                .withThrowableThat()
                .withMessageContaining("contract odd failed on the query");
        assertThat(result(ledger.submitForOutcome(sign(ledger, 0, Bytes.utf8("good"))))
                        .receiptOrThrow()
                        .succeeded())
                .isTrue();
        assertThat(ledger.prove(ProofRequest.answer(ODD, fault.whenExecuted())))
                .failsWithin(Duration.ofSeconds(10))
                .withThrowableThat()
                .withMessageContaining("contract odd failed on the query");
        assertThat(result(ledger.submitForOutcome(sign(ledger, 1, Bytes.utf8("good"))))
                        .receiptOrThrow()
                        .succeeded())
                .isTrue();
        assertThat(ledger.ready()).succeedsWithin(Duration.ofSeconds(20));
    }

    @Test
    void anUncheckedExceptionOfAQueryNamesItsContract() throws Exception {
        Ledger ledger = new SoloLedger()
                .contract(new Careless())
                .contract(new RawContract(ODD, (call, context) -> call))
                .open();
        opened.add(ledger);
        result(ledger.submitForOutcome(sign(ledger, 0, Bytes.utf8("a proof needs a block"))));
        Careless.Ask ask = new Careless.Ask();
        Bytes request = new Careless().codec().encode(ask);

        for (CompletableFuture<?> response :
                List.of(ledger.query(ask), ledger.prove(ProofRequest.answer(new ContractId("careless"), request)))) {
            assertThat(response)
                    .failsWithin(Duration.ofSeconds(10))
                    .withThrowableThat()
                    .withMessageContaining("contract careless failed on the query");
        }
    }

    public static final class Careless extends RecordContract {
        public record Ask() implements Query<Long> {}

        public Careless() {
            super("careless", 1);
            query(Ask.class, (ask, state) -> {
                throw new IllegalStateException("the store is damaged");
            });
        }
    }

    @ParameterizedTest
    @EnumSource(names = "CHECKED")
    void aCheckedExceptionIsAnOutcomeAsAnyOther(Fault fault) throws Exception {
        Ledger ledger = open();
        assertThat(result(ledger.submitForOutcome(sign(ledger, 0, fault.whenExecuted())))
                        .receiptOrThrow()
                        .outcome())
                .isEqualTo(new Outcome.Failed(Outcome.Cause.EXCEPTION));
    }
}
