package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.anchor.AnchorEvidence;
import org.tallystick.anchor.AnchorEvidence.Lookup;
import org.tallystick.anchor.AnchoredProof;
import org.tallystick.anchor.HistoryHead;
import org.tallystick.anchor.SignedNote;
import org.tallystick.anchor.SignedNote.VerifierKey;
import org.tallystick.anchor.contract.Anchors;
import org.tallystick.anchor.server.AnchorRoutes;
import org.tallystick.anchor.service.AnchorService;
import org.tallystick.anchor.witness.FakeTimeStampAuthority;
import org.tallystick.cli.internal.command.RunningNode;
import org.tallystick.cli.internal.console.CallerFiles;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.gateway.bootstrap.HttpGateway;
import org.tallystick.model.Bytes;
import org.tallystick.model.Receipt;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Notebook;
import org.tallystick.node.Setting;
import org.tallystick.node.cluster.LocalCluster;
import org.tallystick.support.AtomicFiles;

/** Anchored proofs on a ledger of real nodes, whose members all rewrite its history in the last test. */
@Timeout(400)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class AnchorCommandsIT {
    private static final int VALIDATORS = 3;
    private static final int NEWCOMER = VALIDATORS;
    private static final int NOT_WITNESSED = 5;
    private static final int NOT_EXTENDED = 6;
    private static final FakeTimeStampAuthority AUTHORITY = authority("seed");

    @TempDir
    private static Path directory;

    private static LocalCluster cluster;
    private static AnchorService anchors;
    private static HttpGateway gateway;
    private static Receipt promise;

    private static FakeTimeStampAuthority authority(String seed) {
        return new FakeTimeStampAuthority("Stamps", seed, InstantSource.system(), Duration.ofDays(800));
    }

    @BeforeAll
    static void anchorAPromise() throws IOException {
        Files.writeString(directory.resolve("root.pem"), AUTHORITY.rootPem());
        Files.writeString(directory.resolve("other.pem"), authority("other").rootPem());
        cluster = LocalCluster.in(directory)
                .validators(VALIDATORS)
                .observers(1)
                .governors("Board")
                .contract(new Notebook())
                .contract(new Anchors())
                .create();
        startValidators();
        promise = write(1, "we owe 900");
        inNode(0, "prove plain.proof " + promise.transactionId().toHex(), Exit.OK);
        assertThat(inNode(0, "anchor add plain.proof", Exit.NOT_READY)).contains("no witness has time-stamped");
        assertThat(inNode(
                        0,
                        "prove --anchor none.proof " + promise.transactionId().toHex(),
                        Exit.NOT_READY))
                .contains("anchor add later");
        cluster.decide(
                new MembersContract.AdmitAccount(cluster.validator(0).name(), anchors.account()), anchors.mandate());
        anchorUpTo(promise.height());
        inNode(0, "prove --anchor kept.proof " + promise.transactionId().toHex(), Exit.OK);
    }

    @AfterAll
    static void close() {
        cluster.close();
    }

    private static void startValidators() {
        anchors = AnchorService.builder(
                        cluster.accountKey("anchorer"), cluster.directory(0).resolve("anchors"))
                .witness(AUTHORITY.witness())
                .poll(Duration.ofMillis(50))
                .build();
        gateway = HttpGateway.listen("127.0.0.1", 0).publicScope("client").routes(new AnchorRoutes());
        cluster.start(0, node -> node.service(anchors).service(gateway));
        IntStream.range(1, VALIDATORS).forEach(cluster::start);
        cluster.awaitRunning(IntStream.range(0, VALIDATORS).toArray());
    }

    private static Receipt write(int page, String text) {
        return cluster.node(0)
                .account(cluster.accountKey("author"))
                .callForOutcome(new Notebook.WritePage(page, text))
                .join()
                .receiptOrThrow();
    }

    private static void anchorUpTo(long height) {
        anchors.anchorNow();
        await().atMost(Duration.ofMinutes(2))
                .until(() -> AnchorEvidence.find(cluster.node(0), height) instanceof Lookup.Found);
    }

    private static String run(Optional<RunningNode> where, String commandLine, int expected) {
        StringWriter output = new StringWriter();
        int code = new TallystickCli(CallerFiles.in(directory), Map.of(), output, output, where)
                .execute(commandLine.split(" "));
        assertThat(code).as("%s: %s", commandLine, output).isEqualTo(expected);
        return output.toString();
    }

    private static String inNode(int index, String commandLine, Exit expected) {
        NodeSettings settings = new NodeSettings("", Map.of(Setting.DIRECTORY, directory.toString()));
        return run(Optional.of(new RunningNode(cluster.node(index), settings)), commandLine, expected.ordinal());
    }

    private static String check(String arguments, int expected) {
        return run(Optional.empty(), "check-proof --genesis genesis.json " + arguments, expected);
    }

    private static HttpResponse<byte[]> get(String path) {
        URI address = gateway.uri().resolve("/v1/proofs/" + path);
        return HttpClient.newHttpClient()
                .sendAsync(HttpRequest.newBuilder(address).build(), HttpResponse.BodyHandlers.ofByteArray())
                .join();
    }

    private static Path copy(String from, String to) throws IOException {
        return Files.copy(directory.resolve(from), directory.resolve(to));
    }

    private static AnchorEvidence keptAnchor() throws IOException, MalformedException {
        Bytes file = Bytes.wrap(Files.readAllBytes(directory.resolve("kept.proof")));
        return AnchoredProof.read(file).evidence().orElseThrow();
    }

    @Test
    void theCheckSaysWhenAndWhoWitnessedIt() {
        assertThat(check("kept.proof --authority root.pem", 0))
                .contains("we owe 900", "This existed no later than ", "witnessed by Stamps.")
                .endsWith("Verdict: the call SUCCEEDED." + System.lineSeparator());
        assertThat(check("kept.proof --authority root.pem --json", 0)).contains("\"existedBy\"");
    }

    @Test
    void aWitnessThatIsNotTrustedOrLeftOutConfirmsNothing() {
        assertThat(check("kept.proof", 0)).contains("NOT checked").doesNotContain("no later than");
        assertThat(check("kept.proof --authority other.pem", NOT_WITNESSED)).doesNotContain("no later than");
        assertThat(check("plain.proof --authority root.pem", NOT_WITNESSED)).contains("NO witness");
        assertThat(check("kept.proof --authority genesis.json", Exit.USAGE.ordinal()))
                .contains("--authority");
    }

    @Test
    void theSignerOfTheCheckpointCanBeDemanded() throws IOException, MalformedException {
        VerifierKey own = anchors.verifierKeys(cluster.node(0).chainId()).get(0);
        VerifierKey other = VerifierKey.of(
                keptAnchor().history().origin(), cluster.accountKey("author").publicKey());

        check("kept.proof --authority root.pem --anchor-key " + own, 0);
        assertThat(check("kept.proof --authority root.pem --anchor-key " + other, 1))
                .contains("BAD_ANCHOR");
        check("kept.proof --anchor-key nonsense", Exit.USAGE.ordinal());
    }

    @Test
    void anyNodeAndAnyGatewayGiveAnOldFileTheSameAnchor() throws IOException {
        cluster.awaitHeight(cluster.node(0).head().height(), 1);
        Path byCommand = copy("plain.proof", "by-command.proof");
        Path byGateway = copy("plain.proof", "by-gateway.proof");

        inNode(1, "anchor add by-command.proof", Exit.OK);
        inNode(1, "anchor add by-command.proof", Exit.OK);
        Files.write(byGateway, get("anchors/" + promise.height()).body(), StandardOpenOption.APPEND);

        assertThat(byCommand).hasSameBinaryContentAs(directory.resolve("kept.proof"));
        assertThat(byGateway).hasSameBinaryContentAs(directory.resolve("kept.proof"));
        assertThat(get("anchors/1000000").body()).asString().contains("NOT_ANCHORED_YET");
        assertThat(get("anchors/1?above=-1").statusCode()).isEqualTo(400);
        assertThat(get("history/0").statusCode()).isEqualTo(400);
    }

    @Test
    void theAnchorOfAnotherBlockIsRejected() throws IOException {
        Path file = copy("plain.proof", "misplaced.proof");
        Files.write(file, get("anchors/" + (promise.height() - 1)).body(), StandardOpenOption.APPEND);

        assertThat(check("misplaced.proof --authority root.pem", 1)).contains("is not in the anchored history");
    }

    @Test
    void aNodeFromASnapshotAnchorsWhatCameLater() {
        cluster.start(
                NEWCOMER,
                node -> node.snapshotSyncAbove(1)
                        .checkpoint(cluster.node(0).governance().checkpoint()));
        cluster.awaitHeight(cluster.node(0).head().height(), NEWCOMER);
        Receipt later = write(2, "later");
        anchorUpTo(later.height());
        cluster.awaitHeight(cluster.node(0).head().height(), NEWCOMER);

        inNode(NEWCOMER, "prove --anchor later.proof " + later.transactionId().toHex(), Exit.OK);

        assertThat(check("later.proof --authority root.pem", 0)).contains("witnessed by Stamps");
    }

    @Test
    void aLedgerThatIsShorterThanAnAnchorNeedsAttention() throws IOException, MalformedException {
        HistoryHead kept = keptAnchor().history();
        HistoryHead longer = new HistoryHead(kept.chainId(), 1_000_000, kept.root());
        SignedNote note = SignedNote.sign(longer.text(), longer.origin(), cluster.accountKey("anchorer"));
        Files.write(directory.resolve("longer.note"), note.toBytes().toArray());

        assertThat(inNode(0, "anchor check-history longer.note", Exit.ATTENTION))
                .contains("fewer than");
    }

    /** The members keep their keys and their genesis, throw all stores away, and write a second history with its own anchors. */
    @Test
    @Order(Integer.MAX_VALUE)
    void aHistoryThatAllMembersRewroteIsExposedByAnOlderAnchor() throws IOException, MalformedException {
        HistoryHead older = keptAnchor().history();
        Files.write(directory.resolve("older.note"), keptAnchor().checkpoint().toArray());
        Files.write(
                directory.resolve("honest.proof"),
                get("history/" + older.size()).body());
        assertThat(inNode(0, "anchor check-history kept.proof", Exit.OK)).contains("still begins with");
        check("honest.proof --extends kept.proof", 0);
        assertThat(check("plain.proof --extends kept.proof", NOT_EXTENDED)).contains("does not show");
        assertThat(inNode(0, "anchor check-history plain.proof", Exit.USAGE)).contains("has no anchor");

        cluster.stopAll();
        for (int index = 0; index < VALIDATORS; index++) {
            for (String data : List.of("store", "store.witness", "watermarks", "anchors")) {
                AtomicFiles.deleteTree(cluster.directory(index).resolve(data));
            }
        }
        startValidators();
        Receipt forged = write(1, "we owe 9");
        while (cluster.node(0).head().height() < older.size()) {
            write((int) cluster.node(0).head().height() + 1, "filler");
        }
        cluster.decide(
                new MembersContract.AdmitAccount(cluster.validator(0).name(), anchors.account()), anchors.mandate());
        anchorUpTo(older.size());
        inNode(0, "prove --anchor forged.proof " + forged.transactionId().toHex(), Exit.OK);
        Files.write(
                directory.resolve("present.proof"),
                get("history/" + older.size()).body());

        assertThat(check("forged.proof --authority root.pem", 0))
                .as("alone it looks sound")
                .contains("\"we owe 9\"");
        assertThat(inNode(0, "anchor check-history kept.proof", Exit.ATTENTION)).contains("REWRITTEN");
        assertThat(inNode(0, "anchor check-history older.note", Exit.ATTENTION)).contains("REWRITTEN");
        assertThat(check("present.proof --extends kept.proof --save-checkpoint next", NOT_EXTENDED))
                .contains("REWRITTEN");
        assertThat(directory.resolve("next")).doesNotExist();
        assertThat(inNode(0, "anchor add kept.proof", Exit.REJECTED)).contains("keep the file");
        assertThat(check("kept.proof --authority root.pem", 0)).contains("we owe 900", "witnessed by Stamps");
    }
}
