package org.tallystick.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.tallystick.node.TestHost.awaitWithTimeout;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.contract.Attachment;
import org.tallystick.contract.Call;
import org.tallystick.contract.Deposit.DataClass;
import org.tallystick.contract.Personal;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.attachments.AttachmentRecords.AllowReading;
import org.tallystick.contract.attachments.AttachmentRecords.Erase;
import org.tallystick.contract.attachments.AttachmentRecords.ErasureReceipt;
import org.tallystick.contract.attachments.AttachmentRecords.ReadGrant;
import org.tallystick.contract.attachments.AttachmentRecords.ReceiptOf;
import org.tallystick.contract.attachments.AttachmentRecords.SetClass;
import org.tallystick.contract.governance.Change;
import org.tallystick.contract.governance.GovernanceContract.Propose;
import org.tallystick.contract.governance.Proposal;
import org.tallystick.model.Genesis;
import org.tallystick.model.Governance;
import org.tallystick.model.Hash;
import org.tallystick.model.PublicKey;
import org.tallystick.node.LedgerTemplate.Role;
import org.tallystick.node.NodeHost.State;
import org.tallystick.node.internal.tenant.HostRef;
import org.tallystick.node.internal.tenant.TenantRecord.Stage;

/**
 * Two hosts of one organisation, and the host of another. A ledger of the two organisations needs the votes of both for each block,
 * so a final call shows that no vote was forgotten.
 */
@Timeout(400)
class TenantMigrationSenderIT {
    private static final long MORE_THAN_A_HANDSHAKE = 20_000;

    @TempDir
    private static Path directory;

    private static Path mirror;
    private static TestHost one;
    private static TestHost two;
    private static TestHost them;
    private static LedgerTemplate template;

    public static final class Letters extends RecordContract {
        @Personal("post")
        public record Letter(String text) {}

        public record Send(Attachment<Letter> letter) implements Call<Hash> {}

        public Letters() {
            super("letters", 1);
            call(Send.class, (send, context) -> send.letter().commitment());
        }
    }

    @BeforeAll
    static void start() throws IOException {
        mirror = Files.createDirectory(directory.resolve("mirror"));
        one = TestHost.withNewKeys(directory.resolve("one"), Map.of(Setting.ATTACHMENT_MIRROR, "../mirror"));
        two = one.sibling(
                directory.resolve("two"),
                Map.of(
                        Setting.ATTACHMENT_MIRROR,
                        mirror.toString(),
                        Setting.WATERMARKS,
                        directory.resolve("watermarks of two").toString()));
        them = TestHost.withNewKeys(directory.resolve("them"), Map.of());
        for (TestHost host : List.of(one, two, them)) {
            host.options = builder -> builder.contract(new Letters());
            host.start();
        }
        template = new LedgerTemplate(
                NodeSettings.singleNodeGenesis(
                        one.settings.identity(), one.settings.account().publicKey(), List.of(new Letters())),
                List.of(one.member("us"), them.member("them", them.host.listenAddress())),
                List.of(Role.ofEachMember("controller")));
    }

    @AfterAll
    static void stop() {
        List.of(one, two, them).forEach(TestHost::close);
    }

    private static String addressOf(TestHost host) {
        return host.host.moveAddress().orElseThrow();
    }

    private static Optional<State> state(TestHost host, String name) {
        return host.host.tenant(name).map(NodeHost.Tenant::state);
    }

    /** Creates a ledger, and waits for its first roles. */
    private static void createNetwork(String name, TestHost... founders) {
        List<String> names = List.of("us", "them").subList(0, founders.length);
        for (TestHost founder : founders) {
            founder.host.createTenant(name, template, names, Map.of());
        }
        awaitWithTimeout()
                .until(() -> one.running(name)
                                .query(new AccessContract.HoldersOf("controller", Optional.empty()))
                                .join()
                                .size()
                        == founders.length);
    }

