package org.tallystick.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.tallystick.node.TestHost.awaitWithTimeout;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.BlockRef;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.api.TrustFile;
import org.tallystick.api.bootstrap.LedgerStores;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.RecoveryCertificate;
import org.tallystick.codec.RecoveryStatement;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.crypto.Signer;
import org.tallystick.model.AccountId;
import org.tallystick.model.AccountRecord;
import org.tallystick.model.Genesis;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.node.NodeHost.State;
import org.tallystick.node.internal.tenant.TenantFiles;
import org.tallystick.node.internal.tenant.TenantRecord.Stage;
import org.tallystick.proof.Checkpoint;
import org.tallystick.support.AtomicFiles;
import org.tallystick.testkit.MockSigner;

/** One host, whose tenants each have one validator. */
@Tag("slow")
class NodeHostTest {
    @TempDir
    private static Path directory;

    private static TestHost us;
    private static LedgerTemplate template;

    @BeforeAll
    static void start() {
        us = TestHost.withNewKeys(directory.resolve("us"), Map.of(Setting.KEEP_BLOCKS, "300"))
                .start();
        template = us.template();
    }

    @AfterEach
    void destroyTenants() {
        us.names().forEach(us.host::destroy);
    }

    @AfterAll
    static void stop() {
        us.close();
    }

    @Test
    void aTenantThatCannotOpenIsReportedHarmsNoOtherAndOpensOnceItIsRepaired() throws IOException {
        us.createAlone("assen", template);
        us.createAlone("breda", template);
        long height = us.write("assen");
        Path genesis = us.directoryOf("breda").resolve("genesis.json");
        String own = Files.readString(genesis);
        Files.writeString(genesis, Files.readString(us.directoryOf("assen").resolve("genesis.json")));

        us.restart();

        assertThat(us.write("assen")).isGreaterThan(height);
        assertThat(us.host.tenant("breda").orElseThrow().describe()).contains("is not the genesis of");
        assertThat(us.host.metrics())
                .anyMatch(series -> series.family().equals("tallystick_tenants_troubled") && series.value() == 1);
        Files.writeString(genesis, own);
        us.write("breda");
    }

    @Test
    void aTenantKeepsATrustFileAndWaitsForTheCheckpointOfTheOneThatItJoinedWith() {
        Genesis genesis = template.genesis("joined", List.of("us"));
        Hash chain = Checkpoint.of(genesis).chainId();
        Checkpoint ahead = new Checkpoint(chain, 9, chain, genesis.config());
        us.host.add("joined", new TrustFile(genesis, ahead), Map.of());
        us.createAlone("kept", template);
        long height = us.write("kept");

        us.restart();

        assertThat(TrustFile.load(us.directoryOf("kept").resolve(TrustFile.NAME))
                        .checkpoint()
                        .height())
                .isGreaterThanOrEqualTo(height);
        TestHost.awaitWithTimeout().until(() -> us.host.ledger("joined").isPresent());
        Ledger joined = us.host.ledger("joined").orElseThrow();
        assertThat(joined.trust().checkpoint()).isEqualTo(ahead);
        assertThat(joined.health().isRunning()).isFalse();
    }

    @Test
    void aTenantsSettingsLieOverTheHostsAndWrongOnesChangeNothing() {
        us.host.createTenant("cuijk", template, List.of("us"), Map.of("quota-mb", "500"));
        NodeSettings own = us.host.settings("cuijk").orElseThrow();
        assertThat(own.text(Setting.QUOTA_MB)).isEqualTo("500");
        assertThat(own.text(Setting.KEEP_BLOCKS)).isEqualTo("300");
        assertThat(own.identity()).as("unlocked once").isSameAs(us.settings.identity());
        assertThat(own.account()).isSameAs(us.settings.account());

        assertThatThrownBy(() -> us.host.configure("cuijk", Map.of("keys", "other.p12")))
                .hasMessageContaining("the host sets it for all its tenants");
        assertThatThrownBy(() -> us.host.configure("cuijk", Map.of("peers", "nowhere")))
                .hasMessageContaining("change cuijk's setting peers");
        assertThatThrownBy(() -> us.host.configure("cuijk", Map.of("quota", "1")))
                .hasMessageContaining("write quota-mb");
        assertThat(us.host.settings("cuijk")).containsSame(own);

        us.host.configure("cuijk", Map.of("keep-blocks", "0"));
        assertThat(us.host.settings("cuijk").orElseThrow().text(Setting.KEEP_BLOCKS))
                .isEqualTo("0");
    }

