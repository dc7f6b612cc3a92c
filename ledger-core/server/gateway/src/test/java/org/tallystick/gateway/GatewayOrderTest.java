package org.tallystick.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.api.CallResult;
import org.tallystick.api.ProofRequest;
import org.tallystick.api.RevertedException;
import org.tallystick.codec.MalformedException;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.contract.Call;
import org.tallystick.contract.approvals.ApprovalsContract;
import org.tallystick.contract.approvals.ApprovalsContract.Order;
import org.tallystick.contract.approvals.ApprovalsContract.OrderOf;
import org.tallystick.contract.approvals.ApprovalsContract.OrderState;
import org.tallystick.contract.approvals.ApprovalsContract.Run;
import org.tallystick.contract.approvals.ApprovalsContract.StepResult;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.fixtures.Town;
import org.tallystick.fixtures.TownOffice;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.proof.Proof;
import org.tallystick.proof.VerificationResult;
import tools.jackson.databind.JsonNode;

/** Tests orders on a real node: submission, and how documents and proofs report their steps. */
@Tag("slow")
class GatewayOrderTest extends GatewayFixture {
    private static final Call<?> ISSUE = new TokenContract.Issue("EUR", Town.id(Town.FAMILY), Amount.of(1));
    private static final Call<?> IMPOSSIBLE =
            new TokenContract.Transfer(Hash.ZERO, Town.id(Town.FAMILY), Amount.of(1), Bytes.EMPTY);

    private TownOffice office;

    @BeforeEach
    void appoint() {
        open(Town.node(directory, genesis -> genesis.contract(ApprovalsContract.ID, 1)));
        office = new TownOffice(ledger);
    }

    private List<CallResult<StepResult>> send(List<Run> runs) {
        return ledger.account(Town.FAMILY).callInOrder(runs).join();
    }

    private List<Call<?>> provenCalls(Hash transaction) throws MalformedException {
        Proof proof = ledger.prove(ProofRequest.transaction(transaction)).join().resultOrThrow();
        VerificationResult result =
                ledger.trust().lightClient(new BftEngine()::finalityVerifier).verify(proof.toBytes());
        return ((VerificationResult.Verified) result).calls(new TokenContract());
    }

    @Test
    void manyStepsShareBlocksAndKeepTheirOrderBesideOtherCalls() {
        List<Run> runs =
                office.approved(Collections.nCopies(Integer.getInteger("tallystick.steps", 300), office.step(ISSUE)));

        CompletableFuture<List<CallResult<StepResult>>> sent =
                ledger.account(Town.FAMILY).callInOrder(runs);
        ledger.account(Town.FAMILY).call(ISSUE).join();

        assertThat(sent.join())
                .hasSameSizeAs(runs)
                .allSatisfy(result -> assertThat(result.value().failure()).isEmpty());
        assertThat(sent.join().stream()
                        .map(result -> result.receipt().height())
                        .distinct()
                        .count())
                .as("blocks")
                .isLessThan(runs.size());
        assertThat(ledger.query(new OrderOf(runs.get(0).order())).join().map(Order::state))
                .contains(OrderState.DONE);
    }

    @Test
    void theFirstCallThatRevertsFailsTheFutureAndTheOrderCanBeResumed() {
        List<Run> runs = office.approved(Collections.nCopies(4, office.step(ISSUE)));

        assertThatThrownBy(() -> send(List.of(runs.get(0), runs.get(2), runs.get(3))))
                .hasCauseInstanceOf(RevertedException.class);

        assertThat(send(runs.subList(1, 4))).hasSize(3);
        assertThat(send(List.<Run>of())).isEmpty();
    }

    @Test
    void documentsAndProofsHaveTheCallsOfAStepOnlyIfItTookEffect() throws MalformedException {
        List<CallResult<StepResult>> results =
                send(office.approved(List.of(office.step(ISSUE), office.step(ISSUE, IMPOSSIBLE))));
        Hash done = results.get(0).receipt().transactionId();
        Hash failed = results.get(1).receipt().transactionId();

        JsonNode ofDone = json(get("/v1/transactions/" + done)).get("receipt");
        JsonNode ofFailed = json(get("/v1/transactions/" + failed)).get("receipt");

        assertThat(ofDone.at("/parts/0/call/value/symbol").asString()).isEqualTo("EUR");
        assertThat(ofDone.at("/parts/0/result").asString()).hasSize(64);
        assertThat(ofFailed.hasNonNull("parts")).isFalse();
        assertThat(ofFailed.at("/events/0/value/failure/call").asInt()).isOne();
        assertThat(provenCalls(done)).containsExactly(ISSUE);
        assertThat(provenCalls(failed)).isEmpty();
    }
}
