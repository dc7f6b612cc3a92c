package org.tallystick.contract.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.example.scribe.Scribe;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerGovernance;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.registry.RegistryContract;
import org.tallystick.contract.registry.Release;
import org.tallystick.crypto.Signer;
import org.tallystick.internal.node.CodePolicy;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.Parameters;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.node.SoloLedger;

/** What could write before protocol 3 still can, without accepting the owner. */
@Timeout(120)
@Tag("slow")
class OwnerAcceptanceUpgradeTest {
    private static final Signer CHAIR = MockSigner.numbered(1);

    private static Ledger open(int protocol) {
        Governor governor = new Governor(
                "chair",
                AccountCodec.idOf(CHAIR.publicKey()),
                MockSigner.numbered(2).publicKey());
        return new SoloLedger()
                .parameters(Parameters.DEFAULT.toBuilder().protocol(protocol).build())
                .governance(new Governance(List.of(governor), 1, 1))
                .contract(new GovernanceContract())
                .contract(new RegistryContract())
                .contract(new LogContract())
                .policy(new CodePolicy(List.of(new Scribe()), Optional.empty(), Set.of(), false))
                .code(LedgerGovernance.codeOf(new Scribe()))
                .open();
    }

    private static void raiseProtocol(Ledger ledger) {
        ledger.account(CHAIR)
                .call(new GovernanceContract.Propose(ledger.governance().proposal(Release.protocol(3, 0))))
                .join();
        await().until(() -> ledger.config().parameters().protocol() == 3);
    }

    @Test
    void oldCodeWritesToALaterLogAsItDid() {
        try (Ledger ledger = open(2)) {
            raiseProtocol(ledger);
            AccountClient chair = ledger.account(CHAIR);
            ledger.log("notes").as(chair).setOpen(true).join();

            assertThat(chair.call(new Scribe.Note("notes")).join().value()).isZero();
        }
    }

    @Test
    void newCodeMustAcceptTheOwner() {
        try (Ledger ledger = open(3)) {
            AccountClient chair = ledger.account(CHAIR);
            ledger.log("notes").as(chair).setOpen(true).join();

            assertThatThrownBy(chair.call(new Scribe.Note("notes"))::join).hasMessageContaining("OwnerNotAccepted");
        }
    }

    @Test
    void onlyALogThatWasOpenBeforeCountsAsAccepted() {
        try (Ledger ledger = open(2)) {
            AccountClient chair = ledger.account(CHAIR);
            AccountClient other = ledger.account(MockSigner.numbered(3));
            ledger.log("open").as(chair).setOpen(true).join();
            ledger.log("closed").as(chair).append("mine").join();

            raiseProtocol(ledger);
            ledger.log("closed").as(chair).setOpen(true).join();

            assertThat(ledger.log("open").as(other).append("yours").join()).isZero();
            assertThatThrownBy(ledger.log("closed").as(other).append("yours")::join)
                    .hasMessageContaining("OwnerNotAccepted");
        }
    }
}
