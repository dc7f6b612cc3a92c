package org.tallystick.internal.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.tallystick.internal.node.SharedLedger.ASSEN;
import static org.tallystick.internal.node.SharedLedger.ASSEN_OFFICER;
import static org.tallystick.internal.node.SharedLedger.BREDA;
import static org.tallystick.internal.node.SharedLedger.BREDA_OFFICER;
import static org.tallystick.internal.node.SharedLedger.GOVERNOR;
import static org.tallystick.internal.node.SharedLedger.bytes;
import static org.tallystick.internal.node.SharedLedger.id;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.api.CallBatch;
import org.tallystick.api.CallOutcome;
import org.tallystick.api.Rejection;
import org.tallystick.api.RevertedException;
import org.tallystick.api.SubmitResult;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Event;
import org.tallystick.contract.Payer;
import org.tallystick.contract.Query;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateValue;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.batch.BatchContract;
import org.tallystick.contract.batch.BatchContract.Batch;
import org.tallystick.contract.batch.BatchContract.Part;
import org.tallystick.contract.batch.BatchContract.Results;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.internal.node.SharedLedger.Shelf;
import org.tallystick.internal.node.mempool.MempoolLimits;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.ContractRef;
import org.tallystick.model.Outcome;
import org.tallystick.model.Transaction;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.node.SoloLedger;

