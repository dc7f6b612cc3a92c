package org.tallystick.node.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.GenesisFile;
import org.tallystick.api.Ledger;
import org.tallystick.codec.AccountCodec;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.internal.codec.JsonText;
import org.tallystick.model.AccountId;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.NodeId;
import org.tallystick.model.PublicKey;
import org.tallystick.model.Validator;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;

/** A newcomer writes its own card, so the card can name any keys. */
@Timeout(300)
class AdmitCommandTest {
    private static final PublicKey FRESH =
            PrivateKey.generate(new SecureRandom()).publicKey();

    @TempDir
    private Path directory;

    @Test
    void aCardCannotClaimTheNodeOrAccountOfAnotherOrganisation() throws IOException {
        NodeSettings settings = new NodeSettings(
                "", Map.of(Setting.DIRECTORY, directory.resolve("delft").toString(), Setting.LISTEN, "127.0.0.1:0"));
        Validator validator = settings.createKeys().validator("delft");
        AccountId account = AccountCodec.idOf(settings.account().publicKey());
        GenesisFile.save(
                settings.path(Setting.GENESIS),
                NodeSettings.founding("towns", List.of())
                        .closedNetwork()
                        .validator(validator)
                        .governance(new Governance(List.of(new Governor("delft", account, FRESH)), 1, 1))
                        .build());
        try (Ledger ledger = settings.builder(List.of()).open()) {
            RunningNode node = new RunningNode(ledger, settings, List.of());
            AccountId stranger = AccountCodec.idOf(FRESH);

            assertThat(admit(node, "ede", validator.node(), stranger, Exit.REJECTED))
                    .contains("node belongs to \"delft\"");
            assertThat(admit(node, "ede", new NodeId(FRESH), account, Exit.REJECTED))
                    .contains("account belongs to \"delft\"");
            admit(node, "ede", new NodeId(FRESH), stranger, Exit.OK);
            admit(node, "delft", new NodeId(FRESH), account, Exit.OK);
        }
    }

    private String admit(RunningNode at, String name, NodeId node, AccountId account, Exit expected)
            throws IOException {
        PublicKey votingKey = PrivateKey.generate(new SecureRandom()).publicKey();
        MemberCard card = new MemberCard(new Validator(name, votingKey, node), new Governor(name, account, FRESH));
        Files.writeString(directory.resolve("card.json"), JsonText.print(card.json()));
        StringWriter output = new StringWriter();
        int code = new Tallystick(CallerFiles.in(directory), Map.of(), output, output, Optional.of(at))
                .execute("propose", "--dry-run", "admit", "card.json");
        assertThat(Exit.values()[code]).as("%s", output).isEqualTo(expected);
        return output.toString();
    }
}
