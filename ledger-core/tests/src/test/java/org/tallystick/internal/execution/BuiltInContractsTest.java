package org.tallystick.internal.execution;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.model.Genesis;
import org.tallystick.model.NodeId;
import org.tallystick.model.PublicKey;
import org.tallystick.model.Validator;
import org.tallystick.testkit.MockSigner;

class BuiltInContractsTest {
    private final List<RecordContract> all = BuiltInContracts.with(new GovernanceContract());

    @Test
    void eachIsFoundByItsOwnNameAndMadeOnce() {
        for (RecordContract contract : all) {
            RecordContract found = BuiltInContracts.named(contract.id().name()).orElseThrow();

            assertThat(found).hasSameClassAs(contract).matches(BuiltInContracts::has);
            assertThat(BuiltInContracts.named(contract.id().name())).containsSame(found);
        }
        assertThat(BuiltInContracts.named("guestbook")).isEmpty();
    }

    @Test
    void thoseThatCallOtherContractsNeedTheExecutionLimiter() {
        assertThat(ContractSet.withBatch(all))
                .filteredOn(contract -> !BuiltInContracts.runsOnlyOwnCode(contract))
                .extracting(contract -> contract.id().name())
                .containsExactlyInAnyOrder("approvals", "batch", "governance");
    }

    @Test
    void aLedgerWithoutARegistryGetsOnlyThoseThatItLists() {
        PublicKey key = MockSigner.numbered(1).publicKey();
        NodeId node = new NodeId(MockSigner.numbered(2).publicKey());
        Genesis genesis = Genesis.builder("plain", "bft", Instant.EPOCH)
                .validator(new Validator("first", key, node))
                .contract(TokenContract.ID, TokenContract.VERSION)
                .build();

        assertThat(BuiltInContracts.namesFor(genesis)).containsExactly("token");
    }
}
