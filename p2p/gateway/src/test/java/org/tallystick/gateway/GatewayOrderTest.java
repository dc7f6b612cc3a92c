package org.tallystick.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tallystick.api.CallResult;
import org.tallystick.api.ProofRequest;
import org.tallystick.api.RevertedException;
import org.tallystick.codec.MalformedException;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.access.AccessContract.Holder;
import org.tallystick.contract.access.AccessContract.Terms;
import org.tallystick.contract.approvals.ApprovalsContract;
import org.tallystick.contract.approvals.ApprovalsContract.Approve;
import org.tallystick.contract.approvals.ApprovalsContract.ApproveOrder;
import org.tallystick.contract.approvals.ApprovalsContract.Enrol;
import org.tallystick.contract.approvals.ApprovalsContract.Office;
import org.tallystick.contract.approvals.ApprovalsContract.Order;
import org.tallystick.contract.approvals.ApprovalsContract.OrderOf;
import org.tallystick.contract.approvals.ApprovalsContract.OrderState;
import org.tallystick.contract.approvals.ApprovalsContract.Prepare;
import org.tallystick.contract.approvals.ApprovalsContract.PrepareOrder;
import org.tallystick.contract.approvals.ApprovalsContract.Run;
import org.tallystick.contract.approvals.ApprovalsContract.Step;
import org.tallystick.contract.approvals.ApprovalsContract.StepResult;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.projection.Town;
import org.tallystick.proof.LightClient;
import org.tallystick.proof.Proof;
import org.tallystick.proof.VerificationResult;
import tools.jackson.databind.JsonNode;

/** Orders on a real node: how they are sent, and what documents and proofs say of their steps. */
class GatewayOrderTest extends GatewayFixture {
    private static final Office OFFICE = new Office("officer", "zuidhorn");
    private static final PrivateKey ANNA = Town.key(21);
    private static final PrivateKey BRAM = Town.key(22);
    private static final Call<?> ISSUE = new TokenContract.Issue("EUR", Town.id(Town.FAMILY), Amount.of(1));
    private static final Call<?> IMPOSSIBLE =
            new TokenContract.Transfer(Hash.ZERO, Town.id(Town.FAMILY), Amount.of(1), Bytes.EMPTY);

    @BeforeEach
    void appoint() {
        open(Town.node(directory, genesis -> genesis.contract(ApprovalsContract.ID, 1)));
        Town.decide(
                ledger,
                guest(ApprovalsContract.REGISTRAR, GovernanceContract.ACCOUNT),
                guest(OFFICE.role(), Town.id(ANNA)),
                guest(OFFICE.role(), Town.id(BRAM)),
                new Enrol(OFFICE.scope(), Town.id(ANNA), Town.id(ANNA).hash()),
                new Enrol(OFFICE.scope(), Town.id(BRAM), Town.id(BRAM).hash()));
    }

    private static Call<?> guest(String role, AccountId account) {
        return new AccessContract.GrantToGuest(new Holder(role, account, OFFICE.scope()), Terms.UNLIMITED);
    }

    private Step step(Call<?>... calls) {
        return Step.of(List.of(calls), ledger.state()::codec);
    }

    private List<Run> approved(List<Step> steps) {
        ContractCodec codec = ledger.state().codec(Prepare.class);
        Hash hash = ApprovalsContract.hashOf(steps);
        Instant end = Instant.now().truncatedTo(ChronoUnit.MILLIS).plus(Duration.ofHours(1));
        PrepareOrder order = new PrepareOrder(OFFICE, "issue", hash, steps.size(), end, 0, end, Optional.empty());
        Hash id = order.id(ledger.chainId(), Town.id(ANNA));
        ApproveOrder approval = new ApproveOrder(OFFICE, id, hash, 0, end, Optional.empty());
        Town.call(ledger, new Prepare(codec.sign(ledger.chainId(), order, Town.id(ANNA), ANNA)));
        Town.call(ledger, new Approve(codec.sign(ledger.chainId(), approval, Town.id(BRAM), BRAM)));
        return ApprovalsContract.runsOf(id, steps);
    }

    private List<CallResult<StepResult>> send(List<Run> runs) {
        return ledger.account(Town.FAMILY).callInOrder(runs).join();
    }

    private List<Call<?>> provenCalls(Hash transaction) throws MalformedException {
        Proof proof = ledger.prove(ProofRequest.transaction(transaction)).join().resultOrThrow();
        VerificationResult result = LightClient.of(ledger.genesis(), new BftEngine()::finalityVerifier)
                .verify(proof.toBytes());
        return ((VerificationResult.Verified) result).calls(new TokenContract());
    }

    @Test
    void manyStepsShareBlocksAndKeepTheirOrderBesideOtherCalls() {
        List<Run> runs = approved(Collections.nCopies(Integer.getInteger("tallystick.steps", 300), step(ISSUE)));

        CompletableFuture<List<CallResult<StepResult>>> sent =
                ledger.account(Town.FAMILY).callInOrder(runs);
        ledger.account(Town.FAMILY).call(ISSUE).join().resultOrThrow();

        assertThat(sent.join())
                .hasSameSizeAs(runs)
                .allSatisfy(
                        result -> assertThat(result.resultOrThrow().failure()).isEmpty());
        assertThat(sent.join().stream()
                        .map(result -> result.receiptOrThrow().height())
                        .distinct()
                        .count())
                .as("blocks")
                .isLessThan(runs.size());
        assertThat(ledger.query(new OrderOf(runs.get(0).order())).join().map(Order::state))
                .contains(OrderState.DONE);
    }

    @Test
    void theResultsEndWithTheFirstCallThatRevertsAndTheOrderCanBeResumed() {
        List<Run> runs = approved(Collections.nCopies(4, step(ISSUE)));

        List<CallResult<StepResult>> results = send(List.of(runs.get(0), runs.get(2), runs.get(3)));

        assertThat(results).hasSize(2);
        assertThatThrownBy(results.get(1)::resultOrThrow).isInstanceOf(RevertedException.class);
        assertThat(send(runs.subList(1, 4))).hasSize(3).allSatisfy(CallResult::resultOrThrow);
        assertThat(send(List.<Run>of())).isEmpty();
    }

    @Test
    void documentsAndProofsHaveTheCallsOfAStepOnlyIfItTookEffect() throws MalformedException {
        List<CallResult<StepResult>> results = send(approved(List.of(step(ISSUE), step(ISSUE, IMPOSSIBLE))));
        Hash done = results.get(0).receiptOrThrow().transactionId();
        Hash failed = results.get(1).receiptOrThrow().transactionId();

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
