package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.api.GenesisFile;
import org.tallystick.api.Ledger;
import org.tallystick.cli.internal.command.RunningNode;
import org.tallystick.cli.internal.console.CallerFiles;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.JsonText;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.governance.Proposal;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.crypto.Signer;
import org.tallystick.model.AccountId;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.NodeId;
import org.tallystick.model.PublicKey;
import org.tallystick.model.Validator;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;
import org.tallystick.node.internal.MemberCard;

/** A newcomer writes its own card, so the card can name any keys. */
@Timeout(300)
@Tag("slow")
class AdmitCommandTest {
    private static final PublicKey FRESH = freshKey();
    private static final AccountId NON_MEMBER = AccountCodec.idOf(FRESH);
    private static final NodeId OBSERVER = new NodeId(freshKey());
    private static final NodeId SPARE_NODE = new NodeId(freshKey());
    private static final AccountId CLERK = AccountCodec.idOf(freshKey());

    @TempDir
    private static Path directory;

    private static RunningNode node;
    private static NodeId nodeOfDelft;
    private static AccountId governorOfDelft;

    private static PublicKey freshKey() {
        return PrivateKey.generate(new SecureRandom()).publicKey();
    }

    /** Delft has both seats. Gouda is a member with a node and an account, and has no seat. */
    @BeforeAll
    static void createAClosedNetwork() {
        NodeSettings settings = new NodeSettings(
                "", Map.of(Setting.DIRECTORY, directory.resolve("delft").toString(), Setting.LISTEN, "127.0.0.1:0"));
        Validator validator = settings.createKeys().validator("delft");
        Signer governor = settings.account();
        nodeOfDelft = validator.node();
        governorOfDelft = AccountCodec.idOf(governor.publicKey());
        GenesisFile.save(
                settings.path(Setting.GENESIS),
                NodeSettings.genesisBuilder("towns", List.of())
                        .closedNetwork()
                        .validator(validator)
                        .node(OBSERVER)
                        .governance(new Governance(List.of(new Governor("delft", governorOfDelft, FRESH)), 1, 1))
                        .build());
        Ledger ledger = settings.builder(List.of()).open();
        node = new RunningNode(ledger, settings);
        Proposal admission = ledger.governance()
                .proposal(
                        new MembersContract.AdmitOrganisation("gouda"),
                        new MembersContract.AdmitNode("gouda", SPARE_NODE),
                        new MembersContract.AdmitAccount("gouda", CLERK));
        ledger.account(governor)
                .callForOutcome(new GovernanceContract.Propose(admission))
                .join()
                .resultOrThrow();
    }

    @AfterAll
    static void closeLedger() {
        node.ledger().close();
    }

    @Test
    void aCardCannotClaimTheNodeOrAccountOfAnotherOrganisation() throws IOException {
        assertThat(propose("admit", card("ede", nodeOfDelft, NON_MEMBER), Exit.REJECTED))
                .contains("node belongs to \"delft\"");
        assertThat(propose("admit", card("ede", new NodeId(FRESH), governorOfDelft), Exit.REJECTED))
                .contains("account belongs to \"delft\"");
        propose("admit", card("ede", new NodeId(FRESH), NON_MEMBER), Exit.OK);
        propose("admit", card("delft", new NodeId(FRESH), governorOfDelft), Exit.OK);
    }

    @ParameterizedTest
    @CsvSource({"add", "replace delft"})
    void aNewValidatorIsAdmittedOnlyWithANameAndAnAccountOfItsOwn(String change) throws IOException {
        NodeId fresh = new NodeId(FRESH);
        assertThat(propose(change, card("ede", fresh, NON_MEMBER), Exit.OK)).contains("Admit the organisation");
        assertThat(propose(change, card("ede", fresh, CLERK), Exit.REJECTED)).contains("account belongs to \"gouda\"");
        assertThat(propose(change, card("gouda", fresh, NON_MEMBER), Exit.REJECTED))
                .contains("name of the member \"gouda\"", "admit CARD +");
        propose("admit card.json + " + change, card("gouda", fresh, NON_MEMBER), Exit.OK);
    }

    @ParameterizedTest
    @CsvSource({"add, node", "replace delft, node", "add-governor, account", "replace-governor delft, account"})
    void aMemberTakesASeatOnlyUnderItsOwnName(String change, String claimed) throws IOException {
        assertThat(propose(change, card("ede", SPARE_NODE, CLERK), Exit.REJECTED))
                .contains(claimed + " belongs to \"gouda\"");
        propose(change, card("gouda", SPARE_NODE, CLERK), Exit.OK);
    }

    @Test
    void aKeyOfNoNamedOrganisationTakesASeatUnderANewName() throws IOException {
        propose("add", card("ede", OBSERVER, NON_MEMBER), Exit.OK);
        propose("add-governor", card("ede", OBSERVER, NON_MEMBER), Exit.OK);
    }

    private static MemberCard card(String name, NodeId claimedNode, AccountId account) {
        return new MemberCard(new Validator(name, freshKey(), claimedNode), new Governor(name, account, freshKey()));
    }

    /** Returns what a dry run prints. */
    private static String propose(String change, MemberCard card, Exit expected) throws IOException {
        Files.writeString(directory.resolve("card.json"), JsonText.print(card.json()));
        StringWriter output = new StringWriter();
        int code = new TallystickCli(CallerFiles.in(directory), Map.of(), output, output, Optional.of(node))
                .execute(("propose --dry-run " + change + " card.json").split(" ", -1));
        assertThat(Exit.values()[code]).as("%s", output).isEqualTo(expected);
        return output.toString();
    }
}
