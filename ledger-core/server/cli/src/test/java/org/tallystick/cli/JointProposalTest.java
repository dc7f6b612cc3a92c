package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.api.GenesisFile;
import org.tallystick.api.Ledger;
import org.tallystick.cli.internal.command.RunningNode;
import org.tallystick.cli.internal.console.CallerFiles;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.JsonText;
import org.tallystick.contract.Call;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.governance.OpenProposal;
import org.tallystick.contract.governance.Proposal;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.model.PublicKey;
import org.tallystick.model.Validator;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;
import org.tallystick.node.internal.MemberCard;

/** Governor a proposes a validator, c proposes a copy, and b and a approve both. Two of the three governors decide. */
@Timeout(300)
@Tag("slow")
class JointProposalTest {
    private static final Map<String, NodeSettings> GOVERNORS = new LinkedHashMap<>();

    @TempDir
    private static Path directory;

    private static Ledger ledger;

    private Proposal proposal;
    private Hash original;
    private Hash copy;
    private String approvalOutput;

    @BeforeAll
    static void createALedger() throws IOException {
        List<Governor> governors = new ArrayList<>();
        for (String name : List.of("a", "b", "c")) {
            NodeSettings settings = new NodeSettings(
                    "", Map.of(Setting.DIRECTORY, directory.resolve(name).toString(), Setting.LISTEN, "127.0.0.1:0"));
            settings.createKeys();
            GOVERNORS.put(name, settings);
            governors.add(
                    new Governor(name, AccountCodec.idOf(settings.account().publicKey()), freshKey()));
        }
        governors.sort(Comparator.comparing(Governor::account));
        NodeSettings first = GOVERNORS.get("a");
        GenesisFile.save(
                first.path(Setting.GENESIS),
                NodeSettings.genesisBuilder("towns", List.of())
                        .validator(first.createKeys().validator("a"))
                        .governance(new Governance(governors, 2, 2))
                        .build());
        ledger = first.builder(List.of()).open();
        MemberCard card = new MemberCard(
                new Validator("d", freshKey(), new NodeId(freshKey())),
                new Governor("d", AccountCodec.idOf(freshKey()), freshKey()));
        Files.writeString(directory.resolve("card.json"), JsonText.print(card.json()));
    }

    @BeforeEach
    void approveTwoEqualProposals() {
        call("a", new GovernanceContract.Withdraw()); // waits until the node finalizes
        type("a", "propose add card.json", Exit.OK);
        proposal = open().get(0).proposal();
        original = open().get(0).id();
        copy = call("c", new GovernanceContract.Propose(proposal.because("a copy")));
        approvalOutput = type("b", "propose add card.json", Exit.OK);
        type("a", "propose add card.json", Exit.OK);
        assertThat(open()).hasSize(2).allMatch(open -> open.runsFrom().isPresent());
    }

    @AfterEach
    void withdrawAll() {
        GOVERNORS.keySet().forEach(name -> call(name, new GovernanceContract.Withdraw()));
    }

    @AfterAll
    static void closeLedger() {
        ledger.close();
    }

    @Test
    void thePrintedCancellationAppliesToEveryProposalThatWasApproved() {
        assertThat(approvalOutput).contains(original.toHex(), copy.toHex());
        String command = approvalOutput.substring(approvalOutput.lastIndexOf("vote --oppose"));

        assertThat(type("b", command.strip(), Exit.OK)).contains(original.toHex(), copy.toHex());

        assertThat(open()).hasSize(2).allMatch(open -> open.objections().size() == 1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"--oppose", "--retract"})
    void theIdOfAWithdrawnProposalStillCancelsItsCopy(String option) {
        type("a", "vote " + option + " " + original, Exit.OK);

        assertThat(type("b", "vote " + option + " " + original, Exit.OK))
                .contains(original + " is no longer open", copy.toHex());

        assertThat(open()).singleElement().satisfies(open -> {
            assertThat(open.approvals()).hasSize(1);
            assertThat(open.runsFrom()).isEmpty();
        });
    }

    @Test
    void aProposalForAnotherHeightIsNoCopy() {
        Hash later = call("c", new GovernanceContract.Propose(proposal.from(1_000_000)));

        assertThat(type("c", "vote --oppose " + original, Exit.OK)).doesNotContain(later.toHex());

        assertThat(open()).extracting(OpenProposal::id).contains(later);
    }

    @Test
    void anUnknownIdNamesTheProposalsThatTheGovernorStillApproves() {
        assertThat(type("b", "vote --oppose " + "0".repeat(64), Exit.REJECTED))
                .contains("no open proposal", original.toHex(), copy.toHex());
    }

    private static PublicKey freshKey() {
        return PrivateKey.generate(new SecureRandom()).publicKey();
    }

    private static List<OpenProposal> open() {
        return ledger.governance().status().join().orElseThrow().open();
    }

    private static <R> R call(String governor, Call<R> call) {
        return GOVERNORS
                .get(governor)
                .client(ledger)
                .callForOutcome(call)
                .join()
                .resultOrThrow();
    }

    private static String type(String governor, String command, Exit expected) {
        StringWriter output = new StringWriter();
        RunningNode node = new RunningNode(ledger, GOVERNORS.get(governor));
        int code = new TallystickCli(CallerFiles.in(directory), Map.of(), output, output, Optional.of(node))
                .execute(command.split(" ", -1));
        assertThat(Exit.values()[code]).as("%s", output).isEqualTo(expected);
        return output.toString();
    }
}