    @Test
    void aValidatorVotesOnAfterAMoveThereAndBackAndAfterARestore() {
        createNetwork("pair", one, them);
        Path backup = directory.resolve("pair.backup");
        one.running("pair").operations().backup(backup).join();
        long before = one.write("pair");

        one.host.move("pair", addressOf(two));
        assertThat(one.directoryOf("pair")).doesNotExist();
        assertThat(two.write("pair")).isGreaterThan(before);
        assertThatThrownBy(() -> one.host.createTenant("pair", template, List.of("us", "them"), Map.of()))
                .hasMessageContaining("has moved to");

        two.host.move("pair", addressOf(one));
        long back = one.write("pair");
        one.host.restore("pair", backup);
        awaitWithTimeout().until(() -> one.running("pair").head().height() >= back);
        assertThat(one.write("pair")).isGreaterThan(back);
        assertThat(one.running("pair").config().epoch()).isZero();
        assertThat(them.running("pair").governance().evidence()).isEmpty();
    }

    @Test
    void theWatermarkMovesBetweenHostsThatKeepItInDifferentPlaces() {
        createNetwork("marked", one);
        one.host.move("marked", addressOf(two));
        Path backup = directory.resolve("marked.backup");
        two.running("marked").operations().backup(backup).join();
        two.write("marked");
        two.host.restore("marked", backup);

        two.host.move("marked", addressOf(one));

        awaitWithTimeout()
                .untilAsserted(
                        () -> assertThat(one.host.tenant("marked").orElseThrow().describe())
                                .contains("older than its signing watermark"));
    }

    @Test
    void attachmentsMoveWithTheirKeysAndAreDestroyedWithThem() throws IOException {
        createNetwork("post", one);
        Ledger ledger = one.running("post");
        AccountClient controller = one.settings.client(ledger);
        DataClass post = new DataClass("us", "post");
        ReadGrant reading = new ReadGrant("controller", "test", ledger.now().plus(Duration.ofDays(1)));
        controller
                .call(new SetClass(post, 1, 0, List.of(ledger.nodeId().key())))
                .join();
        controller.call(new AllowReading(post, reading)).join();
        Letters.Letter letter = new Letters.Letter("Dear reader");
        Hash id =
                controller.call(new Letters.Send(Attachment.of(letter))).join().value();

        one.host.move("post", addressOf(two));

        awaitWithTimeout()
                .ignoreExceptions()
                .until(() -> two.running("post")
                        .attachments()
                        .read(id, two.account(), "test")
                        .as(Letters.Letter.class)
                        .equals(letter));
        String ofTenant = "glob:**/" + two.running("post").chainId().toHex().substring(0, 16) + "*";
        awaitWithTimeout()
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(mirror).isDirectoryRecursivelyContaining("glob:**/data-" + id + "*"));
        assertThat(two.running("post").attachments().warnings()).isEmpty();

