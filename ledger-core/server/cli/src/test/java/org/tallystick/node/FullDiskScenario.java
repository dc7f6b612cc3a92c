package org.tallystick.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.tallystick.node.TestHost.awaitWithTimeout;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.tallystick.api.Ledger;
import org.tallystick.api.Projection;
import org.tallystick.cli.TallystickCli;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.model.Amount;
import org.tallystick.model.Genesis;
import org.tallystick.node.NodeHost.State;

/** What {@link FullDiskIT} does to a host whose directory has a small file system to itself. */
final class FullDiskScenario {
    private static final String NO_SPACE = "No space left on device";
    private static final int EXIT_OF_FAILING_DISK = 7;

    private final TestHost us;
    private final TestHost other;
    private final LedgerTemplate template;

    private FullDiskScenario(TestHost us, TestHost other) {
        this.us = us;
        this.other = other;
        this.template = us.template();
    }

    /** Takes a directory on the small file system, and one with free space. */
    public static void main(String[] directories) throws IOException {
        try (TestHost us = TestHost.withNewKeys(Path.of(directories[0], "us"), Map.of());
                TestHost other = us.sibling(Path.of(directories[1]), Map.of())) {
            new FullDiskScenario(us.start(), other.start()).run();
        }
    }

    private void run() throws IOException {
        us.host.createTenant("busy", template, List.of("us"), Map.of("projection", "true"));
        for (String name : List.of("paused", "leaving", "large")) {
            us.createAlone(name, template);
        }
        other.createAlone("coming", template);
        long acknowledged = us.write("busy");
        long ofLeaving = us.write("leaving");

        us.names().forEach(us.host::suspend); // a running tenant could free space at any moment
        fillDisk();
        additionsAreRejectedWhole();
        fillDisk();
        commandsBlameTheDiskForKeysThatCannotBeWritten();

        Files.delete(filling());
        List.of("busy", "paused", "leaving").forEach(us.host::resume);
        Ledger busy = us.running("busy");
        fillDisk();
        tenantsAreSuspendedAndMovedAway(ofLeaving);
        aRunningTenantStallsAndIsRead(busy);

        Files.delete(filling());
        acknowledged = theBusyTenantContinuesFrom(acknowledged);

        theHostStartsAgain();
        fillDisk();
        us.host.destroy("large");

        theBusyTenantContinuesFrom(acknowledged);
        us.host.resume("paused");
        us.write("paused");
        us.createAlone("new", template);
        assertThat(us.names()).containsExactly("busy", "new", "paused");
        assertThat(us.host.warnings()).isEmpty();
    }

    private Path filling() {
        return us.directoryOf("large").resolve("filling");
    }

    /** Makes the tenant {@code large} use all space, including any that the others have freed. */
    private void fillDisk() throws IOException {
        try (OutputStream out = new FileOutputStream(filling().toFile(), true)) {
            byte[] block = new byte[64 << 10];
            while (true) {
                out.write(block);
            }
        } catch (IOException e) {
            assertThat(e).hasMessageContaining(NO_SPACE);
        }
    }

    private void additionsAreRejectedWhole() throws IOException {
        Genesis genesis = template.genesis("new", List.of("us"));
        assertThatThrownBy(() -> us.createAlone("new", template)).hasMessageContaining(NO_SPACE);
        assertThatThrownBy(() -> us.host.add("new", genesis, Map.of())).hasMessageContaining(NO_SPACE);
        assertThatThrownBy(() -> us.host.configure("paused", Map.of("quota-mb", "50")))
                .hasMessageContaining(NO_SPACE);
        assertThatThrownBy(() -> other.host.move("coming", us.host.moveAddress().orElseThrow()))
                .hasMessageContaining("has no space");

        assertThat(us.names()).containsExactly("busy", "large", "leaving", "paused");
        assertThat(us.settings.file("drafts")).isEmptyDirectory();
        assertThat(us.host.configuration("paused")).doesNotContainKey("quota-mb");
        other.write("coming");
    }

    private void commandsBlameTheDiskForKeysThatCannotBeWritten() {
        Path home = us.settings.path(Setting.DIRECTORY);
        assertFailsByDisk("-d", home.resolveSibling("another").toString(), "init", "another");
        assertFailsByDisk(
                "-d",
                home.toString(),
                "keys",
                "--new",
                home.resolve("clerk.p12").toString());
    }

    private static void assertFailsByDisk(String... words) {
        StringWriter output = new StringWriter();
        assertThat(TallystickCli.run(output, output, words)).as("%s", output).isEqualTo(EXIT_OF_FAILING_DISK);
        assertThat(output.toString()).contains(NO_SPACE);
    }

    private void tenantsAreSuspendedAndMovedAway(long ofLeaving) throws IOException {
        us.host.suspend("paused");
        fillDisk();
        us.host.move("leaving", other.host.moveAddress().orElseThrow());
        fillDisk();

        assertThat(us.directoryOf("leaving")).doesNotExist();
        assertThat(other.write("leaving")).isGreaterThan(ofLeaving);
    }

    private void aRunningTenantStallsAndIsRead(Ledger busy) {
        awaitWithTimeout().until(() -> {
            fillDisk();
            var unused =
                    us.settings.client(busy).callForOutcome(new TokenContract.Issue("EUR", us.account(), Amount.of(1)));
            return busy.health().describe().contains("The disk cannot be written");
        });
        assertThat(busy.chain().block(1).join()).isPresent();
    }

    /** Returns the height that it has reached, with its lists. */
    private long theBusyTenantContinuesFrom(long acknowledged) {
        Ledger busy = us.running("busy");
        assertThat(busy.head().height()).isGreaterThanOrEqualTo(acknowledged);
        // A call from before the stall may still become final, and take this one's sequence number.
        long height =
                awaitWithTimeout().ignoreExceptions().until(() -> us.write("busy"), reached -> reached > acknowledged);
        Projection lists = busy.service(Projection.class).orElseThrow();
        awaitWithTimeout()
                .until(() -> lists.lag().blocks() == 0 && lists.lag().problem().isEmpty());
        return height;
    }

    private void theHostStartsAgain() throws IOException {
        us.host.close();
        fillDisk();
        us.start();

        assertThat(us.host.tenant("busy").orElseThrow().describe()).contains("the disk is full");
        assertThat(us.host.tenant("paused").orElseThrow().state()).isEqualTo(State.SUSPENDED);
    }
}
