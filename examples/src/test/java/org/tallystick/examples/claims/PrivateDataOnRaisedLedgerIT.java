package org.tallystick.examples.claims;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.tallystick.examples.claims.SoleCustodianFixture.eventually;
import static org.tallystick.examples.claims.SoleCustodianFixture.filesOf;
import static org.tallystick.examples.claims.SoleCustodianFixture.lossCodeIn;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.Retention;
import org.tallystick.api.TrustFile;
import org.tallystick.client.RemoteLedger;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.contract.Attachment;
import org.tallystick.contract.Blob;
import org.tallystick.contract.attachments.AttachmentRecords.ReceiptOf;
import org.tallystick.contract.attachments.PartyRecords.PartiesOf;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.registry.Release;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.proof.ErasureReceipts;
import org.tallystick.proof.Proof;
import org.tallystick.proof.VerificationResult.Verified;

/** Private data on a ledger that had members and a retention class under protocol 2. */
@Timeout(300)
class PrivateDataOnRaisedLedgerIT {
    @TempDir
    private Path directory;

    private SoleCustodianFixture node;
    private TrustFile oldTrust;

    @BeforeEach
    void raiseTheProtocol() throws IOException {
        node = new SoleCustodianFixture(directory);
        node.open(builder -> builder.setting("attachment-mirror", node.mirror.toString())
                .gateway("127.0.0.1:0")
                .genesis(genesis -> genesis.protocol(2).closedNetwork()));
        node.defineClass(30, 0);
        node.deposit("Fenna");
        oldTrust = TrustFile.load(node.ledger.trustFile());
        node.ledger
                .account()
                .call(new GovernanceContract.Propose(node.ledger.governance().proposal(Release.protocol(3, 0))))
                .join();
        eventually().until(() -> node.ledger.parameters().protocol() == 3);
    }

    @AfterEach
    void close() {
        node.close();
    }

    private Hash send(String child) {
        var bill = Attachment.of(new SchoolCosts.Bill(child, "NL00TEST", Blob.of(Bytes.EMPTY)));
        return node.ledger
                .account()
                .call(new SchoolCosts.Claim(bill.visibleTo("town"), Amount.of(1)))
                .join()
                .value();
    }

    private void prune() {
        for (long block = 0; block <= Retention.MIN_BLOCKS + 10; block++) {
            node.ledger.log("filler").append("entry").join();
        }
        node.ledger.operations().prune(Retention.ofBlocks(Retention.MIN_BLOCKS)).join();
    }

    @Test
    void itIsReadAndErasedAfterPruningAndTheReceiptVerifiesWithTheOldTrustFile() {
        Hash erased = send("Daan");
        long order = node.erase(erased);
        prune();
        assertThat(node.ledger.chain().block(oldTrust.checkpoint().height()).join())
                .isEmpty();

        try (RemoteLedger remote = RemoteLedger.builder(oldTrust)
                .gateways(node.ledger.gatewayUri().orElseThrow().toString())
                .signIn(node.ledger.accountKey())
                .connect()) {
            assertThat(remote.query(new PartiesOf(erased)).join().get(0).pendingOrders())
                    .containsExactly(order);
            assertThat(remote.account(node.ledger.accountKey())
                            .read(erased, SchoolCosts.Bill.class)
                            .join()
                            .child())
                    .isEqualTo("Daan");
        }

        node.close();
        node.clock.setAhead(Duration.ofHours(73));
        node.openWithMirror();
        eventually().until(() -> node.receipt(order).isComplete());

        assertThat(filesOf(erased, node.mirror)).isEmpty();
        assertThatThrownBy(() -> node.read(erased)).hasMessageContaining("erased");
        Proof proof = node.ledger.prove(new ReceiptOf(order)).join().resultOrThrow();
        Verified verified = (Verified)
                oldTrust.lightClient(new BftEngine()::finalityVerifier).verify(proof);
        assertThat(ErasureReceipts.in(verified)).contains(node.receipt(order));
    }

    @Test
    void itComesBackFromTheMirror() throws IOException {
        Hash kept = send("Saartje");
        node.backUp();

        node.loseAndRestore();
        node.openWithMirror(lossCodeIn(catchThrowable(node::openWithMirror).getMessage()));

        assertThat(node.read(kept)).isEqualTo("Saartje");
        eventually().until(() -> filesOf(kept, node.home).size() == 1);
    }

    @Test
    void healthNamesItWhenItHasNoSecondCopy() {
        send("Saartje");

        node.open(builder -> builder);

        assertThat(node.awaitFinding("private data")).contains("only copy");
    }
}
