package org.tallystick.internal.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tallystick.api.AccountClient;
import org.tallystick.api.CallOutcome;
import org.tallystick.api.ChainCursor;
import org.tallystick.api.FinalEvent;
import org.tallystick.api.Ledger;
import org.tallystick.api.ProofRequest;
import org.tallystick.api.RevertedException;
import org.tallystick.api.SubmitException;
import org.tallystick.api.SubmitResult;
import org.tallystick.codec.StateKeys;
import org.tallystick.contract.Call;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Event;
import org.tallystick.contract.Label;
import org.tallystick.contract.Query;
import org.tallystick.contract.Reason;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.Signed;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.Statement;
import org.tallystick.contract.StatementRejected;
import org.tallystick.contract.StatementRejected.Cause;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.model.Outcome;
import org.tallystick.model.Parameters;
import org.tallystick.proof.Claim;
import org.tallystick.schema.ContractSchema;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.node.SoloLedger;

/** Contracts of records on a real node, through the API that applications use. */
class RecordContractTest {
    private static final MockSigner ALICE = MockSigner.numbered(1);
    private static final MockSigner BOB = MockSigner.numbered(2);

    /** Counts how often an account that owns tokens has rung. */
    public static final class Bell extends RecordContract {
        /** Rings, for the sender or for the signer of a consent. */
        public record Ring(Hash asset) implements Call<Long> {}

        /** Rings for another. */
        public record RingFor(Signed<Leave> leave) implements Call<Long> {}

        /** Leave to ring in one's name. */
        public record Leave(Hash asset, long number, Instant validUntil) implements Statement {
            @Override
            public Optional<AccountId> submitter() {
                return Optional.empty();
            }
        }

        /** How often an account has rung. */
        public record RingsOf(AccountId account) implements Query<Long> {}

        /** It rang. */
        public record Rang(AccountId account, long times) implements Event {}

        /** The account has no tokens. */
        @Label(in = "en", value = "It takes a token of {asset} to ring.")
        @Label(in = "nl", value = "Wie belt, heeft een munt van {asset} nodig.")
        public record NoToken(Hash asset) implements Reason {}

        private final StateMap<AccountId, Long> rings = table("rings", AccountId.class, Long.class);

        /** The rules. */
        public Bell() {
            super("bell", 1);
            call(Ring.class, (ring, context) -> ring(context, context.sender(), ring.asset()));
            call(RingFor.class, (ring, context) -> {
                Leave leave = context.accept(ring.leave());
                return ring(context, ring.leave().signer(), leave.asset());
            });
            query(RingsOf.class, (of, state) -> rings.get(state, of.account()).orElse(0L));
        }

        private long ring(CallContext context, AccountId who, Hash asset) throws ContractRevert {
            if (context.query(new TokenContract.BalanceOf(asset, who)).isZero()) {
                throw new ContractRevert(new NoToken(asset));
            }
            long times = rings.update(context, who, 0L, count -> count + 1);
            context.emit(new Rang(who, times));
            return times;
        }
    }

    private Ledger ledger;
    private AccountClient alice;
    private AccountClient bob;
    private Hash asset;

    @BeforeEach
    void open() throws Exception {
        ledger = new SoloLedger().contract(new Bell()).open();
        alice = ledger.account(ALICE);
        bob = ledger.account(BOB);
        asset = call(alice, new TokenContract.Issue("BELL", alice.id(), Amount.of(1)));
    }

    @AfterEach
    void close() {
        ledger.close();
    }

    private static <R> R call(AccountClient client, Call<R> call) throws Exception {
        return client.callForOutcome(call).get(20, TimeUnit.SECONDS).resultOrThrow();
    }

    @Test
    void callsReturnValuesAndEventsAreRecords() throws Exception {
        CallOutcome<Long> result = alice.callForOutcome(new Bell.Ring(asset)).get(20, TimeUnit.SECONDS);
        assertThat(result.resultOrThrow()).isEqualTo(1);
        assertThat(result.events()).containsExactly(new Bell.Rang(alice.id(), 1));
        assertThat(ledger.query(new Bell.RingsOf(alice.id())).get()).isEqualTo(1);
    }

