package org.tallystick.internal.execution;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.model.Genesis;
import org.tallystick.model.NodeId;
import org.tallystick.model.PublicKey;
import org.tallystick.model.Validator;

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
    void thoseThatCallOtherContractsNeedTheBrake() {
        assertThat(ContractSet.withBatch(all))
                .filteredOn(contract -> !BuiltInContracts.runsOnlyOwnCode(contract))
                .extracting(contract -> contract.id().name())
                .containsExactlyInAnyOrder("approvals", "batch", "governance");
    }

    @Test
    void aLedgerWithoutARegistryGetsOnlyThoseThatItLists() {
        PublicKey key = PrivateKey.fromSeed(new byte[PrivateKey.SEED_SIZE]).publicKey();
        Genesis genesis = Genesis.builder("plain", "bft", Instant.EPOCH)
                .validator(new Validator("first", key, new NodeId(key)))
                .contract(TokenContract.ID, TokenContract.VERSION)
                .build();

        assertThat(BuiltInContracts.namesFor(genesis)).containsExactly("token");
    }
}
