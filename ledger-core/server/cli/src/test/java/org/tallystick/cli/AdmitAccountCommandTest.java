package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.GenesisFile;
import org.tallystick.api.Ledger;
import org.tallystick.cli.internal.command.RunningNode;
import org.tallystick.cli.internal.console.CallerFiles;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.fixtures.Town;
import org.tallystick.model.AccountId;
import org.tallystick.model.Genesis;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.PublicKey;
import org.tallystick.model.Validator;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;

@Timeout(120)
@Tag("slow")
class AdmitAccountCommandTest {
    private static final AccountId CLIENT = Town.id(Town.FAMILY);

    @TempDir
    private Path directory;

    private RunningNode node;

    private void open(UnaryOperator<Genesis.Builder> kind) {
        NodeSettings settings = new NodeSettings(
                "", Map.of(Setting.DIRECTORY, directory.resolve("delft").toString(), Setting.LISTEN, "127.0.0.1:0"));
        Validator validator = settings.createKeys().validator("delft");
        PublicKey key = settings.account().publicKey();
        Genesis.Builder genesis = NodeSettings.genesisBuilder("towns", List.of())
                .validator(validator)
                .governance(Governance.byMajority(List.of(new Governor("delft", AccountCodec.idOf(key), key))));
        GenesisFile.save(settings.path(Setting.GENESIS), kind.apply(genesis).build());
        Ledger ledger = settings.builder(List.of()).open();
        ledger.ready().join();
        node = new RunningNode(ledger, settings);
    }

    @AfterEach
    void close() {
        node.ledger().close();
    }

    private String type(String command, Exit expected) {
        StringWriter output = new StringWriter();
        int code = new TallystickCli(CallerFiles.in(directory), Map.of(), output, output, Optional.of(node))
                .execute(command.replace("\"", "").strip().split("\\s+", -1));
        assertThat(Exit.values()[code]).as("%s", output).isEqualTo(expected);
        return output.toString();
    }

    private Optional<String> organisationOfClient() {
        return node.ledger().query(new MembersContract.OrganisationOf(CLIENT)).join();
    }

    private List<String> scopesOfLocalReaders() {
        return node.ledger().query(new AccessContract.HoldersOf("local-reader", Optional.empty())).join().stream()
                .filter(held -> !held.lapsed())
                .map(held -> held.holder().scope())
                .toList();
    }

    @Test
    void readingIsASeparateRightAndRepeatingIsSafe() {
        open(genesis -> genesis.closedNetwork().protocol(3));

        assertThat(type("admit " + CLIENT, Exit.OK)).contains("\"delft\"");
        assertThat(organisationOfClient()).contains("delft");
        assertThat(scopesOfLocalReaders()).containsExactly("delft/client");

        type("admit " + CLIENT + " --read", Exit.OK);
        type("admit " + CLIENT + " --read", Exit.OK);
        assertThat(scopesOfLocalReaders()).containsExactlyInAnyOrder("delft", "delft/client");

        type("admit " + CLIENT + " --revoke", Exit.OK);
        assertThat(organisationOfClient()).isEmpty();
        type("admit " + CLIENT, Exit.OK);
        assertThat(scopesOfLocalReaders()).containsExactly("delft/client");
        type("admit nobody", Exit.USAGE);
    }

    @Test
    void anAccountOfAnotherOrganisationStaysThere() {
        open(genesis -> genesis.closedNetwork().protocol(3));
        type("propose call members AdmitOrganisation name=gouda", Exit.OK);
        node.settings()
                .client(node.ledger())
                .call(new GovernanceContract.Propose(
                        node.ledger().governance().proposal(new MembersContract.AdmitAccount("gouda", CLIENT))))
                .join();

        assertThat(type("admit " + CLIENT + " --read", Exit.OK)).contains("\"gouda\"");
        assertThat(organisationOfClient()).contains("gouda");
        assertThat(scopesOfLocalReaders()).containsExactly("delft");

        type("admit " + CLIENT + " --revoke", Exit.OK);
        assertThat(organisationOfClient()).contains("gouda");
        assertThat(scopesOfLocalReaders()).isEmpty();
    }

    @Test
    void onAStoredLedgerThePrintedProposalAppointsTheGatekeeper() {
        open(genesis -> genesis.closedNetwork().protocol(2));

        String refusal = type("admit " + CLIENT, Exit.REJECTED);
        type(refusal.substring(refusal.indexOf("propose call")), Exit.OK);

        assertThat(type("admit " + CLIENT + " --read", Exit.REJECTED)).contains("gateway.readers");
        assertThat(organisationOfClient()).isEmpty();
        type("admit " + CLIENT, Exit.OK);
        assertThat(organisationOfClient()).contains("delft");
    }

    @Test
    void statusShowsTheLedgersProtocolAndTheProposalThatRaisesIt() {
        open(genesis -> genesis.closedNetwork().protocol(2));

        String line = type("status", Exit.OK)
                .lines()
                .filter(text -> text.startsWith("Protocol:"))
                .findFirst()
                .orElseThrow();
        assertThat(line).contains("2 on this ledger");
        type(line.substring(line.indexOf("propose")), Exit.OK);

        await().until(() -> node.ledger().parameters().protocol() == 3);
    }

    @Test
    void aLedgerWithoutMembersNamesTheSetting() {
        open(UnaryOperator.identity());

        assertThat(type("admit " + CLIENT, Exit.REJECTED)).contains("no members", "gateway.readers");
    }
}