    @Test
    void aRevertNamesContractReasonAndText() throws Exception {
        CallOutcome<Long> result = bob.callForOutcome(new Bell.Ring(asset)).get(20, TimeUnit.SECONDS);
        assertThat(result.submitted().receiptOrThrow().outcome())
                .isInstanceOfSatisfying(
                        Outcome.Reverted.class,
                        reverted -> assertThat(reverted.contract()).isEqualTo(new ContractId("bell")));
        assertThatExceptionOfType(RevertedException.class)
                .isThrownBy(result::resultOrThrow)
                .withMessage("It takes a token of " + asset + " to ring.")
                .satisfies(thrown -> assertThat(thrown.reason()).contains(new Bell.NoToken(asset)))
                .satisfies(thrown -> assertThat(thrown.text(Locale.forLanguageTag("nl-NL")))
                        .isEqualTo("Wie belt, heeft een munt van " + asset + " nodig."));
    }

    @Test
    void whatDidNotBecomeFinalIsNoRevert() {
        var unknown = new SubmitResult.Indeterminate(Hash.ZERO, "the node was closed");
        var result = new CallOutcome<>(unknown, new Bell.Ring(asset), ledger.state());
        assertThatExceptionOfType(SubmitException.class)
                .isThrownBy(result::resultOrThrow)
                .returns(unknown, SubmitException::result);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ledger.state().codec(RecordContractTest.class))
                .withMessageContaining("the ledger lists no contract with");
    }

    @Test
    void aStatementCountsOnceForWhatItWasSignedFor() throws Exception {
        Instant later = ledger.head().timestamp().plusSeconds(600);
        var records = ledger.state().codec(Bell.RingFor.class);
        Bell.Leave leave = new Bell.Leave(asset, 7, later);
        Signed<Bell.Leave> signed = records.sign(ledger.chainId(), leave, alice.id(), ALICE);
        assertThat(call(bob, new Bell.RingFor(signed))).isEqualTo(1);
        assertRejected(Cause.ALREADY_USED, signed);
        Bell.Leave next = new Bell.Leave(asset, 8, later);
        assertRejected(Cause.OTHER_LEDGER, records.sign(asset, next, alice.id(), ALICE));
        assertRejected(Cause.FOREIGN_KEY, records.sign(ledger.chainId(), next, alice.id(), BOB));
        assertRejected(Cause.TOO_FEW_SIGNATURES, records.sign(ledger.chainId(), next, alice.id()));
        assertRejected(
                Cause.EXPIRED,
                records.sign(ledger.chainId(), new Bell.Leave(asset, 8, Instant.EPOCH), alice.id(), ALICE));
        assertRejected(
                Cause.WRONG_SIGNATURE, new Signed<>(ledger.chainId(), "bell", next, alice.id(), signed.signatures()));
        assertRejected(
                Cause.OTHER_CONTRACT, new Signed<>(ledger.chainId(), "token", next, alice.id(), signed.signatures()));
    }

    private void assertRejected(Cause cause, Signed<Bell.Leave> signed) {
        assertThatExceptionOfType(RevertedException.class)
                .isThrownBy(() -> call(bob, new Bell.RingFor(signed)))
                .satisfies(thrown -> assertThat(thrown.reason()).contains(new StatementRejected(cause)));
    }

    @Test
    void eventsOfOneTypeAreFollowedFromAPosition() throws Exception {
        for (int i = 0; i < 3; i++) {
            call(alice, new Bell.Ring(asset));
        }
        BlockingQueue<FinalEvent<Bell.Rang>> heard = new LinkedBlockingQueue<>();
        ledger.subscribe(Bell.Rang.class, ChainCursor.START, heard::add);
        assertThat(heard.poll(20, TimeUnit.SECONDS).event().times()).isEqualTo(1);
        ChainCursor second = heard.poll(20, TimeUnit.SECONDS).at();
        BlockingQueue<FinalEvent<Bell.Rang>> again = new LinkedBlockingQueue<>();
        ledger.subscribe(Bell.Rang.class, second.next(), again::add);
        assertThat(again.poll(20, TimeUnit.SECONDS).event().times()).isEqualTo(3);
    }

    @Test
    void theSchemaIsProvenAsAnyOtherValue() throws Exception {
        call(alice, new Bell.Ring(asset));
        var proof = ledger.prove(ProofRequest.ledgerValue(StateKeys.schema(new ContractId("bell"))))
                .get()
                .resultOrThrow();
        var held = (Claim.Held) proof.claims().get(0);
        assertThat(ContractSchema.parse(held.value().orElseThrow().toUtf8()))
                .isEqualTo(new Bell().codec().schema());
    }

    @Test
    void aNodeWithAnUnknownProtocolDoesNotOpen() {
        assertThatExceptionOfType(LedgerException.class)
                .isThrownBy(new SoloLedger()
                        .parameters(Parameters.DEFAULT.toBuilder().protocol(99).build())::open)
                .withMessageContaining("protocol 99");
    }
}
