package org.tallystick.examples.claims;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.tallystick.examples.claims.SoleCustodianFixture.eventually;
import static org.tallystick.examples.claims.SoleCustodianFixture.filesOf;
import static org.tallystick.examples.claims.SoleCustodianFixture.lossCodeIn;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.client.RemoteLedger;
import org.tallystick.contract.Attachment;
import org.tallystick.contract.Blob;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.storage.attachments.FileAttachmentStore;
import org.tallystick.storage.attachments.FileKeyVault;
import org.tallystick.support.AtomicFiles;

/** A sole custodian keeps the second copy of each attachment in its mirror. */
@Timeout(300)
class AttachmentMirrorIT {
    @TempDir
    private Path directory;

    private SoleCustodianFixture node;

    @BeforeEach
    void create() throws IOException {
        node = new SoleCustodianFixture(directory);
    }

    @AfterEach
    void close() {
        node.close();
    }

    @Test
    void aSoleCustodianRefusesADepositUntilItHasAMirror() {
        node.open(builder -> builder.gateway("127.0.0.1:0"));
        node.defineClass(30, 0);

        assertThatThrownBy(() -> node.deposit("Saartje"))
                .hasMessageContainingAll("NoMirrorException", "attachment-mirror", "development=true");
        try (RemoteLedger remote = RemoteLedger.builder(node.ledger.chainId())
                .gateways(node.ledger.gatewayUri().orElseThrow().toString())
                .signIn(node.ledger.accountKey())
                .connect()) {
            var bill = Attachment.of(new SchoolCosts.Bill("Saartje", "NL00TEST", Blob.of(Bytes.utf8("scan"))));
            assertThatThrownBy(() -> remote.account(node.ledger.accountKey())
                            .call(new SchoolCosts.Claim(bill, Amount.of(1)))
                            .join())
                    .hasMessageContainingAll("NO_MIRROR", "attachment-mirror");
        }
        assertThat(node.ledger.attachments().usage().count()).isZero();

        node.openWithMirror();
        assertThat(filesOf(node.deposit("Saartje"), node.mirror)).hasSize(1);
    }

    @Test
    void anAttachmentSurvivesTheNodesDirectoryAndAnErasedOneStaysErased() throws IOException {
        node.openWithMirror();
        node.defineClass(30, 0);
        Hash kept = node.deposit("Saartje");
        Hash erased = node.deposit("Daan");
        node.backUp();
        long order = node.erase(erased);
        eventually().until(() -> node.receipt(order).isComplete());
        assertThat(filesOf(erased, node.mirror)).isEmpty();

        node.loseAndRestore();
        Throwable refusal = catchThrowable(node::openWithMirror);
        assertThat(refusal).hasMessageContaining("back from its mirror");
        node.openWithMirror(lossCodeIn(refusal.getMessage()));

        assertThat(node.read(kept)).isEqualTo("Saartje");
        assertThatThrownBy(() -> node.read(erased)).hasMessageContaining("is lost");
        eventually().until(() -> filesOf(kept, node.home).size() == 1);
    }

    @Test
    void anAttachmentThatTheBackupDoesNotNameGetsAGracePeriod() throws IOException {
        node.openWithMirror();
        node.defineClass(30, 0);
        node.deposit("Saartje");
        node.backUp();
        Hash later = node.deposit("Daan");
        node.loseAndRestore();

        node.openWithMirror(lossCodeIn(catchThrowable(node::openWithMirror).getMessage()));

        assertThat(node.awaitFinding("does not name 1")).contains("restore a later backup");
        assertThat(filesOf(later, node.mirror)).hasSize(1);
    }

    @Test
    void aStartBeforeTheRestoreLeavesTheMirrorAlone() throws IOException {
        Hash bill = depositAndLoseAllButTheKeys();

        node.openWithMirror();
        assertThat(node.awaitFinding("has run before"))
                .contains("restore", "setting(\"declare-loss\"")
                .doesNotContain("LedgerBuilder");
        node.defineClass(30, 0);
        assertThatThrownBy(() -> node.deposit("Daan")).hasMessageContaining("attachment-mirror");
        node.openWithMirror();
        node.awaitFinding("has run before");
        assertThatThrownBy(() -> node.deposit("Daan")).hasMessageContaining("attachment-mirror");
        assertThat(filesOf(bill, node.home)).isEmpty();

        node.loseAndRestore();
        node.openWithMirror(lossCodeIn(catchThrowable(node::openWithMirror).getMessage()));
        assertThat(node.read(bill)).isEqualTo("Saartje");
    }

