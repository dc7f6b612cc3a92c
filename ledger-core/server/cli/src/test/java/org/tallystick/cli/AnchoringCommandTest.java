package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.anchor.HistoryHead;
import org.tallystick.anchor.SignedNote;
import org.tallystick.anchor.server.AnchorExtension;
import org.tallystick.anchor.service.AnchorService;
import org.tallystick.anchor.witness.FakeTimeStampAuthority;
import org.tallystick.anchor.witness.WitnessTrust;
import org.tallystick.api.GenesisFile;
import org.tallystick.api.Ledger;
import org.tallystick.cli.internal.command.RunningNode;
import org.tallystick.cli.internal.console.CallerFiles;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.codec.AccountCodec;
import org.tallystick.model.Bytes;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.PublicKey;
import org.tallystick.model.Validator;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;

/** The steps of the guide, on a hybrid network that was created without anchors. */
@Timeout(300)
@Tag("slow")
class AnchoringCommandTest {
    @TempDir
    private Path directory;

    private RunningNode node;

    @Test
    void oneProposalLetsANodeAnchorAndItsFilesAreThoseOfTheStandards() throws Exception {
        try (FakeTimeStampAuthority authority =
                        new FakeTimeStampAuthority("Stamps", "seed", Clock.systemUTC(), Duration.ofDays(730));
                NodeSettings settings = createHybridNetwork(authority);
                Ledger ledger = settings.addServices(settings.builder(List.of()), Optional.empty())
                        .open()) {
            node = new RunningNode(ledger, settings);
            ledger.ready().join();
            AnchorService service = ledger.service(AnchorService.class).orElseThrow();
            until(() -> assertThat(ledger.health().describe()).contains("creates no anchors", "propose anchoring"));
            assertThat(type("anchor status", Exit.ATTENTION))
                    .contains("There is no anchor yet.")
                    .doesNotContain("the witness");
            assertThat(type("anchor status --export out", Exit.NOT_READY)).contains("no receipt yet");

            type("propose anchoring", Exit.OK);
            until(() -> assertThat(type("anchor status", Exit.OK)).contains("witnessed by 127.0.0.1_"));
            type("anchor status --export out", Exit.OK);

            SignedNote note = SignedNote.parse(exported(".checkpoint"));
            HistoryHead head = HistoryHead.parse(note.text());
            assertThat(note.verify(service.verifierKeys(ledger.chainId()))).hasSize(2);
            assertThat(ledger.chain()
                            .block(head.size())
                            .join()
                            .orElseThrow()
                            .block()
                            .header()
                            .historyRoot())
                    .isEqualTo(head.root());
            assertThat(authority.trust().check(WitnessTrust.RFC_3161, exported(".tst"), note.digest()))
                    .isInstanceOf(WitnessTrust.Confirmed.class);

            type("anchor status --now", Exit.OK);
            until(() -> assertThat(type("anchor status", Exit.OK))
                    .contains("witnessed by")
                    .doesNotContain("the first " + head.size() + " blocks"));
        }
    }

    private NodeSettings createHybridNetwork(FakeTimeStampAuthority authority) throws Exception {
        NodeSettings settings = new NodeSettings(
                "",
                Map.of(
                        Setting.DIRECTORY,
                        directory.resolve("delft").toString(),
                        Setting.LISTEN,
                        "127.0.0.1:0",
                        AnchorExtension.AUTHORITIES,
                        authority.serve().toString(),
                        AnchorExtension.ML_DSA_KEY,
                        "ml-dsa.p12"));
        Validator validator = settings.createKeys().validator("delft");
        PublicKey key = settings.account().publicKey();
        Files.writeString(settings.path(AnchorExtension.ROOTS), authority.rootPem());
        GenesisFile.save(
                settings.path(Setting.GENESIS),
                NodeSettings.genesisBuilder("towns", List.of())
                        .hybridNetwork()
                        .validator(validator)
                        .governance(new Governance(List.of(new Governor("delft", AccountCodec.idOf(key), key)), 1, 1))
                        .build());
        return settings;
    }

    private String type(String commandLine, Exit expected) {
        StringWriter output = new StringWriter();
        int code = new TallystickCli(CallerFiles.in(directory), Map.of(), output, output, Optional.of(node))
                .execute(commandLine.split(" "));
        assertThat(code).as("%s", output).isEqualTo(expected.ordinal());
        return output.toString();
    }

    private Bytes exported(String extension) throws Exception {
        try (var files = Files.list(directory.resolve("out"))) {
            Path file = files.filter(name -> name.toString().endsWith(extension))
                    .findFirst()
                    .orElseThrow();
            return Bytes.wrap(Files.readAllBytes(file));
        }
    }

    private static void until(Runnable assertion) {
        await().atMost(Duration.ofMinutes(2)).untilAsserted(assertion::run);
    }
}