/** Several calls in one transaction have all their effects or none, and get nothing that they would not get alone. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class BatchTest {
    /** Adds numbers and reports information about its caller. */
    public static final class Abacus extends RecordContract {
        public record Add(long number) implements Call<Long> {}

        public record Who() implements Call<Caller> {}

        public record Caller(AccountId account, Optional<String> organisation) {}

        public record Noise(int events, int answerBytes) implements Call<Bytes> {}

        public record Halted() implements Call<Void> {}

        public record BlameAnother() implements Call<Void> {}

        public record Sum() implements Query<Long> {}

        public record Added(long number) implements Event {}

        public record Called(boolean hasOrganisation) implements Event {}

        private final StateValue<Long> sum = value("sum", Long.class);

        Abacus() {
            super("abacus", 1);
            call(Add.class, (add, context) -> {
                sum.set(context, sum.get(context).orElse(0L) + add.number());
                context.emit(new Added(add.number()));
                return sum.get(context).orElseThrow();
            });
            call(Who.class, (who, context) -> {
                context.emit(new Called(context.organisation().isPresent()));
                return new Caller(context.sender(), context.organisation());
            });
            call(Noise.class, (noise, context) -> {
                for (int i = 0; i < noise.events(); i++) {
                    context.emit(new Added(0));
                }
                return bytes(noise.answerBytes());
            });
            voidCall(Halted.class, (halted, context) -> {});
            voidCall(BlameAnother.class, (blame, context) -> {
                throw new ContractRevert("blame", "").inCall(7);
            });
            query(Sum.class, (query, state) -> sum.get(state).orElse(0L));
        }
    }

    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final SharedLedger network = new SharedLedger(MempoolLimits.DEFAULT, new Abacus());

    @AfterAll
    void close() {
        network.close();
    }

    private long sum() {
        return network.ledger.query(new Abacus.Sum()).join();
    }

    private RevertedException revertOf(int account, Call<?>... calls) {
        return catchThrowableOfType(
                RevertedException.class,
                network.as(account).callForOutcome(CallBatch.of(calls)).join()::resultOrThrow);
    }

    private Batch batch(Call<?>... calls) {
        return Batch.of(List.of(calls), network.ledger.state()::codec);
    }

    private Rejection rejectionOf(int account, Bytes batch) {
        SubmitResult result =
                network.as(account).callForOutcome(BatchContract.ID, batch).join();
        return ((SubmitResult.Rejected) result).rejection();
    }

    @Test
    void eachCallHasTheSenderAndSeesTheChangesBeforeIt() {
        long before = sum();
        Abacus.Add second = new Abacus.Add(10);

        CallOutcome<Results> result = network.as(ASSEN)
                .callForOutcome(
                        CallBatch.of(new Abacus.Add(1), new Shelf.Put(1, bytes(20_000)), second, new Abacus.Who()))
                .join();

        Results answers = result.resultOrThrow();
        assertThat(answers.get(0)).isEqualTo(before + 1);
        assertThat(answers.get(1)).isNull();
        assertThat(answers.of(second)).isEqualTo(before + 11);
        assertThat(answers.of(new Abacus.Who())).isEqualTo(new Abacus.Caller(id(ASSEN), Optional.of("assen")));
        assertThatThrownBy(() -> answers.of(new Abacus.Add(2))).hasMessageContaining("0 times");
        assertThat(result.events()).containsExactly(new Abacus.Added(1), new Abacus.Added(10), new Abacus.Called(true));
    }

    @Test
    void aRevertUndoesAllCallsAndNamesItsContractAndPlace() {
        long before = sum();

        CallOutcome<Results> result = network.as(ASSEN)
                .callForOutcome(CallBatch.of(new Abacus.Add(1), new Shelf.Fail(Bytes.EMPTY), new Abacus.Add(1)))
                .join();

        RevertedException revert = catchThrowableOfType(RevertedException.class, result::resultOrThrow);
        assertThat(revert).hasMessageStartingWith("call 2: ");
        assertThat(revert.call()).hasValue(1);
        assertThat(revert.reason()).contains(new Shelf.Failed());
        assertThat(((Outcome.Reverted) result.receiptOrThrow().outcome())
                        .contract()
                        .name())
                .isEqualTo("shelf");
        assertThat(result.events()).isEmpty();
        assertThat(sum()).isEqualTo(before);
    }

    @Test
    void aContractCannotNameAnotherPlaceThanItsOwn() {
        assertThat(revertOf(ASSEN, new Abacus.BlameAnother()).call()).hasValue(0);
        Outcome alone = network.as(ASSEN)
                .callForOutcome(new Abacus.BlameAnother())
                .join()
                .receiptOrThrow()
                .outcome();
        assertThat(((Outcome.Reverted) alone).call()).isEmpty();
    }

    @Test
    void eventsResultsAndCallsAreBoundedTogether() {
        // The list, each item, and a result of type Bytes all have a two-byte length prefix.
        Abacus.Noise fills = new Abacus.Noise(32, 2_043);
        assertThat(revertOf(ASSEN, fills, fills)).isNull();
        assertThat(revertOf(ASSEN, fills, new Abacus.Noise(33, 0)).reason()).contains(new BatchContract.ReceiptFull());
        assertThat(revertOf(ASSEN, fills, new Abacus.Noise(0, 2_044)).code()).isEqualTo("ReceiptFull");

        assertThatThrownBy(() -> network.as(ASSEN).callForOutcome(CallBatch.of()))
                .hasMessageContaining("1 to 32 calls, not 0");
        assertThatThrownBy(() -> network.as(ASSEN)
                        .withValidity(MINUTE)
                        .callForOutcome(new CallBatch(Collections.nCopies(33, fills))))
                .hasMessageContaining("1 to 32 calls, not 33");
    }

    @Test
    void allCallsShareOneResourceLimit() {
        Shelf.Browse browse = new Shelf.Browse(60); // 600 units
        assertThat(outcomeWithin(1_200, 0, batch(browse))).isInstanceOf(Outcome.Succeeded.class);
        assertThat(outcomeWithin(1_200, 1, batch(browse, browse)))
                .isEqualTo(new Outcome.Failed(Outcome.Cause.OUT_OF_RESOURCES));
    }

    private Outcome outcomeWithin(long limit, long sequence, Batch batch) {
        Transaction body = Transaction.builder(network.ledger.chainId(), id(BREDA))
                .laneAndSequence(0, sequence)
                .validUntil(Instant.now().plus(MINUTE))
                .call(BatchContract.ID, batch.encode())
                .resourceLimit(limit)
                .build();
        return network.ledger
                .submitForOutcome(TransactionCodec.sign(body, List.of(MockSigner.numbered(BREDA))))
                .join()
                .receiptOrThrow()
                .outcome();
    }

    @Test
    void aStoppedCallIsStoppedInABatch() {
        AccessContract.Halt halt = new AccessContract.Halt(
                "Halted", "leak", Instant.now().plusSeconds(3_600).truncatedTo(ChronoUnit.MILLIS));
        network.as(ASSEN_OFFICER)
                .call(new AccessContract.Stop(new AccessContract.Veto("abacus", "assen"), halt))
                .join();
        network.as(BREDA_OFFICER)
                .call(new AccessContract.Stop(new AccessContract.Veto("abacus", "breda"), halt))
                .join();

        RevertedException revert = revertOf(ASSEN, new Abacus.Add(1), new Abacus.Halted());

        assertThat(revert.code()).isEqualTo("Stopped");
        assertThat(revert.call()).hasValue(1);
    }

    @ParameterizedTest
    @CsvSource({
        "batch, Batch",
        "batch, RunDue",
        "governance, Propose",
        "registry, Announce",
        "accounts, Recover",
        "attachments, CheckIn",
        "attachments, Confirm",
        "attachments, AnchorLog",
        "attachments, Expire"
    })
    void aCallThatTheLedgerTreatsSpeciallyIsRejected(String contract, String name) {
        assertThat(network.ledger.state().schemas().get(contract).schema().calls())
                .anyMatch(call -> call.type().name().equals(name));
        Bytes call = Bytes.utf8(name + '\0');
        Bytes forged = new CanonicalWriter(64)
                .raw(Bytes.utf8("Batch\0"))
                .u16(1)
                .raw(Bytes.utf8(contract + '\0'))
                .bytes16(call)
                .toBytes();

        assertThat(rejectionOf(ASSEN, forged).message()).contains("a separate transaction");
        assertThatThrownBy(() -> new BatchContract.RunDue(contract, call))
                .hasMessageContaining("a separate transaction");
    }

    @Test
    void eachCallIsCheckedOnSubmission() {
        Part good = batch(new Abacus.Add(1)).calls().get(0);

        Rejection unknown = rejectionOf(ASSEN, new Batch(List.of(good, new Part("other", good.call()))).encode());
        Rejection unreadable = rejectionOf(ASSEN, new Batch(List.of(new Part("shelf", good.call()), good)).encode());

        assertThat(unknown.reason()).isEqualTo(Rejection.Reason.UNKNOWN_CONTRACT);
        assertThat(unknown.message()).startsWith("call 2: ");
        assertThat(unreadable.reason()).isEqualTo(Rejection.Reason.BAD_CALL);
    }

    @Test
    void aBatchGetsNeitherAnExemptionNorReservedCapacity() {
        assertThat(rejectionOf(999, batch(new Abacus.Add(1)).encode()).reason())
                .isEqualTo(Rejection.Reason.NOT_ADMITTED);

        Batch hidden = batch(SharedLedger.stopBy("assen"), new Shelf.Put(1, bytes(10_000)));
        Transaction body =
                network.sign(ASSEN_OFFICER, 0, 0, hidden, Instant.now()).body();
        assertThat(network.ledger.state().payerOf(body)).isEqualTo(Payer.of("assen"));
    }

    @Test
    void aSenderMakesNoCallAfterItsOwnRemoval() {
        RevertedException revert = revertOf(
                BREDA_OFFICER, new MembersContract.RemoveAccount("breda", id(BREDA_OFFICER)), new Abacus.Add(1));

        assertThat(revert.reason()).contains(new BatchContract.SenderRemoved());
    }

    private List<Event> eventsOfDecision(Call<?> call) {
        return network.as(GOVERNOR)
                .callForOutcome(new GovernanceContract.Propose(
                        network.ledger.governance().proposal(call)))
                .join()
                .events();
    }

    @Test
    void aProposalCannotHideItsCallsInABatch() {
        assertThat(eventsOfDecision(batch(new Abacus.Add(1))))
                .anyMatch(event -> event.toString().contains("InProposal"))
                .noneMatch(Abacus.Added.class::isInstance);
    }

    @Test
    void theGovernorsAndTheKeeperHaveNoOrganisation() {
        assertThat(eventsOfDecision(new Abacus.Who())).contains(new Abacus.Called(false));
        assertThatThrownBy(() -> new MembersContract.AdmitAccount("assen", BatchContract.KEEPER))
                .hasMessageContaining("no organisation");
    }

    @Test
    void anOpenNetworkHasBatchesWithoutListingThemAndNoOrganisations() {
        try (var ledger = new SoloLedger().contract(new Abacus()).open()) {
            Results answers = ledger.account(MockSigner.numbered(ASSEN))
                    .call(CallBatch.of(new Abacus.Add(1), new Abacus.Who()))
                    .join()
                    .value();

            assertThat(answers.of(new Abacus.Who()).organisation()).isEmpty();
            assertThat(ledger.state().schemas()).containsKey("batch");
        }
    }

    @Test
    void noGenesisTakesTheName() {
        assertThatThrownBy(() -> new SoloLedger()
                        .listed(List.of(new ContractRef(new ContractId("batch"), 1)))
                        .genesis())
                .hasMessageContaining("batch is built into every ledger");
    }
}