    @Test
    void aRestoreIntoTheDirectoryOfTheEmptyChainBringsTheAttachmentsBack() throws IOException {
        Hash bill = depositAndLoseAllButTheKeys();
        node.openWithMirror();
        node.defineClass(30, 0);
        node.awaitFinding("has run before");

        node.restoreBlocks();
        // The start is refused if the empty chain ran long enough to create a store; otherwise health reports the loss.
        Throwable refusal = catchThrowable(node::openWithMirror);
        String loss = refusal == null ? node.awaitFinding("another or a newer store") : refusal.getMessage();
        assertThat(loss).contains("another or a newer store");
        node.openWithMirror(lossCodeIn(loss));

        assertThat(node.read(bill)).isEqualTo("Saartje");
    }

    @Test
    void aMirrorThatIsSetLaterOnAnEmptyChainIsUsedOnlyAfterADeclaredLoss() throws IOException {
        Hash bill = depositAndLoseAllButTheKeys();
        node.open(same -> same);
        node.defineClass(30, 0);

        node.openWithMirror();
        node.openWithMirror(lossCodeIn(node.awaitFinding("has run before")));

        assertThat(node.read(node.deposit("Daan"))).isEqualTo("Daan");
        node.awaitFinding("does not name 1");
        assertThat(filesOf(bill, node.mirror)).hasSize(1);
    }

    @Test
    void anEmptyChainCanContinueWithAnEmptyMirror() throws IOException {
        depositAndLoseAllButTheKeys();
        node.openWithMirror();
        node.defineClass(30, 0);
        node.awaitFinding("has run before");
        Path empty = Files.createDirectory(directory.resolve("empty"));

        node.open(builder -> builder.setting("attachment-mirror", empty.toString()));

        assertThat(filesOf(node.deposit("Daan"), empty)).hasSize(1);
    }

    private Hash depositAndLoseAllButTheKeys() throws IOException {
        node.openWithMirror();
        node.defineClass(30, 0);
        Hash bill = node.deposit("Saartje");
        node.backUp();
        node.loseAllButTheKeys();
        return bill;
    }

    @Test
    void aReadWithoutACopySaysSoAndTheMirrorCanBeSetAfterwards() throws IOException {
        node.openWithMirror();
        node.defineClass(30, 0);
        Hash bill = node.deposit("Saartje");
        Hash abandoned = node.deposit("Daan");
        node.backUp();
        node.loseAndRestore();
        String code = lossCodeIn(catchThrowable(() -> node.open(same -> same)).getMessage());
        node.open(builder -> builder.setting("declare-loss", code));

        assertThatThrownBy(() -> node.read(bill))
                .hasMessageContainingAll("is lost", "attachment-mirror", "Erase")
                .hasMessageNotContaining("retry");
        long order = node.erase(abandoned);
        eventually().until(() -> node.receipt(order).missing().isEmpty());

        node.openWithMirror();
        assertThat(node.read(bill)).isEqualTo("Saartje");
        eventually().until(() -> filesOf(abandoned, node.mirror).isEmpty());
        assertThat(filesOf(abandoned, node.home)).isEmpty();
    }

    @Test
    void anUnmountedMirrorIsNotEmptyAfterTheNodesOwnStoreIsLost() throws IOException {
        node.openWithMirror();
        node.defineClass(30, 0);
        Hash bill = node.deposit("Saartje");
        node.backUp();
        node.loseAndRestore();
        unmount();
        node.openWithMirror(lossCodeIn(catchThrowable(node::openWithMirror).getMessage()));

        node.awaitFinding("is unreachable");
        assertThatThrownBy(() -> node.read(bill)).hasMessageContaining("attachment-mirror did not deliver");

        mount();
        assertThat(node.read(bill)).isEqualTo("Saartje");
    }

    @Test
    void aMirrorThatIsSetLaterReceivesWhatIsStored() {
        node.open(builder -> builder.development(true));
        node.defineClass(30, 0);
        Hash bill = node.deposit("Saartje");

        node.open(same -> same);
        assertThat(node.awaitFinding("only copy")).contains("attachment-mirror");
        assertThat(node.read(bill)).isEqualTo("Saartje");

        node.openWithMirror();
        eventually().until(() -> filesOf(bill, node.mirror).size() == 1);
        assertThat(node.ledger.attachments().warnings()).isEmpty();
    }