    @Test
    void settingsWithWhichATenantDoesNotOpenAreTakenBack() {
        us.host.createTenant("venlo", template, List.of("us"), Map.of("quota-mb", "500"));

        for (Map<String, String> wrong : List.of(Map.of("keep-blocks", "5"), Map.of("fee-limit", "plenty"))) {
            assertThatThrownBy(() -> us.host.configure("venlo", wrong)).hasMessageContaining("change venlo's setting");
            assertThat(us.host.configuration("venlo")).containsEntry("quota-mb", "500");
            assertThat(us.host.ledger("venlo")).isPresent();
        }
    }

    @Test
    void oneLedgerIsOneTenantAndCreationIsIdempotent() {
        Hash id = us.createAlone("delft", template);
        Ledger ledger = us.running("delft");

        assertThat(us.createAlone("delft", template)).isEqualTo(id);
        assertThat(us.host.ledger("delft")).containsSame(ledger);
        assertThatThrownBy(() -> us.host.add("twin", ledger.genesis(), Map.of()))
                .hasMessageContaining("has this ledger already, as delft");
        assertThatThrownBy(() -> us.host.add("delft", template.genesis("other", List.of("us")), Map.of()))
                .hasMessageContaining("another ledger with the name delft");
        assertThatThrownBy(() -> us.host.suspend("../delft")).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> NodeHost.builder(us.settings).open()).hasMessageContaining("another host runs in");
        assertThat(us.names()).containsExactly("delft");
    }

    @Test
    void aTemplateThatGivesThisOrganisationsVoteToAnotherAccountIsRejected() {
        LedgerTemplate.Member own = us.member("us");
        Governor usurper =
                new Governor("us", new AccountId(Hash.ZERO), own.governor().recoveryKey());
        var forged = List.of(new LedgerTemplate.Member(own.validator(), usurper, List.of()));

        assertThatThrownBy(() -> us.createAlone("urk", new LedgerTemplate(template.model(), forged, List.of())))
                .hasMessageContaining("another account or recovery key");
        assertThat(us.host.tenants()).isEmpty();
    }

    @Test
    void aHostGivesNoNewLedgerToTheKeyThatItHasReplaced() throws IOException {
        AccountId old = AccountCodec.idOf(MockSigner.numbered(67).publicKey());
        LedgerTemplate.Member own = us.member("us");
        Governor leaked = new Governor("us", old, own.governor().recoveryKey());
        var stale = new LedgerTemplate(
                template.model(), List.of(new LedgerTemplate.Member(own.validator(), leaked, List.of())), List.of());

        try (TestHost changed = us.sibling(directory.resolve("changed"), Map.of(Setting.ACCOUNT_ID, old.toString()))
                .start()) {
            assertThatThrownBy(() -> changed.createAlone("oss", stale)).hasMessageContaining("has replaced");

            changed.host.createTenant("oss", template, List.of("us"), Map.of("account-id", ""));
            assertThat(changed.host.settings("oss").orElseThrow().governor()).contains(us.account());
        }
    }

    @Test
    void aHostAddsALedgerThatItsReplacedKeyGovernsOnlyOnItsOperatorsWord() throws IOException {
        AccountId old = AccountCodec.idOf(MockSigner.numbered(67).publicKey());
        LedgerTemplate.Member own = us.member("us");
        Governor leaked = new Governor("us", old, own.governor().recoveryKey());
        Genesis stale = new LedgerTemplate(
                        template.model(),
                        List.of(new LedgerTemplate.Member(own.validator(), leaked, List.of())),
                        List.of())
                .genesis("oss", List.of("us"));

        try (TestHost changed = us.sibling(directory.resolve("adding"), Map.of(Setting.ACCOUNT_ID, old.toString()))
                .start()) {
            assertThatThrownBy(() -> changed.host.add("oss", stale, Map.of())).hasMessageContaining("has replaced");
            assertThatThrownBy(() -> changed.host.add("oss", stale, Map.of("account-id", "")))
                    .hasMessageContaining("has replaced");
            assertThat(changed.host.tenants()).isEmpty();

            Hash chain = changed.host.add("oss", stale, Map.of("account-id", old.toString()));
            assertThat(changed.host.add("oss", stale, Map.of())).isEqualTo(chain);
        }
    }

    @Test
    void aTemplateThatSharesThisOrganisationsAccountIsRejected() {
        LedgerTemplate.Member own = us.member("us");
        AccountRecord authorsKey =
                new AccountRecord(List.of(MockSigner.numbered(66).publicKey()), 1, List.of());
        Genesis model = NodeSettings.genesisBuilder("model", List.of())
                .validator(own.validator())
                .governance(new Governance(List.of(own.governor()), 1, 1))
                .account(own.governor().account(), authorsKey)
                .build();

        assertThatThrownBy(() -> us.createAlone("epe", new LedgerTemplate(model, List.of(own), List.of())))
                .hasMessageContaining("other keys or delegates");
        assertThat(us.host.tenants()).isEmpty();
    }

    @Test
    void aBackupIsRestoredAndABadOneChangesNothing() throws IOException {
        us.createAlone("ede", template);
        long saved = us.write("ede");
        Path backup = directory.resolve("ede.backup");
        us.running("ede").operations().backup(backup).join();
        long later = us.write("ede");

        Path junk = Files.writeString(directory.resolve("junk"), "no backup");
        assertThatThrownBy(() -> us.host.restore("ede", junk)).hasMessageContaining("not a ledger backup");
        assertThat(us.running("ede").head().height()).isEqualTo(later);

        assertThatThrownBy(() -> us.host.add("ede", us.running("ede").genesis(), Map.of(), backup))
                .hasMessageContaining("the backup was not read");
        us.host.restore("ede", backup);
        String health = awaitWithTimeout()
                .until(
                        () -> us.host.tenant("ede").orElseThrow().describe(),
                        text -> text.contains("signing watermark"));
        us.host.configure("ede", Map.of("declare-loss", health.replaceFirst("(?s).*declare-loss=(\\w+).*", "$1")));
        assertThat(us.running("ede").head().height()).isEqualTo(saved);
        assertThat(us.write("ede")).isGreaterThan(saved);
    }

    /** An I/O error at the last sync leaves the backup prepared. Blocks after that would vanish at the next opening. */
    @Test
    void aTenantDoesNotContinueBesideTheBackupOfARestoreThatHasFailed() throws IOException {
        us.createAlone("epe", template);
        Ledger before = us.running("epe");
        Path backup = directory.resolve("epe.backup");
        before.operations().backup(backup).join();
        TenantFiles.prepareRestore(
                us.directoryOf("epe"),
                before.genesis(),
                target -> LedgerStores.restore(backup, target, before.genesis(), new BftEngine()));

        assertThatThrownBy(() -> us.host.restore("epe", backup)).isInstanceOf(LedgerException.class);

        assertThat(before.health().state()).isEqualTo(Health.State.CLOSED);
        assertThat(us.write("epe")).isPositive();
    }

    @Test
    void aTenantWhoseStoreHasAVolumeOfItsOwnIsRestored() throws IOException {
        Path memory = Path.of("/dev/shm");
        assumeTrue(Files.isWritable(memory) && memory.toFile().getUsableSpace() > 512 << 20, "needs a second volume");
        us.createAlone("zwolle", template);
        Path backup = directory.resolve("backup of zwolle");
        us.running("zwolle").operations().backup(backup).join();
        us.host.suspend("zwolle");
        Path store = us.directoryOf("zwolle").resolve("store");
        Path aside = Files.move(store, directory.resolve("store of zwolle"));
        Path volume = Files.createTempDirectory(memory, "store");
        try {
            Files.createSymbolicLink(store, volume);

            us.host.restore("zwolle", backup);

            assertThat(volume.resolve("db/CURRENT")).exists();
        } finally {
            AtomicFiles.deleteTree(volume);
            Files.deleteIfExists(store);
            Files.move(aside, store);
        }
    }

    @Test
    void aLossThatIsOverDoesNotExcuseAVolumeThatIsAbsentLater() throws IOException {
        us.createAlone("medemblik", template);
        us.host.suspend("medemblik");
        Files.createFile(us.directoryOf("medemblik").resolve("lost"));
        us.host.resume("medemblik");
        us.host.suspend("medemblik");
        Path store = us.directoryOf("medemblik").resolve("store");
        Path volume = Files.move(store, directory.resolve("store of medemblik"));

        assertThatThrownBy(() -> us.host.destroy("medemblik")).hasMessageContaining("mount its volume");

        Files.move(volume, store);
    }

    @Test
    void aDestroyedLedgerIsNeverCreatedAgainAlsoAfterAKillInTheMiddle() throws IOException {
        us.createAlone("goes", template);
        Path vault = Files.writeString(us.directoryOf("goes").resolve("vault"), "root key");
        Files.writeString(
                Files.createDirectories(vault.resolveSibling("attachments")).resolve("one"), "sealed");
        Path sameBlocks = Files.createLink(directory.resolve("what the disk keeps"), vault);
        us.killedWith("goes", record -> record.in(Stage.DESTROYING));

        us.start();

        assertThat(us.directoryOf("goes")).doesNotExist();
        assertThat(Files.readAllBytes(sameBlocks)).containsOnly(0);
        assertThatThrownBy(() -> us.createAlone("goes", template)).hasMessageContaining("could equivocate");
        us.host.add("goes", template.genesis("another-ledger", List.of("us")), Map.of());
    }

    @Test
    void aKillBeforeTheRecordLeavesNoTenantAndOneAfterItLeavesAWholeOne() throws IOException {
        Hash id = us.createAlone("hoorn", template);
        us.host.suspend("hoorn");
        us.host.close();
        Path drafts = us.settings.file("drafts");
        Files.move(us.directoryOf("hoorn"), drafts.resolve("hoorn." + id.toHex()));
        Files.createDirectories(drafts.resolve("half." + Hash.ZERO.toHex()).resolve("store"));

        us.start();

        assertThat(drafts).isEmptyDirectory();
        assertThat(us.host.tenants()).extracting(NodeHost.Tenant::state).containsExactly(State.SUSPENDED);
        us.host.resume("hoorn");
        us.write("hoorn");
    }

    @Test
    void aDirectoryWithoutARecordIsLeftAloneUntilItIsAdded() throws IOException {
        Hash id = us.createAlone("lisse", template);
        long height = us.write("lisse");
        us.host.close();
        AtomicFiles.deleteTree(us.settings.file("register").resolve(id.toHex() + ".json"));

        us.start();

        assertThat(us.host.tenants()).isEmpty();
        assertThat(us.host.warnings()).singleElement().asString().contains("lisse is not a tenant");
        us.host.createTenant("lisse", template, List.of("us"), Map.of("quota-mb", "500"));
        assertThat(us.running("lisse").head().height()).isEqualTo(height);
        assertThat(us.host.configuration("lisse")).containsEntry("quota-mb", "500");
    }

    @Test
    void aBackupWithARecoveryIsRestoredOnceTheTenantAcceptsIt() throws IOException {
        us.createAlone("zundert", template);
        us.write("zundert");
        Ledger ledger = us.running("zundert");
        BlockRef head = ledger.head();
        RecoveryStatement statement = new RecoveryStatement(
                head.height(),
                head.hash(),
                head.timestamp().toEpochMilli() + 1,
                ledger.config().next(ledger.config().validators().validators()));
        Signer key = us.host.settings("zundert").orElseThrow().account();
        ledger.governance()
                .recover(RecoveryCertificate.of(
                        statement, List.of(RecoveryCertificate.sign(statement, ledger.chainId(), key))))
                .join()
                .resultOrThrow();
        Path backup = directory.resolve("zundert.backup");
        ledger.operations().backup(backup).join();
        String id = statement.id(ledger.chainId()).toHex();

        assertThatThrownBy(() -> us.host.restore("zundert", backup))
                .hasMessageContaining("contains the recovery " + id);

        us.host.configure("zundert", Map.of("recoveries", id));
        us.host.restore("zundert", backup);
        assertThat(us.running("zundert").config().epoch()).isEqualTo(1);
    }
}
