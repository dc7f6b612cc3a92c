package org.tallystick.internal.execution;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.StateKeys;
import org.tallystick.contract.Payer;
import org.tallystick.contract.Payer.Purpose;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.attachments.AttachmentsContract;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contract.members.QuotaRecords;
import org.tallystick.contract.members.QuotaState;
import org.tallystick.contract.registry.RegistryContract;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.internal.execution.state.HashedKey;
import org.tallystick.internal.execution.state.StateKey;
import org.tallystick.internal.execution.state.StateReads;
import org.tallystick.internal.node.chain.GenesisState;
import org.tallystick.internal.node.quota.QuotaResolver;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Genesis;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.model.PublicKey;
import org.tallystick.model.Transaction;
import org.tallystick.model.Validator;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.MockVerifier;

/** On the first state of a closed network whose only organisation is assen. */
class PayerResolverTest {
    private static final int VALIDATOR = 1;
    private static final int NODE = 2;
    private static final int GOVERNOR = 3;
    private static final int NON_MEMBER = 9;
    private static final int SIZE = 200;
    private static final Payer ASSEN = Payer.of("assen");
    private static final Payer OUTSIDERS = new Payer(Purpose.OUTSIDERS, "", Optional.empty());

    private final Genesis genesis = Genesis.builder("closed", "bft", Instant.EPOCH)
            .closedNetwork()
            .validator(new Validator("assen", key(VALIDATOR), new NodeId(key(NODE))))
            .governance(new Governance(List.of(new Governor("assen", account(GOVERNOR), key(4))), 1, 1))
            .build();
    private final Map<HashedKey, Optional<Bytes>> rows = new HashMap<>(GenesisState.changes(genesis));
    private final StateReads state =
            key -> rows.getOrDefault(key, Optional.empty()).orElse(null);
    private final ContractSet contracts =
            ContractSet.of(List.of(new GovernanceContract(), new MembersContract()), new MockVerifier());
    private final PayerResolver payers = new PayerResolver(() -> contracts, genesis::parameters, genesis);

    private static PublicKey key(int number) {
        return MockSigner.numbered(number).publicKey();
    }

    private static AccountId account(int number) {
        return AccountCodec.idOf(key(number));
    }

    private static Transaction call(int sender, ContractId contract, String record) {
        return Transaction.builder(Hash.ZERO, account(sender))
                .laneAndSequence(0, 0)
                .validUntil(Instant.EPOCH)
                .call(contract, Bytes.utf8(record + '\0'))
                .build();
    }

    private static Payer ownReserve(Purpose purpose, int sender) {
        return new Payer(purpose, "", Optional.of(account(sender)));
    }

    private Payer payerOf(int sender, ContractId contract, String record) {
        return payers.of(call(sender, contract, record), state, 0);
    }

    private void exhaustReserveOf(Transaction body) {
        QuotaRecords.QuotaUse reserve = new QuotaResolver(payers)
                .chargeOf(body, SIZE, state, 0)
                .quotas()
                .get(0);
        Map.Entry<Bytes, Bytes> row = QuotaState.charge(reserve, reserve.bytesLeft(), 0);
        rows.put(
                HashedKey.of(StateKey.of(MembersContract.ID, row.getKey()), new StateKeys.Hasher()),
                Optional.of(row.getValue()));
    }

    @Test
    void aGovernorHasSeparateReservesForProposalsAndCode() {
        assertThat(payerOf(GOVERNOR, GovernanceContract.ID, "Propose"))
                .isEqualTo(ownReserve(Purpose.GOVERNANCE, GOVERNOR));
        assertThat(payerOf(GOVERNOR, RegistryContract.ID, "UploadPart")).isEqualTo(ownReserve(Purpose.CODE, GOVERNOR));
        assertThat(payerOf(GOVERNOR, TokenContract.ID, "Issue")).isEqualTo(ASSEN);
    }

    @Test
    void reservedCapacityNeedsBothTheCallAndThePrivilege() {
        assertThat(payerOf(VALIDATOR, RegistryContract.ID, "Announce")).isEqualTo(ownReserve(Purpose.NODES, VALIDATOR));
        assertThat(payerOf(VALIDATOR, RegistryContract.ID, "UploadPart").isReserved())
                .isFalse();
        assertThat(payerOf(GOVERNOR, RegistryContract.ID, "Announce")).isEqualTo(ASSEN);
        assertThat(payerOf(GOVERNOR, AccessContract.ID, "Stop")).isEqualTo(ASSEN);
        assertThat(payerOf(GOVERNOR, MembersContract.ID, "RemoveAccount")).isEqualTo(ASSEN);
        assertThat(payerOf(GOVERNOR, AttachmentsContract.ID, "Erase")).isEqualTo(ASSEN);
        assertThat(payerOf(NON_MEMBER, GovernanceContract.ID, "Propose")).isEqualTo(OUTSIDERS);
    }

    @Test
    void theReserveOfAnOrganisationsNodesIsOnlyForAttachments() {
        assertThat(payerOf(NODE, AttachmentsContract.ID, "Confirm"))
                .isEqualTo(new Payer(Purpose.NODES, "assen", Optional.empty()));
        assertThat(payerOf(NODE, TokenContract.ID, "Confirm").isReserved()).isFalse();
    }

    @Test
    void theOrganisationPaysUntilAnExhaustedReserveHasRefilled() {
        Transaction proposal = call(GOVERNOR, GovernanceContract.ID, "Propose");
        exhaustReserveOf(proposal);

        assertThat(new QuotaResolver(payers).chargeOf(proposal, SIZE, state, 0).payer())
                .isEqualTo(ASSEN);
        assertThat(new QuotaResolver(payers)
                        .chargeOf(proposal, SIZE, state, Duration.ofMinutes(1).toMillis())
                        .payer())
                .isEqualTo(ownReserve(Purpose.GOVERNANCE, GOVERNOR));
    }

    @Test
    void aSenderWithoutAnOrganisationHasOnlyItsReserve() {
        Transaction announcement = call(VALIDATOR, RegistryContract.ID, "Announce");
        exhaustReserveOf(announcement);

        assertThat(new QuotaResolver(payers)
                        .chargeOf(announcement, SIZE, state, 0)
                        .shortfall(announcement, SIZE))
                .hasValueSatisfying(message -> assertThat(message).contains("the reserved capacity for nodes"));
    }

    @Test
    void withoutMembersNoQuotaIsRead() {
        StateReads unreadable = key -> {
            throw new AssertionError("read " + key);
        };

        assertThat(new QuotaResolver(PayerResolver.NONE)
                        .chargeOf(call(NON_MEMBER, TokenContract.ID, "Issue"), SIZE, unreadable, 0)
                        .quotas())
                .isEmpty();
    }
}