    @Test
    void whileTheMirrorIsUnmountedReadsWorkAndNothingIsAcceptedOrConfirmed() throws IOException {
        node.openWithMirror();
        node.defineClass(30, 0);
        Hash kept = node.deposit("Saartje");
        Hash erased = node.deposit("Daan");
        unmount();

        long order = node.erase(erased);
        node.awaitFinding("is unreachable");
        assertThatThrownBy(() -> node.deposit("Noor")).hasMessageContaining("attachment-mirror");
        node.openWithMirror();
        node.awaitFinding("is unreachable");
        assertThat(node.read(kept)).isEqualTo("Saartje");
        assertStaysUnconfirmed(order);
        assertThat(filesOf(erased, node.home)).isEmpty();
        assertThat(node.mirror).isEmptyDirectory();

        mount();
        eventually().until(() -> node.receipt(order).isComplete());
        assertThat(filesOf(erased, node.mirror)).isEmpty();
        eventually().until(() -> node.ledger.attachments().warnings().isEmpty());
    }

    @Test
    void aMirrorThatIsNoLongerSetMustBeDeclaredLostAndReceiptsSaySo() throws IOException {
        node.openWithMirror();
        node.defineClass(30, 0);
        Hash kept = node.deposit("Saartje");
        Hash erased = node.deposit("Daan");
        node.open(same -> same);
        long order = node.erase(erased);
        String code = lossCodeIn(node.awaitFinding("is unreachable"));
        assertStaysUnconfirmed(order);

        unmount();
        node.openWithMirror(code);

        eventually().until(() -> node.receipt(order).missing().isEmpty());
        assertThat(node.receipt(order).withLoss()).hasSize(1);
        eventually().until(() -> filesOf(kept, node.mirror).size() == 1);
    }

    @Test
    void aCorruptCopyOnEitherSideIsReplacedFromTheOther() throws IOException {
        node.open(builder -> builder.setting("attachment-mirror", node.mirror.toString())
                .customize(parts -> parts.auditEvery(Duration.ofSeconds(1))));
        node.defineClass(30, 0);
        Hash bill = node.deposit("Saartje");

        Path inMirror = filesOf(bill, node.mirror).get(0);
        Files.write(inMirror, new byte[(int) Files.size(inMirror)]);
        eventually().until(() -> filesOf(bill, node.mirror).stream().anyMatch(file -> !file.equals(inMirror)));

        Path own = filesOf(bill, node.home).get(0);
        Files.delete(own);
        assertThat(node.read(bill)).isEqualTo("Saartje");
        eventually().until(() -> !filesOf(bill, node.home).isEmpty());
    }

    @Test
    void aMirrorInsideTheNodesDirectoryIsRefusedAndAMissingOneIsNotCreated() throws IOException {
        node.open(builder -> builder.setting("attachment-mirror", "../absent"));
        node.defineClass(30, 0);
        assertThatThrownBy(() -> node.deposit("Saartje")).hasMessageContaining("attachment-mirror");
        assertThat(node.awaitFinding("there is no directory")).contains("create it");
        Files.createDirectory(directory.resolve("absent"));
        assertThat(node.read(node.deposit("Saartje"))).isEqualTo("Saartje");

        Path link = Files.createSymbolicLink(directory.resolve("link"), node.home);
        for (String inside : new String[] {"mirror", ".", link.resolve("mirror").toString()}) {
            assertThatThrownBy(() -> node.open(builder -> builder.setting("attachment-mirror", inside)))
                    .hasMessageContainingAll("attachment-mirror", "would be lost with it");
        }
        assertThatThrownBy(() -> node.open(builder -> builder.customize(parts -> parts.attachmentMirror(
                        FileAttachmentStore.at(node.home.resolve("mirror")),
                        FileKeyVault.at(node.home.resolve("mirror.vault"), new char[] {'x'})))))
                .hasMessageContainingAll("attachmentMirror", "would be lost with it");
    }

    private void assertStaysUnconfirmed(long order) {
        eventually()
                .during(Duration.ofSeconds(2))
                .until(() -> node.receipt(order).missing().size() == 1);
    }

    /** Leaves an empty mount point. */
    private void unmount() throws IOException {
        Files.move(node.mirror, directory.resolve("volume"));
        Files.createDirectory(node.mirror);
    }

    private void mount() throws IOException {
        AtomicFiles.deleteTree(node.mirror);
        Files.move(directory.resolve("volume"), node.mirror);
    }
}
