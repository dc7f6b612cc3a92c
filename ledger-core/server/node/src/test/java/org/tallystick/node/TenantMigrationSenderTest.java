package org.tallystick.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.node.internal.tenant.HostConnection.Kind;
import org.tallystick.node.internal.tenant.HostConnection.Request;
import org.tallystick.node.internal.tenant.HostConnection.Response;
import org.tallystick.node.internal.tenant.HostConnection.Verdict;
import org.tallystick.node.internal.tenant.HostExecutors;
import org.tallystick.node.internal.tenant.HostLink;
import org.tallystick.node.internal.tenant.HostRef;
import org.tallystick.node.internal.tenant.HostTls;
import org.tallystick.node.internal.tenant.TenantRecord;
import org.tallystick.node.internal.tenant.TenantRecord.Stage;
import org.tallystick.node.internal.tenant.TenantRegistry;

/** Uses a sender without background maintenance and a scripted receiver. The tenant is suspended, so no ledger opens. */
@Timeout(120)
class TenantMigrationSenderTest {

    private static final String NAME = "assen";
    private static final Response ACCEPTED = Response.of(Verdict.ACCEPTED, "");

    private static TestHost keys;
    private static HostTls tls;

    private final HostExecutors threads = new HostExecutors();

    /** The kind of each request, with the stage that the sender had recorded by then. */
    private final List<String> asked = new CopyOnWriteArrayList<>();

    private Path directory;
    private NodeSettings settings;
    private TenantRegistry register;
    private TenantMigrationSender moves;
    private HostLink receiver;
    private Path votes;

    @BeforeAll
    static void makeKeys(@TempDir Path home) {
        keys = TestHost.withNewKeys(home, Map.of());
        tls = new HostTls(keys.settings.identity().nodeKey(), keys.settings.secret(Setting.PASSPHRASE_FILE));
    }

    @AfterAll
    static void closeKeys() {
        keys.close();
    }

    @BeforeEach
    void openSender(@TempDir Path home) throws IOException {
        directory = home;
        settings = new NodeSettings("", Map.of(Setting.DIRECTORY, home.toString()));
        register = TenantRegistry.open(home.resolve("register"), "");
        Tenants tenants = new Tenants(settings, register, /* resources= */ null);
        tenants.files().prepare(register);
        moves = new TenantMigrationSender(
                tenants, new HostLink(tls, register.self().id()));
        register.admit(new TenantRecord(Hash.ZERO, NAME, Stage.HERE, 2, register.self(), /* suspended= */ true));
        votes = Files.createDirectories(tenants.files().of(NAME).resolve("store"))
                .resolve("votes");
        Files.writeString(votes, "cast");
    }

    @AfterEach
    void close() throws IOException {
        moves.link().close();
        receiver.close();
        threads.close();
        register.close();
        settings.close();
    }

    private TenantRecord tenant() {
        return register.of(Hash.ZERO).orElseThrow();
    }

    /** Starts the receiver and returns its address. It sends the responses in order, then disconnects. */
    private String receiver(String id, Response... responses) throws IOException {
        receiver = new HostLink(tls, id);
        receiver.listen(NetworkSettings.address("127.0.0.1:0"), threads, (request, connection) -> {
            int turn = asked.size();
            asked.add(request.kind() + " " + tenant().stage());
            if (turn >= responses.length) {
                throw new IOException("it hangs up");
            } else if (responses[turn].verdict() != Verdict.SEND) {
                return responses[turn];
            }
            connection.receive(request, Files.createDirectory(directory.resolve("received")));
            return ACCEPTED;
        });
        return receiver.listenAddress().orElseThrow();
    }

    private void move(String address) throws IOException {
        moves.move(moves.tenants().slot(NAME), tenant(), address);
    }

    private void handOver() throws IOException {
        moves.handOver(moves.tenants().slot(NAME), tenant());
    }

