package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.anchor.contract.Anchors;
import org.tallystick.anchor.contract.Notary;
import org.tallystick.anchor.notary.NotarizedFile;
import org.tallystick.anchor.notary.NotaryProof;
import org.tallystick.anchor.service.AnchorService;
import org.tallystick.anchor.witness.FakeTimeStampAuthority;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.api.ProofRequest;
import org.tallystick.api.ProofResult;
import org.tallystick.api.Retention;
import org.tallystick.cli.internal.command.ControlSocket;
import org.tallystick.cli.internal.command.RunningNode;
import org.tallystick.cli.internal.console.CallerFiles;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.governance.Change;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.model.Hash;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;
import org.tallystick.node.cluster.LocalCluster;

/** The notary's commands, typed at a node's control socket over the life of a ledger. */
@Timeout(600)
class NotaryCommandsIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final String CHECK = "check-proof --trust trust.json ";

    @TempDir
    private Path directory;

    private final ExecutorService serving = Executors.newSingleThreadExecutor();
    private LocalCluster cluster;
    private NodeSettings settings;
    private ServerSocketChannel socket;

    @AfterEach
    void close() throws IOException {
        serving.shutdown();
        if (socket != null) {
            socket.close();
            settings.close();
        }
        cluster.close();
    }

    private String type(String commandLine, int expectedCode) {
        StringWriter output = new StringWriter();
        int code = new TallystickCli(CallerFiles.in(directory), Map.of(), output, output, Optional.empty())
                .execute(commandLine.split(" "));
        assertThat(code).as("%s: %s", commandLine, output).isEqualTo(expectedCode);
        return output.toString();
    }

    private String type(String commandLine, Exit expected) {
        return type(commandLine, expected.ordinal());
    }

    private void serveCommandsAt(Ledger ledger) throws IOException {
        type("init owner", Exit.OK);
        settings = new NodeSettings(
                "", Map.of(Setting.DIRECTORY, directory.resolve("ledger").toString()));
        socket = ControlSocket.listen(settings);
        var unused = serving.submit(() -> {
            ControlSocket.serve(socket, new RunningNode(ledger, settings), TallystickCli::executeAt);
            return null;
        });
    }

    @Test
    void aProofOutlivesTheValidatorsAndTheBlocksOfItsTime() throws Exception {
        cluster = LocalCluster.in(directory)
                .validators(1)
                .observers(1)
                .names("first", "second")
                .governors("Board")
                .contract(new Anchors())
                .create();
        cluster.start(0);
        FakeTimeStampAuthority authority = new FakeTimeStampAuthority(
                "Stamp Office", "seed", () -> cluster.node(1).now(), Duration.ofDays(900));
        AnchorService anchors = AnchorService.builder(cluster.accountKey("anchors"), directory.resolve("anchors"))
                .witness(authority.witness())
                .poll(Duration.ofMillis(100))
                .build();
        Ledger second = cluster.start(
                1,
                node -> node.retention(Retention.ofBlocks(Retention.MIN_BLOCKS)).service(anchors));
        cluster.awaitRunning();
        serveCommandsAt(second);
        Files.writeString(directory.resolve("roots.pem"), authority.rootPem());
        Files.writeString(directory.resolve("lease.txt"), "rent: 900");
        Files.writeString(directory.resolve("diary.txt"), "dear diary");
        Files.writeString(directory.resolve("lease-2.txt"), "rent: 950");

        assertThat(type("anchor notarize lease.txt", Exit.CONTRACTS)).contains("propose notary");
        assertThat(type("propose notary --dry-run", Exit.OK)).contains("notary");
        cluster.releaseThrough(second, new Notary());
        assertThat(type("propose notary", Exit.OK)).contains("Nothing was proposed");
        second.trust().save(directory.resolve("trust.json"));
        notarizeTwoVersions();
        rejectInvalidCommands();
        assertThat(type(CHECK + "lease.txt.notary --files lease.txt --authority roots.pem", 5))
                .contains("NO witness");

        cluster.decideThrough(
                second,
                new MembersContract.AdmitAccount(cluster.validator(0).name(), anchors.account()),
                anchors.mandate());
        anchors.anchorNow();
        replaceTheValidator(second);
        pruneAllBlocksSoFar(second);

        assertThat(type(CHECK + "lease.txt.notary --files lease.txt", 0)).contains("first");
        proveAgainForALaterCheckpoint();
        await().atMost(TIMEOUT).untilAsserted(() -> type("anchor add lease.txt.notary", 0));
        assertThat(type(CHECK + "lease.txt.notary --files lease.txt --authority roots.pem", 0))
                .contains("no later than", "Stamp Office", "EXISTED by the time of the witness");
        onlyANewProofVerifiesWithTheCurrentTrustFile(second);
    }

    private void onlyANewProofVerifiesWithTheCurrentTrustFile(Ledger node) {
        node.trust().save(directory.resolve("trust.json"));
        String check = CHECK + "lease.txt.notary --files lease.txt";
        assertThat(type(check, 1)).contains("ONE_SIGNER", "--accept-one-signer", "--prove-again");
        assertThat(type(check + " --accept-one-signer", 0)).contains("alone, \"first\"", "not linked");

        type("anchor derive-proof lease.txt.notary new.notary --prove-again", Exit.OK);

        assertThat(type(CHECK + "new.notary --files lease.txt", 0)).contains("alone, \"second\"");
    }

    private void notarizeTwoVersions() {
        assertThat(type("anchor notarize lease.txt diary.txt", Exit.OK)).contains("2 files", "lease.txt.notary");
        assertThat(type(CHECK + "lease.txt.notary --files diary.txt lease.txt", 0))
                .contains("EXISTED", "signed it");
        assertThat(type(CHECK + "lease.txt.notary --files lease.txt lease-2.txt", 1))
                .contains("NOT PROVEN");
        assertThat(type(CHECK + "lease.txt.notary", 4)).contains("diary.txt", "NO FILE WAS COMPARED");

        type("anchor derive-proof lease.txt.notary one.notary --only lease.txt", Exit.OK);
        assertThat(type(CHECK + "one.notary", 4)).doesNotContain("diary");
        type(CHECK + "one.notary --files lease.txt", 0);

        type("anchor notarize lease-2.txt --follows one.notary", Exit.OK);
        assertThat(type(CHECK + "lease-2.txt.notary --files lease-2.txt", 0)).contains("version 2");
        type("anchor notarize diary.txt --unsigned", Exit.OK);
        assertThat(type(CHECK + "diary.txt.notary --files diary.txt", 0)).contains("no signer");
    }

    private void rejectInvalidCommands() throws IOException {
        assertThat(type("anchor notarize lease.txt", Exit.USAGE)).contains("exists already");
        assertThat(type("anchor notarize -o x ledger", Exit.USAGE)).contains("is a directory");
        assertThat(type("anchor notarize -o x missing.txt", Exit.USAGE)).contains("does not exist");
        assertThat(type("anchor notarize -o x lease.txt --follows diary.txt.notary", Exit.USAGE))
                .contains("no signer");
        assertThat(type("anchor notarize -o x lease.txt --follows one.notary --unsigned", Exit.USAGE))
                .contains("its signer");
        assertThat(type("anchor notarize -o x lease.txt --follows lease.txt", Exit.USAGE))
                .contains("not a notary's proof");
        assertThat(type("anchor derive-proof one.notary x --only diary.txt", Exit.USAGE))
                .contains("has no file");

        Files.write(
                directory.resolve("plain.proof"),
                cluster.node(1)
                        .prove(ProofRequest.block(1))
                        .join()
                        .resultOrThrow()
                        .toBytes()
                        .toArray());
        assertThat(type(CHECK + "plain.proof --files lease.txt", 1)).contains("not a notary's proof");

        NotaryProof unsent = NotaryProof.prepare(
                List.of(NotarizedFile.of(directory.resolve("lease.txt"))),
                Optional.of(settings.client(cluster.node(1)).id()));
        Files.write(directory.resolve("unsent.notary"), unsent.toBytes().toArray());
        assertThat(type(CHECK + "unsent.notary --files lease.txt", 1)).contains("unfinished");
        assertThat(type("anchor derive-proof unsent.notary x --prove-again", Exit.REJECTED))
                .contains("has not recorded");
        assertThat(type("anchor notarize -o x lease.txt --follows unsent.notary", Exit.REJECTED))
                .contains("NoEarlierVersion");
        assertThat(directory.resolve("x")).doesNotExist();
    }

    private void replaceTheValidator(Ledger second) {
        cluster.decide(new Change.ReplaceValidator(cluster.validator(0).key(), cluster.validator(1)));
        await().atMost(TIMEOUT).until(() -> {
            second.governance()
                    .readiness(Duration.ofMinutes(10))
                    .ifPresent(ready -> second.account(cluster.governorKey(0))
                            .callForOutcome(new GovernanceContract.Ready(ready))
                            .join());
            return second.config().validators().validators().equals(List.of(cluster.validator(1)));
        });
        cluster.stop(0);
    }

    private void pruneAllBlocksSoFar(Ledger node) {
        AccountClient sender = node.account(cluster.accountKey("filler"));
        ContractCodec notary = new Notary().codec();
        Supplier<Hash> makeBlock =
                () -> sender.callForOutcome(notary.id(), notary.encode(new Notary.Notarize(Hash.ZERO)))
                        .join()
                        .receiptOrThrow()
                        .transactionId();
        ProofRequest ofLastBlock = ProofRequest.transaction(makeBlock.get());
        for (int blocks = 0; node.prove(ofLastBlock).join() instanceof ProofResult.Created; blocks++) {
            assertThat(blocks).isLessThan(4 * (int) Retention.MIN_BLOCKS);
            var unused = makeBlock.get();
        }
    }

    private void proveAgainForALaterCheckpoint() {
        type("checkpoint now.checkpoint", Exit.OK);
        assertThat(type(CHECK + "--checkpoint now.checkpoint lease.txt.notary --files lease.txt", 1))
                .contains("NOT_FROM_HERE", "--prove-again");

        type("anchor derive-proof lease.txt.notary again.notary --prove-again", Exit.OK);

        assertThat(type(CHECK + "--checkpoint now.checkpoint again.notary --files lease.txt", 0))
                .contains("second");
        type(CHECK + "again.notary --files lease.txt", 0);
    }
}
