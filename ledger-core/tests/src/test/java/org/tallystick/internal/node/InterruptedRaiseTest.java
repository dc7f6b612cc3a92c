package org.tallystick.internal.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.api.BlockRef;
import org.tallystick.api.Ledger;
import org.tallystick.api.Retention;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.RecoveryCertificate;
import org.tallystick.codec.RecoveryStatement;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.registry.RegistryContract;
import org.tallystick.contract.registry.Release;
import org.tallystick.contract.store.LogContract;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.Parameters;
import org.tallystick.spi.storage.WriteBatch;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.node.SoloLedger;
import org.tallystick.testkit.store.InMemoryStorage;
import org.tallystick.testkit.store.StorageFaults;

/** A recovery replaces the empty block that would have ended the last epoch of protocol 2. */
@Timeout(120)
@Tag("slow")
class InterruptedRaiseTest {
    private static final MockSigner CHAIR = MockSigner.numbered(1);
    private static final MockSigner RECOVERY_KEY = MockSigner.numbered(2);

    @Test
    void theLedgerKeepsWorkingAndASecondProposalRaisesIt() {
        InMemoryStorage storage = storeBeforeTheEmptyBlock();
        try (Ledger observer = openObserver(storage)) {
            observer.governance().recover(recoveryOf(observer)).join().resultOrThrow();
        }

        try (Ledger ledger = solo(storage).open()) {
            assertThat(ledger.log("notes").as(ledger.account(CHAIR)).append("a").join())
                    .isZero();
            assertThat(isHalfRaised(ledger)).isTrue();

            raise(ledger);

            assertThat(ledger.log("notes").as(ledger.account(CHAIR)).append("b").join())
                    .isOne();
        }
    }

    private static SoloLedger solo(InMemoryStorage storage) {
        Governor chair = new Governor("chair", AccountCodec.idOf(CHAIR.publicKey()), RECOVERY_KEY.publicKey());
        return new SoloLedger()
                .storage(storage)
                .parameters(Parameters.DEFAULT.toBuilder().protocol(2).build())
                .governance(new Governance(List.of(chair), 1, 1))
                .contract(new GovernanceContract())
                .contract(new RegistryContract())
                .contract(new LogContract());
    }

    private static void raise(Ledger ledger) {
        ledger.account(CHAIR)
                .call(new GovernanceContract.Propose(ledger.governance().proposal(Release.protocol(3, 0))))
                .join();
        await().until(() -> ledger.config().parameters().protocol() == 3);
    }

    private static InMemoryStorage storeBeforeTheEmptyBlock() {
        InMemoryStorage storage = new InMemoryStorage();
        List<InMemoryStorage> copies = new CopyOnWriteArrayList<>();
        try (Ledger ledger = solo(storage).open()) {
            storage.faults(new StorageFaults() {
                @Override
                public Commit onCommit(WriteBatch batch) {
                    copies.add(storage.copy());
                    return Commit.APPLIED;
                }
            });
            raise(ledger);
        }
        return copies.stream()
                .filter(copy -> {
                    try (Ledger observer = openObserver(copy)) {
                        return isHalfRaised(observer);
                    }
                })
                .findFirst()
                .orElseThrow();
    }

    private static boolean isHalfRaised(Ledger ledger) {
        return ledger.config().parameters().protocol() == 2
                && ledger.codecs().schemas().get("log").schema().version() == 2;
    }

    /** Without its voting key, the node adds no block. */
    private static Ledger openObserver(InMemoryStorage storage) {
        NodeConfig voting = solo(storage).config();
        NodeConfig observing = new NodeConfig(
                voting.genesis(),
                voting.nodeKey(),
                List.of(),
                storage,
                voting.transport(),
                voting.engine(),
                voting.contracts(),
                voting.verifier(),
                voting.limits(),
                voting.syncLimits(),
                voting.runtime(),
                voting.code());
        return SoloLedger.open(observing, Retention.ARCHIVE);
    }

    private static RecoveryCertificate recoveryOf(Ledger node) {
        BlockRef head = node.head();
        RecoveryStatement statement = new RecoveryStatement(
                head.height(),
                head.hash(),
                head.timestamp().toEpochMilli() + 1,
                node.config().next(node.config().validators().validators()));
        return RecoveryCertificate.of(
                statement, List.of(RecoveryCertificate.sign(statement, node.chainId(), RECOVERY_KEY)));
    }
}