    @Test
    void aTenantIsFencedBeforeItsFilesGoAndThenRemoved() throws IOException {
        move(receiver("other", new Response(Verdict.ACCEPTED, 7, ""), Response.of(Verdict.SEND, "")));

        assertThat(asked).containsExactly("OFFER HERE", "HAND_OVER LEAVING");
        assertThat(tenant().stage()).isEqualTo(Stage.AWAY);
        assertThat(tenant().generation()).as("above that of both hosts").isEqualTo(8);
        assertThat(directory.resolve("received/store/votes")).hasContent("cast");
        assertThat(votes).doesNotExist();
    }

    @Test
    void anEmptyMountPointIsNotOfferedInPlaceOfTheTenant() throws IOException {
        TenantRecord before = tenant();
        String address = receiver("other", ACCEPTED, Response.of(Verdict.SEND, ""));
        unmount();

        assertThatThrownBy(() -> move(address)).hasMessageContaining("mount its volume");

        assertThat(asked).isEmpty();
        assertThat(tenant()).isEqualTo(before);
    }

    @Test
    void aLeavingTenantWaitsForItsVolume() throws IOException {
        register.put(tenant().in(
                        Stage.LEAVING, 3, new HostRef("other", receiver("other", Response.of(Verdict.SEND, "")))));
        Path volume = unmount();

        assertThatThrownBy(this::handOver).hasMessageContaining("mount its volume");
        assertThat(tenant().stage()).isEqualTo(Stage.LEAVING);

        Files.move(volume, moves.tenants().files().of(NAME), StandardCopyOption.REPLACE_EXISTING);
        handOver();
        assertThat(directory.resolve("received/store/votes")).hasContent("cast");
    }

    @Test
    void noVotesCountAsForgottenWhileTheVolumeOfTheStoreIsAway() throws IOException {
        HostRef gone = new HostRef("other", receiver("other"));
        register.put(tenant().in(Stage.LEAVING, 3, gone));
        Path own = moves.tenants().files().of(NAME);
        SettingsFile.write(own, Map.of(Setting.DECLARE_LOSS.key(), gone.lossCode(Hash.ZERO, 3)));
        Files.createFile(own.resolve("store.witness"));
        Files.move(votes, directory.resolve("volume"));

        assertThatThrownBy(this::handOver).hasMessageContaining("mount its volume");

        assertThat(tenant().stage()).isEqualTo(Stage.LEAVING);
    }

    @Test
    void aRootKeyDoesNotLeaveWithoutItsAttachments() throws IOException {
        String address = receiver("other", ACCEPTED, Response.of(Verdict.SEND, ""));
        Path own = moves.tenants().files().of(NAME);
        Files.writeString(own.resolve("vault"), "key");
        Files.createDirectory(own.resolve("attachments"));

        assertThatThrownBy(() -> move(address)).hasMessageContaining("mount its volume");
        assertThat(asked).isEmpty();

        Files.createFile(own.resolve("lost"));
        move(address);
        assertThat(tenant().stage()).isEqualTo(Stage.AWAY);
    }

    @Test
    void aTenantThatHasMovedIsNotAwayWhileItsVolumeIs() throws IOException {
        register.put(tenant().in(Stage.MOVED, 3, new HostRef("other", receiver("other"))));
        Path volume = unmount();

        assertThatThrownBy(this::settle).hasMessageContaining("mount its volume");
        assertThat(tenant().stage()).isEqualTo(Stage.MOVED);

        Files.move(volume, moves.tenants().files().of(NAME), StandardCopyOption.REPLACE_EXISTING);
        settle();
        assertThat(tenant().stage()).isEqualTo(Stage.AWAY);
        assertThat(votes).doesNotExist();
        assertThat(directory.resolve("drafts")).isEmptyDirectory();
    }

    @Test
    void aRemovalThatWasKilledBeforeItsRecordEndsAtTheNextStart() throws IOException {
        register.put(tenant().in(Stage.MOVED, 3, new HostRef("other", receiver("other"))));
        moves.tenants().files().remove(tenant());

        moves.tenants().files().prepare(register);
        settle();

        assertThat(tenant().stage()).isEqualTo(Stage.AWAY);
    }

