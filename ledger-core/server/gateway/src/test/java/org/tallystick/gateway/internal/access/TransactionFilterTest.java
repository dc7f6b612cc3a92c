package org.tallystick.gateway.internal.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.approvals.ApprovalsContract;
import org.tallystick.contract.approvals.ApprovalsContract.Run;
import org.tallystick.contract.approvals.ApprovalsContract.Step;
import org.tallystick.contract.approvals.ApprovalsContract.StepFailure;
import org.tallystick.contract.approvals.ApprovalsContract.StepResult;
import org.tallystick.contract.batch.BatchContract.Part;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractEvent;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.NestedCall;
import org.tallystick.model.Outcome;
import org.tallystick.model.Receipt;
import org.tallystick.model.Transaction;

/** Contracts that a successful transaction reaches without an event of theirs. */
class TransactionFilterTest {
    private static final AccountId SENDER = new AccountId(Hash.ZERO);

    private static Transaction body(ContractCodec codec, Call<?> call) {
        return Transaction.builder(Hash.ZERO, SENDER)
                .laneAndSequence(0, 0)
                .validUntil(Instant.ofEpochSecond(60))
                .call(codec.id(), codec.encode(call))
                .build();
    }

    private static Receipt receipt(Outcome outcome, ContractEvent... events) {
        return new Receipt(Hash.ZERO, 1, 0, outcome, 0, List.of(events), Bytes.utf8("s".repeat(Receipt.SALT_SIZE)));
    }

    private static TransactionFilter readerOf(String... contracts) {
        return new TransactionFilter(false, Set.of("approvals"), Set.of(contracts)::contains);
    }

    @Test
    void aFailedStepNeedsTheContractThatRevertedAndThoseOnItsPath() {
        ContractCodec codec = new ApprovalsContract().codec();
        Run run = new Run(Hash.ZERO, 0, new Step(List.of(new Part("escrow", Bytes.utf8("Buy")))), Hash.ZERO);
        StepFailure failure = new StepFailure(0, "access", "MissingRole", Bytes.EMPTY, List.of("escrow", "items"));
        Bytes result = codec.encodeCallResult(run, new StepResult(List.of(), Optional.of(failure)));
        Transaction body = body(codec, run);

        for (Receipt receipt : List.of(
                receipt(
                        new Outcome.Succeeded(result),
                        codec.encode(new ApprovalsContract.StepFailed(Hash.ZERO, 0, 0, failure))),
                receipt(new Outcome.Repeated(result, Hash.ZERO)))) {
            assertThat(readerOf("escrow", "items").allows(body, receipt)).isFalse();
            assertThat(readerOf("escrow", "access").allows(body, receipt)).isFalse();
            assertThat(readerOf("escrow", "items", "access").allows(body, receipt))
                    .isTrue();
        }
    }

    @Test
    void aCallBetweenContractsNeedsBoth() {
        ContractCodec codec = new GovernanceContract().codec();
        Transaction body = body(codec, new GovernanceContract.Approve(SENDER, Hash.ZERO));
        Receipt plain = receipt(new Outcome.Succeeded(Bytes.EMPTY));
        NestedCall call = new NestedCall(new ContractId("escrow"), new ContractId("items"), "Hold", 1, 0, 0);
        Receipt receipt = new Receipt(
                Hash.ZERO, 1, 0, plain.outcome(), 0, List.of(), List.of(call), plain.salt(), Optional.empty());

        assertThat(readerOf("governance", "escrow").allows(body, receipt)).isFalse();
        assertThat(readerOf("governance", "items").allows(body, receipt)).isFalse();
        assertThat(readerOf("governance", "escrow", "items").allows(body, receipt))
                .isTrue();
    }

    @Test
    void aPostponedProposalNeedsTheContractThatReverted() {
        ContractCodec codec = new GovernanceContract().codec();
        Transaction body = body(codec, new GovernanceContract.Approve(SENDER, Hash.ZERO));
        Receipt receipt = receipt(
                new Outcome.Succeeded(Bytes.EMPTY),
                codec.encode(new GovernanceContract.Postponed(Hash.ZERO, "token", "InsufficientBalance")));

        assertThat(readerOf("governance").allows(body, receipt)).isFalse();
        assertThat(readerOf("governance", "token").allows(body, receipt)).isTrue();
    }
}
