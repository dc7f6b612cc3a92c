package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.cli.internal.command.RunningNode;
import org.tallystick.cli.internal.console.CallerFiles;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.accounts.AccountsContract;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.model.AccountId;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.PublicKey;
import org.tallystick.model.SignedTransaction;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;
import org.tallystick.node.cluster.LocalCluster;
import org.tallystick.testkit.TokenCalls;

/** The {@code show} commands on a closed network of two validators, without a projection. */
@Timeout(300)
@Tag("slow")
class ShowCommandsTest {
    @TempDir
    private Path directory;

    private LocalCluster cluster;
    private Ledger ledger;
    private AccountClient assen;

    @BeforeEach
    void start() {
        cluster = LocalCluster.in(directory)
                .validators(2)
                .names("assen", "breda")
                .genesis(Genesis.Builder::closedNetwork)
                .create()
                .startAll();
        ledger = cluster.node(0);
        assen = ledger.account(cluster.governorKey(0));
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private String show(String arguments, Exit expected) {
        NodeSettings settings = new NodeSettings("", Map.of(Setting.DIRECTORY, directory.toString()));
        RunningNode node = new RunningNode(ledger, settings);
        StringWriter output = new StringWriter();
        int code = new TallystickCli(CallerFiles.in(directory), Map.of(), output, output, Optional.of(node))
                .execute(("show " + arguments).split(" "));
        assertThat(code).as("%s", output).isEqualTo(expected.ordinal());
        return output.toString();
    }

    @Test
    void anAccountIsShownWithItsOrganisationAndItsChangedKeys() {
        assertThat(show("account assen", Exit.OK)).contains("Organisation: assen", "Keys:         never changed");
        assertThat(show("account " + Hash.ZERO, Exit.OK)).contains("Organisation: (none)", "projection=true");
        PublicKey key = cluster.accountKey("successor").publicKey();
        AccountId breda = ledger.account(cluster.governorKey(1)).id();

        assen.call(new AccountsContract.ChangeKeys(new AccountsContract.Keys(List.of(key), 1, List.of(breda))))
                .join();

        assertThat(show("account assen", Exit.OK))
                .contains("Keys:         " + key, "Threshold:    1", "Delegates:    breda", "accounts.ChangeKeys");
        assertThat(show("account assen --json", Exit.OK))
                .contains(
                        "\"keys\":[\"" + key + "\"],\"threshold\":1,\"delegates\":[\"" + breda + "\"]",
                        "\"organisation\":\"assen\"");
    }

    @Test
    void aPendingTransactionDiffersFromAnUnknownOne() {
        SignedTransaction signed = assen.signTransaction(TokenContract.ID, TokenCalls.issue("EUR", assen.id(), 1))
                .join();
        String transaction = "transaction " + TransactionCodec.id(signed.body());
        assertThat(show(transaction + " --json", Exit.UNKNOWN)).contains("NOT_FOUND", "knows no transaction");
        cluster.stop(1);

        var unused = ledger.submitForOutcome(signed);

        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(show(transaction + " --json", Exit.UNKNOWN))
                        .contains("NOT_FINAL_YET", "is pending"));
    }
}