        Path unmounted = Files.move(mirror, directory.resolve("unmounted"));
        assertThatThrownBy(() -> two.host.destroy("post")).hasMessageContainingAll("attachment-mirror", "mount");
        assertThatThrownBy(() -> two.host.move("post", addressOf(one))).hasMessageContaining("attachment-mirror");
        Files.move(unmounted, mirror);
        two.host.destroy("post");
        assertThat(two.directoryOf("post")).doesNotExist();
        assertThat(mirror).isDirectoryNotContaining(ofTenant);
    }

    @Test
    void aTenantWhoseVolumeIsAwayIsNotCalledDestroyed(@TempDir Path volume) throws IOException {
        createNetwork("away", one, them);
        one.host.suspend("away");
        Path mountPoint = one.directoryOf("away");
        Files.move(mountPoint.resolve("store"), volume.resolve("store"));
        assertThatThrownBy(() -> one.host.destroy("away")).hasMessageContaining("mount its volume");
        Files.move(mountPoint, volume.resolve("away"));
        assertThatThrownBy(() -> one.host.destroy("away")).hasMessageContaining("mount its volume");
        Files.createDirectory(mountPoint);
        assertThatThrownBy(() -> one.host.resume("away")); // an attempt to open it must leave no file there
        assertThatThrownBy(() -> one.host.configure("away", Map.of())).hasMessageContaining("mount its volume");
        assertThatThrownBy(() -> one.host.destroy("away")).hasMessageContaining("mount its volume");

        Files.createFile(mountPoint.resolve("lost"));
        one.host.destroy("away");

        assertThat(state(one, "away")).isEmpty();
    }

    @Test
    void aTransferThatBreaksOffLeavesTheTenantClosedUntilItIsFinished() throws IOException {
        createNetwork("cut", one, them);
        long before = one.write("cut");
        try (CuttingProxy proxy = new CuttingProxy(() -> addressOf(two))) {
            proxy.cuts = bytes -> bytes > MORE_THAN_A_HANDSHAKE;
            assertThatThrownBy(() -> one.host.move("cut", proxy.address())).hasMessageContaining("stays closed");
            one.restart();
            two.restart();

            assertThat(state(one, "cut")).contains(State.MOVING);
            assertThat(one.host.ledger("cut")).isEmpty();
            assertThat(state(two, "cut")).isEmpty();
            assertThatThrownBy(() -> one.host.resume("cut")).hasMessageContaining("It is moving");
            proxy.cuts = bytes -> false;
            awaitWithTimeout().until(() -> state(one, "cut").isEmpty());
        }
        assertThat(two.write("cut")).isGreaterThan(before);
    }

    /** Returns the height that the tenant has reached at its receiver. */
    private static long moveAndLoseTheResponse(String name, CuttingProxy proxy) {
        createNetwork(name, one, them);
        proxy.cuts = bytes -> state(two, name).isPresent();
        assertThatThrownBy(() -> one.host.move(name, proxy.address())).hasMessageContaining("stays closed");
        proxy.cuts = bytes -> true;
        assertThat(one.host.ledger(name)).isEmpty();
        return two.write(name);
    }

    @Test
    void aRepeatedHandOverBringsNothingBackEvenAfterTheReceiverHasDestroyedIt() throws IOException {
        try (CuttingProxy proxy = new CuttingProxy(() -> addressOf(two))) {
            moveAndLoseTheResponse("twice", proxy);
            two.host.destroy("twice");

            one.host.move("twice", addressOf(two));
        }
        assertThat(state(one, "twice")).isEmpty();
        assertThat(state(two, "twice")).isEmpty();
    }

    @Test
    void aTenantThatComesBackReplacesTheCopyThatStillWaitsForItsResponse() throws IOException {
        try (CuttingProxy proxy = new CuttingProxy(() -> addressOf(two))) {
            long there = moveAndLoseTheResponse("back", proxy);

            // Retry, since the sender may be busy with its own attempt.
            awaitWithTimeout().ignoreExceptions().until(() -> {
                if (state(two, "back").isPresent()) {
                    two.host.move("back", addressOf(one));
                }
                return true;
            });
            assertThat(one.running("back").head().height()).isGreaterThanOrEqualTo(there);
        }
        one.write("back");
    }

    @Test
    void aTenantThatIsRejectedRunsOnWhereItWas() throws IOException {
        createNetwork("taken", one, them);
        Ledger undisturbed = one.running("taken");
        two.host.add("taken", template.genesis("another", List.of("us")), Map.of());

        assertThatThrownBy(() -> one.host.move("taken", addressOf(two)))
                .hasMessageContaining("another ledger with the name");
        assertThatThrownBy(() -> one.host.move("taken", addressOf(them))).hasMessageContaining("another node key");
        assertThatThrownBy(() -> one.host.move("taken", addressOf(one))).hasMessageContaining("is this host");
        assertThat(one.host.ledger("taken")).containsSame(undisturbed);

        // The same obstacle, had it appeared after the tenant was fenced.
        HostRef receiver = new HostRef(Files.readString(two.settings.file("register/host-id")), addressOf(two));
        one.killedWith("taken", record -> record.in(Stage.LEAVING, 1, receiver));
        one.start().write("taken");
    }

    @Test
    void onlyTheDeclaredLossOfItsReceiverGivesATenantBackAndThenWithoutItsVotes() throws IOException {
        createNetwork("lost", one);
        long before = one.write("lost");
        HostRef gone = new HostRef("gone", addressOf(two)); // a new host has taken its address
        one.killedWith("lost", record -> record.in(Stage.LEAVING, 1, gone));
        Path ofOldJournal = Files.createFile(one.directoryOf("lost").resolve("store/votes/marker"));
        one.start();

        String code = lossCodeOf("lost");
        assertThat(state(two, "lost")).isEmpty();
        one.host.configure("lost", Map.of("declare-loss", code));

        assertThat(one.write("lost")).isGreaterThan(before);
        assertThat(ofOldJournal).doesNotExist();
    }

    @Test
    void receiptsNameTheCopyOfTheAttachmentsThatALostReceiverMayHave() throws IOException {
        createNetwork("copied", one);
        AccountClient before = one.settings.client(one.running("copied"));
        List<PublicKey> custodians = List.of(one.running("copied").nodeId().key());
        before.call(new SetClass(new DataClass("us", "post"), 1, 0, custodians)).join();
        Letters.Send send = new Letters.Send(Attachment.of(new Letters.Letter("private")));
        Hash letter = before.call(send).join().value();
        one.killedWith("copied", record -> record.in(Stage.LEAVING, 1, new HostRef("gone", addressOf(two))));
        one.start();
        one.host.configure("copied", Map.of("declare-loss", lossCodeOf("copied")));
        Ledger ledger = one.running("copied");
        assertThat(ledger.attachments().usage().count()).isOne();

        long order = one.settings
                .client(ledger)
                .call(new Erase(List.of(letter)))
                .join()
                .value();

        ErasureReceipt receipt = awaitWithTimeout()
                .until(
                        () -> ledger.query(new ReceiptOf(order)).join().orElseThrow(),
                        found -> found.missing().isEmpty());
        assertThat(receipt.withLoss()).hasSize(1);
        awaitWithTimeout().until(() -> ledger.attachments().warnings().isEmpty());
    }

    private static String lossCodeOf(String name) {
        String remedy = "declare-loss=";
        String problem = awaitWithTimeout()
                .until(() -> one.host.tenant(name).orElseThrow().describe(), text -> text.contains(remedy));
        return problem.substring(problem.indexOf(remedy) + remedy.length());
    }

    @Test
    void aDeclaredLossThatStaysInTheSettingsDoesNotEndALaterMove() throws IOException {
        createNetwork("again", one);
        HostRef unreachable = new HostRef(Files.readString(two.settings.file("register/host-id")), addressOf(them));
        one.killedWith("again", record -> record.in(Stage.LEAVING, 1, unreachable));
        one.start();
        one.host.configure("again", Map.of("declare-loss", lossCodeOf("again")));
        long before = one.write("again");

        one.host.move("again", addressOf(two));

        assertThat(state(one, "again")).isEmpty();
        assertThat(two.write("again")).isGreaterThan(before);
    }

    /** Without its watermark the founder would take itself for the only validator again, and sign other blocks at the same heights. */
    @Test
    void aFounderThatIsNoLongerAloneCatchesUpAfterARestore() throws IOException {
        Genesis genesis = NodeSettings.genesisBuilder("grown", List.of())
                .validator(one.settings.validator("us"))
                .governance(new Governance(List.of(one.member("us").governor()), 1, 1))
                .openNetwork()
                .build();
        one.host.add("grown", genesis, Map.of("peers", them.host.listenAddress()));
        them.host.add("grown", genesis, Map.of());
        one.write("grown");
        Ledger ledger = one.running("grown");
        Path backup = directory.resolve("grown.backup");
        ledger.operations().backup(backup).join();
        Proposal growth = ledger.governance().proposal(new Change.AddValidator(them.settings.validator("them")));
        one.settings.client(ledger).call(new Propose(growth)).join();
        awaitWithTimeout().until(() -> ledger.config().validators().size() == 2);
        long before = one.write("grown");
        one.host.suspend("grown");
        one.host.restore("grown", backup);

        one.host.resume("grown");
        awaitWithTimeout().until(() -> one.running("grown").head().height() >= before);
        assertThat(one.write("grown")).isGreaterThan(before);
    }
}
