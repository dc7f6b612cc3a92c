package org.tallystick.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.Ledger;
import org.tallystick.cli.internal.command.RunningNode;
import org.tallystick.cli.internal.console.CallerFiles;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.contract.Call;
import org.tallystick.contract.RecordContract;
import org.tallystick.model.Hash;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Notebook;
import org.tallystick.node.Setting;
import org.tallystick.node.cluster.LocalCluster;

/** What {@code prove} writes is read back with {@code check-proof}. */
@Timeout(300)
@Tag("slow")
class ProveCommandTest {
    @TempDir
    private static Path directory;

    private static LocalCluster cluster;
    private static RunningNode node;
    private static Hash transaction;

    @BeforeAll
    static void writeAPage() {
        cluster = LocalCluster.in(directory)
                .validators(1)
                .governors("Board")
                .contract(new Notebook())
                .create();
        Ledger ledger = cluster.start(0, builder -> builder.contract(new Bell()));
        NodeSettings settings = new NodeSettings("", Map.of(Setting.DIRECTORY, directory.toString()));
        node = new RunningNode(ledger, settings);
        transaction = ledger.account(cluster.accountKey("author"))
                .call(new Notebook.WritePage(7, "seventh"))
                .join()
                .receipt()
                .transactionId();
    }

    @AfterAll
    static void close() {
        cluster.close();
    }

    /** Runs a command line in the node or without one, checks its exit code, and returns both of its streams. */
    private static String run(Optional<RunningNode> where, String commandLine, Exit expected) {
        StringWriter output = new StringWriter();
        int code = new TallystickCli(CallerFiles.in(directory), Map.of(), output, output, where)
                .execute(commandLine.split(" "));
        assertThat(code).as("%s", output).isEqualTo(expected.ordinal());
        return output.toString();
    }

    private static String prove(String arguments, Exit expected) {
        return run(Optional.of(node), "prove " + arguments, expected);
    }

    private static String check(String file) {
        node.ledger().trust().save(directory.resolve("trust.json"));
        return run(Optional.empty(), "check-proof " + file + " --trust trust.json", Exit.OK);
    }

    @Test
    void aTransactionIsProvenByItsId() {
        assertThat(prove("call.proof " + transaction.toHex(), Exit.OK)).contains("call.proof", "check-proof");

        assertThat(check("call.proof")).contains(transaction.toHex(), "seventh", "Verdict: the call SUCCEEDED.");
    }

    @Test
    void aQueryIsProvenByItsNameAndFields() {
        prove("page.proof notebook ReadPage page=7", Exit.OK);

        assertThat(check("page.proof"))
                .contains("its table \"pages\"", "seventh", "Verdict: the facts above are proven.");
    }

    /** A contract that the genesis does not have. */
    public static final class Bell extends RecordContract {
        public record Ring(long times) implements Call<Void> {}

        public Bell() {
            super("bell", 1);
            voidCall(Ring.class, (ring, context) -> {});
        }
    }

    @Test
    void aReleasedContractIsReadWithTheProofOfItsSchema() throws IOException {
        cluster.release(new Bell());
        Hash rung = node.ledger()
                .account(cluster.accountKey("author"))
                .call(new Bell.Ring(3))
                .join()
                .receipt()
                .transactionId();

        assertThat(prove("bell.proof " + rung.toHex(), Exit.OK)).contains("bell.proof.schemas");
        assertThat(check("bell.proof")).contains("Ring {\"times\":\"3\"}");

        Path schemas = directory.resolve("bell.proof.schemas");
        Files.writeString(schemas, Files.readString(schemas, ISO_8859_1).replace("times", "euros"), ISO_8859_1);
        assertThat(check("bell.proof")).contains("13 bytes", "proves nothing").doesNotContain("euros");

        Files.delete(schemas);
        assertThat(check("bell.proof")).contains("shown as bytes", "bell.proof.schemas");
    }

    @Test
    void anUnknownTransactionOrContractLeavesNoFile() {
        assertThat(prove("none.proof " + Hash.ZERO.toHex(), Exit.REJECTED)).contains("there is no proof");
        assertThat(prove("none.proof diary ReadPage page=7", Exit.USAGE)).contains("notebook");

        assertThat(directory.resolve("none.proof")).doesNotExist();
    }

    @Test
    void anEpochThatHasNotStartedIsRejectedWithARemedy() {
        assertThat(prove("early.proof --since 99 " + transaction.toHex(), Exit.REJECTED))
                .contains("epoch 99 has not started on this node", "specify the epoch of the verifier's checkpoint");
    }

    @Test
    void anExistingFileIsNotOverwritten() throws IOException {
        Path letter = Files.writeString(directory.resolve("letter.txt"), "dear");

        assertThat(prove("letter.txt " + transaction.toHex(), Exit.USAGE)).contains("exists already");

        assertThat(letter).hasContent("dear");
    }

    @Test
    void anEpochProofAdvancesACheckpoint() {
        prove("epochs.proof epochs --since 0", Exit.OK);

        check("epochs.proof --save-checkpoint advanced");

        assertThat(directory.resolve("advanced")).isNotEmptyFile();
    }
}
