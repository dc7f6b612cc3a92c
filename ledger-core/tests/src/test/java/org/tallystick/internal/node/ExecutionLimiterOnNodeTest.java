package org.tallystick.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerGovernance;
import org.tallystick.api.ProofRequest;
import org.tallystick.api.ProofResult;
import org.tallystick.api.QueryResult;
import org.tallystick.api.SubmitResult;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.Call;
import org.tallystick.model.Bytes;
import org.tallystick.model.Outcome;
import org.tallystick.model.Transaction;
import org.tallystick.samples.Hazards;
import org.tallystick.samples.Hazards.Hazard;
import org.tallystick.testkit.MockSigner;

/**
 * On every entry path into a contract, the execution limiter aborts with a response and the node keeps running. Each test has
 * its own sender.
 */
@Timeout(60)
class ExecutionLimiterOnNodeTest {
    private static final Hazards HAZARDS = new Hazards();
    private static final FeeLedger NODE = new FeeLedger();
    private static final String STOP = "an execution limit error";
    private static Ledger ledger;

    @BeforeAll
    static void open() {
        NODE.solo.code(LedgerGovernance.codeOf(HAZARDS));
        ledger = NODE.open(NODE.policy(HAZARDS));
        NODE.call(FeeLedger.USER, new Hazards.Spin(1)); // a proof needs a block
    }

    @AfterAll
    static void close() {
        NODE.close();
    }

    private static SubmitResult submit(int sender, Call<?> call) {
        MockSigner signer = MockSigner.numbered(sender);
        Transaction body = Transaction.builder(ledger.chainId(), FeeLedger.id(signer))
                .laneAndSequence(0, 0)
                .validUntil(Instant.now().plusSeconds(600))
                .call(HAZARDS.id(), HAZARDS.codec().encode(call))
                .build();
        return ledger.submitForOutcome(TransactionCodec.sign(body, List.of(signer)))
                .join();
    }

    @Test
    void aCallThatLoopsGetsAFailedReceipt() {
        assertThat(submit(11, new Hazards.Run(Hazard.LOOP)).receiptOrThrow().outcome())
                .isEqualTo(new Outcome.Failed(Outcome.Cause.OUT_OF_RESOURCES));
        assertThat(submit(12, new Hazards.Spin(500_000)).receiptOrThrow().succeeded())
                .isTrue();
    }

    @Test
    void aCallThatTakesLongToDecodeIsRejectedOnAdmission() {
        assertThat(submit(13, new Hazards.Slow(500_000)).refusal().orElseThrow().message())
                .contains(STOP);
    }

    @ParameterizedTest
    @EnumSource(names = {"LOOP_WITH_FINALLY_THAT_RETURNS", "RECURSION", "HUGE_ARRAY"})
    void aQueryAProofAndAPreviewEndWithTheReason(Hazard hazard) {
        Bytes query = HAZARDS.codec().encode(new Hazards.Ask(hazard));
        LedgerGovernance governance = ledger.governance();

        assertThat(ledger.state().query(HAZARDS.id(), query).join())
                .isInstanceOfSatisfying(QueryResult.Reverted.class, reverted -> {
                    assertThat(reverted.code()).isEqualTo("out-of-resources");
                    assertThat(reverted.message()).contains(STOP);
                });
        assertThat(ledger.prove(ProofRequest.answer(HAZARDS.id(), query)).join())
                .isInstanceOfSatisfying(
                        ProofResult.Unknown.class,
                        unknown -> assertThat(unknown.message()).contains(STOP));
        assertThat(governance
                        .preview(governance.proposal(new Hazards.Run(hazard)), Locale.ENGLISH)
                        .join()
                        .obstacle())
                .get()
                .asString()
                .contains(STOP);
    }
}
