package org.tallystick.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.tallystick.node.TestHost.awaitWithTimeout;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.node.internal.tenant.HostConnection;
import org.tallystick.node.internal.tenant.HostConnection.Kind;
import org.tallystick.node.internal.tenant.HostConnection.Request;
import org.tallystick.node.internal.tenant.HostConnection.Response;
import org.tallystick.node.internal.tenant.HostConnection.Verdict;
import org.tallystick.node.internal.tenant.HostLink;
import org.tallystick.node.internal.tenant.HostRef;
import org.tallystick.node.internal.tenant.HostTls;
import org.tallystick.node.internal.tenant.TenantArchive;
import org.tallystick.node.internal.tenant.TenantRecord;
import org.tallystick.node.internal.tenant.TenantRecord.Stage;
import org.tallystick.support.AtomicFiles;

/** A host, and a sender with its keys that keeps to no rule. The tenants are suspended, so no ledger opens. */
@Timeout(300)
@Tag("slow")
class TenantMigrationReceiverTest {
    @TempDir
    private static Path directory;

    private static TestHost us;
    private static HostLink sender;
    private static TenantArchive files;

    @BeforeAll
    static void start() throws IOException {
        us = TestHost.withNewKeys(directory.resolve("us"), Map.of()).start();
        sender = new HostLink(
                new HostTls(us.settings.identity().nodeKey(), us.settings.secret(Setting.PASSPHRASE_FILE)), "sender");
        Path sent = Files.createDirectory(directory.resolve("sent"));
        Files.writeString(sent.resolve("votes"), "as sent");
        files = TenantArchive.of(sent);
    }

    @AfterAll
    static void stop() throws IOException {
        sender.close();
        us.close();
    }

    private static TenantRecord tenant(String name, long generation) {
        return new TenantRecord(
                Sha256.hash(Bytes.utf8(name)), name, Stage.LEAVING, generation, new HostRef("us", ""), true);
    }

    private static Request handOver(TenantRecord tenant, long bytes) {
        return new Request(Kind.HAND_OVER, tenant, bytes);
    }

    private static HostConnection connect() throws IOException {
        return sender.connect(NetworkSettings.address(us.host.moveAddress().orElseThrow()));
    }

    private static Response deliver(Request request) throws IOException {
        try (HostConnection connection = connect()) {
            Response first = connection.request(request);
            return first.verdict() == Verdict.SEND ? connection.send(files) : first;
        }
    }

    private static Verdict deliver(TenantRecord tenant) throws IOException {
        return deliver(handOver(tenant, files.bytes())).verdict();
    }

    private static void assertNothingOf(String name) throws IOException {
        assertThat(us.names()).doesNotContain(name);
        assertThat(AtomicFiles.namesIn(us.settings.file("drafts"))).noneMatch(draft -> draft.startsWith(name));
    }

    @Test
    void neitherAReplayNorALaterGenerationNorAnotherNameReplacesATenant() throws IOException {
        TenantRecord assen = tenant("assen", 2);
        assertThat(deliver(assen)).isEqualTo(Verdict.ACCEPTED);
        Path votes = Files.writeString(us.directoryOf("assen").resolve("votes"), "cast since");

        awaitWithTimeout().until(() -> deliver(assen) == Verdict.ACCEPTED); // maintenance may briefly hold its lock
        awaitWithTimeout().until(() -> deliver(tenant("assen", 3)) == Verdict.REFUSED);
        assertThat(deliver(new TenantRecord(assen.chain(), "twin", Stage.LEAVING, 3, assen.holder(), true)))
                .isEqualTo(Verdict.REFUSED);

        assertThat(votes).hasContent("cast since");
        assertNothingOf("twin");
    }

    @Test
    void anImpossibleGenerationOrSizeIsNeverAccepted() throws IOException {
        assertThat(deliver(tenant("breda", 0))).isEqualTo(Verdict.LATER);
        for (long bytes : new long[] {-1, Long.MAX_VALUE}) {
            assertThat(deliver(handOver(tenant("breda", 1), bytes)).verdict()).isEqualTo(Verdict.LATER);
        }
        assertThatIllegalArgumentException().isThrownBy(() -> tenant("breda", Long.MIN_VALUE));

        assertNothingOf("breda");
    }

    @Test
    void filesThatAreNotAsAnnouncedLeaveNothingAndTheSenderLearnsWhy() throws IOException {
        Response response = deliver(handOver(tenant("cuijk", 1), files.bytes() + 1));

        assertThat(response.verdict()).isEqualTo(Verdict.LATER);
        assertThat(response.reason()).contains("smaller than announced");
        assertNothingOf("cuijk");
    }

    @Test
    void anArrivalInProgressKeepsItsNameAndItsCapacityUntilItBreaksOff() throws IOException {
        long mostOfTheDisk = Files.getFileStore(directory).getUsableSpace() / 3 * 2;
        Request offer = new Request(Kind.OFFER, tenant("ede", 0), mostOfTheDisk);
        try (HostConnection first = connect()) {
            assertThat(first.request(handOver(tenant("delft", 1), mostOfTheDisk))
                            .verdict())
                    .isEqualTo(Verdict.SEND);

            assertThat(deliver(tenant("delft", 1))).isEqualTo(Verdict.LATER);
            assertThat(deliver(offer).reason()).contains("has no space");
        }

        awaitWithTimeout().until(() -> deliver(offer).verdict() == Verdict.ACCEPTED);
        assertNothingOf("delft");
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "symbolic links need a privilege")
    void aBrokenLinkInTheTenantsPlaceIsAnObstacle() throws IOException {
        Files.createSymbolicLink(us.directoryOf("goes"), directory.resolve("unmounted"));

        assertThat(deliver(tenant("goes", 1))).isEqualTo(Verdict.REFUSED);
    }

    @Test
    void aRecordThatCannotBeWrittenIsNoRejectionAndLeavesNoFiles() throws IOException {
        TenantRecord hoorn = tenant("hoorn", 1);
        Path obstacle = us.settings.file("register").resolve(hoorn.chain().toHex() + ".json.draft");
        Files.createDirectories(obstacle.resolve("in the way"));

        assertThat(deliver(hoorn)).isEqualTo(Verdict.LATER);

        assertNothingOf("hoorn");
        AtomicFiles.deleteTree(obstacle);
        assertThat(deliver(hoorn)).isEqualTo(Verdict.ACCEPTED);
    }
}