    @Test
    void aReceiverThatRejectsKeepsNothingOfAnArrivalThatAKillBrokeOff() throws IOException {
        receiver("other");
        TenantRecord namesake =
                new TenantRecord(Hash.ofWords(1, 0, 0, 0), NAME, Stage.LEAVING, 1, register.self(), true);
        Path draft = moves.tenants().files().newStagingDirectory(namesake);
        Files.writeString(draft.resolve("vault"), "key");
        register.close();
        Files.writeString(directory.resolve("register/" + "f".repeat(64) + ".json"), "damaged");
        register = TenantRegistry.open(directory.resolve("register"), "");
        Tenants restarted = new Tenants(settings, register, /* resources= */ null);
        restarted.files().prepare(register);

        Response response = new TenantMigrationReceiver(restarted)
                .handle(new Request(Kind.HAND_OVER, namesake, 0), /* connection= */ null);

        assertThat(response.verdict()).isEqualTo(Verdict.REFUSED);
        assertThat(draft).doesNotExist();
    }

    private void settle() throws IOException {
        moves.tenants().reconcile(moves.tenants().slot(NAME));
    }

    /** Leaves an empty directory in the tenant's place, and returns where its files are now. */
    private Path unmount() throws IOException {
        Path mountPoint = moves.tenants().files().of(NAME);
        Path volume = Files.move(mountPoint, directory.resolve("volume"));
        Files.createDirectory(mountPoint);
        return volume;
    }

    @Test
    void anOfferThatIsNotAcceptedChangesNothing() throws IOException {
        TenantRecord before = tenant();
        String address = receiver("other", Response.of(Verdict.LATER, "no room"));

        assertThatThrownBy(() -> move(address))
                .isInstanceOf(LedgerException.class)
                .hasMessage("no room");

        assertThat(tenant()).isEqualTo(before);
    }

    @Test
    void aHostWithTheSameIdIsNotEvenAsked() throws IOException {
        String address = receiver(register.self().id());

        assertThatThrownBy(() -> move(address)).hasMessageContaining("a copy of its directory");

        assertThat(asked).isEmpty();
    }

    @Test
    void onlyARejectionGivesALeavingTenantBack() throws IOException {
        String address =
                receiver("other", ACCEPTED, Response.of(Verdict.LATER, "busy"), Response.of(Verdict.REFUSED, "taken"));

        assertThatThrownBy(() -> move(address)).hasMessage("busy");
        assertThat(tenant().stage()).isEqualTo(Stage.LEAVING);
        assertThatThrownBy(this::handOver).hasMessage("taken");

        assertThat(tenant()).isEqualTo(new TenantRecord(Hash.ZERO, NAME, Stage.HERE, 3, register.self(), true));
        assertThat(votes).hasContent("cast");
    }

    @Test
    void anotherHostAtTheReceiversAddressGetsNothing() throws IOException {
        register.put(tenant().in(Stage.LEAVING, 3, new HostRef("other", receiver("third", ACCEPTED))));

        assertThatThrownBy(this::handOver).hasMessageContaining("now leads to the host third");

        assertThat(asked).isEmpty();
        assertThat(tenant().stage()).isEqualTo(Stage.LEAVING);
    }

    @Test
    void afterSilenceOnlyADeclaredLossGivesATenantBackAndWithoutItsVotes() throws IOException {
        String address = receiver("other", ACCEPTED);
        String code = new HostRef("other", address).lossCode(Hash.ZERO, 3);

        assertThatThrownBy(() -> move(address)).hasMessageEndingWith("declare-loss=" + code);
        assertThat(tenant().stage()).isEqualTo(Stage.LEAVING);
        SettingsFile.write(moves.tenants().files().of(NAME), Map.of(Setting.DECLARE_LOSS.key(), code));
        handOver();

        assertThat(tenant().stage()).isEqualTo(Stage.HERE);
        assertThat(votes).doesNotExist();
    }
}
