package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.anchor.AnchorEvidence;
import org.tallystick.anchor.contract.Anchors;
import org.tallystick.anchor.service.AnchorService;
import org.tallystick.anchor.witness.FakeTimeStampAuthority;
import org.tallystick.api.Ledger;
import org.tallystick.api.TrustFile;
import org.tallystick.cli.internal.command.RunningNode;
import org.tallystick.cli.internal.console.CallerFiles;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.Call;
import org.tallystick.contract.governance.Change;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.model.Receipt;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Notebook;
import org.tallystick.node.Setting;
import org.tallystick.node.cluster.LocalCluster;
import org.tallystick.support.AtomicFiles;

/** A ledger grows from one validator to four, and its founder continues an early copy of its directory. */
@Timeout(400)
class TrustOptionsIT {
    private static final int VALIDATORS = 4;
    private static final int REJECTED = 1;
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @TempDir
    private static Path directory;

    private static LocalCluster cluster;

    /** The height of the checkpoint in {@code early.json} and {@code early.checkpoint}. */
    private static long audited;

    private static long anchoredBlocks;

    @BeforeAll
    static void growAndForge() throws IOException, MalformedException {
        try (LocalCluster created = LocalCluster.in(directory)
                .validators(1)
                .observers(VALIDATORS - 1)
                .names("founder", "second", "third", "fourth")
                .governors("Board")
                .contract(new Notebook())
                .contract(new Anchors())
                .create()) {
            cluster = created;
            cluster.start(0);
            write(0, "opened");
            cluster.stop(0);
            AtomicFiles.copyTree(cluster.directory(0), directory.resolve("copy"));
            grow();
            cluster.stopAll();
            AtomicFiles.deleteTree(cluster.directory(0));
            Files.move(directory.resolve("copy"), cluster.directory(0));
            forge();
        }
    }

    private static void grow() throws IOException, MalformedException {
        FakeTimeStampAuthority authority =
                new FakeTimeStampAuthority("Stamps", "seed", InstantSource.system(), Duration.ofDays(800));
        Files.writeString(directory.resolve("root.pem"), authority.rootPem());
        AnchorService anchors = AnchorService.builder(cluster.accountKey("anchorer"), directory.resolve("anchors"))
                .witness(authority.witness())
                .poll(Duration.ofMillis(50))
                .build();
        Ledger node = cluster.start(0, builder -> builder.service(anchors));
        Receipt order = write(1, "3 lamps");
        prove("saved.proof " + order.transactionId().toHex());
        write(2, "a chair");
        node.trust().save(directory.resolve("early.json"));
        inNode("checkpoint early.checkpoint");
        audited = node.head().height();
        cluster.decide(new MembersContract.AdmitAccount(cluster.name(0), anchors.account()), anchors.mandate());
        anchors.anchorNow();
        await().atMost(TIMEOUT)
                .until(() -> AnchorEvidence.find(node, order.height()) instanceof AnchorEvidence.Lookup.Found);
        anchoredBlocks = AnchorEvidence.find(node, order.height())
                .orElseThrow()
                .history()
                .size();

        addValidators(node);
        write(3, "a table");
        prove("new.proof " + order.transactionId().toHex());
        prove("--anchor anchored.proof " + order.transactionId().toHex());
        prove("history.proof history " + audited);
        prove("anchored-history.proof history " + anchoredBlocks);
        prove("linked.proof --link " + audited + " notebook ReadPage page=1");
        write(4, "a bed");
        node.trust().save(directory.resolve("trust.json"));
    }

    private static void addValidators(Ledger node) {
        IntStream.range(1, VALIDATORS).forEach(cluster::start);
        cluster.decide(IntStream.range(1, VALIDATORS)
                .mapToObj(index -> new Change.AddValidator(cluster.validator(index)))
                .toArray(Call<?>[]::new));
        await().atMost(TIMEOUT).until(() -> {
            for (Ledger candidate : cluster.nodes()) {
                candidate
                        .governance()
                        .readiness(Duration.ofMinutes(10))
                        .ifPresent(ready -> node.account(cluster.governorKey(0))
                                .callForOutcome(new GovernanceContract.Ready(ready))
                                .join());
            }
            return node.config().validators().size() == VALIDATORS;
        });
    }

    private static void forge() {
        Ledger node = cluster.start(0);
        prove("forged.proof " + write(1, "300 lamps").transactionId().toHex());
        for (int page = 2; node.head().height() < audited + 3; page++) {
            write(page, "filler");
        }
        prove("forged-history.proof history " + audited);
        prove("unlinked-history.proof --link 1 history " + audited);
        prove("forged-later.proof notebook ReadPage page=1");
    }

    private static Receipt write(int page, String text) {
        return cluster.node(0)
                .account(cluster.accountKey("author"))
                .callForOutcome(new Notebook.WritePage(page, text))
                .join()
                .receiptOrThrow();
    }

    private static String run(Optional<RunningNode> where, String commandLine, int expected) {
        StringWriter output = new StringWriter();
        int code = new TallystickCli(CallerFiles.in(directory), Map.of(), output, output, where)
                .execute(commandLine.split(" "));
        assertThat(code).as("%s: %s", commandLine, output).isEqualTo(expected);
        return output.toString();
    }

    private static void inNode(String commandLine) {
        NodeSettings settings = new NodeSettings("", Map.of(Setting.DIRECTORY, directory.toString()));
        run(Optional.of(new RunningNode(cluster.node(0), settings)), commandLine, 0);
    }

    private static void prove(String arguments) {
        inNode("prove " + arguments);
    }

    private static String check(String arguments, int expected) {
        return run(Optional.empty(), "check-proof " + arguments, expected);
    }

    @Test
    void aGenesisWithOneValidatorProvesNothingAndNamesTheRemedies() {
        for (String proof : new String[] {"forged.proof", "saved.proof", "new.proof"}) {
            assertThat(check(proof + " --genesis genesis.json", REJECTED))
                    .contains("ONE_SIGNER", "\"founder\"", "--trust", "trust.json", "--accept-one-signer")
                    .doesNotContain("lamps");
        }
        assertThat(check("new.proof", Exit.USAGE.ordinal())).contains("--trust");
    }

    @Test
    void theCurrentTrustFileRejectsWhatTheFounderSignsAlone() {
        assertThat(check("forged.proof --trust trust.json", REJECTED))
                .contains("ONE_SIGNER", "a new proof", "--accept-one-signer");
    }

    @Test
    void aNewProofOfACallBeforeTheGrowthVerifiesWithTheCurrentTrustFile() {
        assertThat(check("new.proof --trust trust.json", 0))
                .contains("3 lamps", " of 4 validators", "not linked")
                .doesNotContain("alone");
        assertThat(check("anchored.proof --trust trust.json --authority root.pem", 0))
                .contains("3 lamps", "witnessed by Stamps");
    }

    @Test
    void anAcceptedSoleSignerIsNamedInTextAndInJson() {
        String saved = "saved.proof --trust trust.json --accept-one-signer";
        assertThat(check(saved, 0))
                .contains("Attested by 1 of 1", "alone, \"founder\", attests this proof", "not linked")
                .doesNotContain("rests on the checkpoint");
        assertThat(check(saved + " --json", 0)).contains("\"soleSigners\":[\"founder\"]", "\"linked\":false");
        assertThat(check("new.proof --trust genesis.json --accept-one-signer", 0))
                .contains(" of 4 validators", "alone, \"founder\", attests a change");
    }

    @Test
    void aCheckpointFileAdmitsNoEarlierEpoch() throws IOException {
        TrustFile current = TrustFile.load(directory.resolve("trust.json"));
        Files.write(
                directory.resolve("current.checkpoint"),
                current.checkpoint().toBytes().toArray());

        assertThat(check(
                        "saved.proof --trust trust.json --checkpoint current.checkpoint --accept-one-signer", REJECTED))
                .contains("NOT_FROM_HERE");
    }

    @Test
    void aTrustingPeriodIsNotBypassedThroughTheGenesis() {
        TrustFile current = TrustFile.load(directory.resolve("trust.json"));
        new TrustFile(current.genesis(), current.checkpoint().trustedFor(Instant.EPOCH, Duration.ofDays(1)))
                .save(directory.resolve("expired.json"));

        assertThat(check("saved.proof --trust expired.json --trusting-days 1 --accept-one-signer", REJECTED))
                .contains("EXPIRED");
    }

    @Test
    void aRewrittenHistoryIsRejectedWithOrWithoutALink() {
        for (String trust :
                new String[] {" --trust early.json", " --genesis genesis.json --checkpoint early.checkpoint"}) {
            assertThat(check("forged-history.proof" + trust, REJECTED)).contains("CONTRADICTION", "two blocks");
            assertThat(check("unlinked-history.proof" + trust, REJECTED))
                    .contains("NOT_LINKED", "prove --link " + audited);
            assertThat(check("history.proof" + trust, 0))
                    .contains("up to block " + audited + " are unchanged since your checkpoint");
        }
    }

    @Test
    void withoutALinkNothingIsCalledUnchanged() {
        assertThat(check("forged-history.proof --trust genesis.json --accept-one-signer", 0))
                .contains("does not show whether blocks were replaced")
                .doesNotContain("unchanged");
        assertThat(check("anchored-history.proof --trust trust.json --extends anchored.proof", 0))
                .contains("still begins with", "not linked")
                .doesNotContain("unchanged");
    }

    @Test
    void aTrustFileIsRenewedOnlyAlongItsBranch() throws IOException {
        Path own = Files.copy(directory.resolve("early.json"), directory.resolve("own.json"));
        String renew = " --trust own.json --save-trust own.json";

        assertThat(check("forged-later.proof" + renew, REJECTED)).contains("NOT_LINKED", "prove --link " + audited);
        assertThat(own).hasSameTextualContentAs(directory.resolve("early.json"));
        assertThat(check("linked.proof --json" + renew, 0)).contains("\"linked\":true");

        assertThat(TrustFile.load(own).checkpoint().config().validators().size())
                .isEqualTo(VALIDATORS);
        check("forged.proof --trust own.json", REJECTED);
    }

    @Test
    void aCheckpointThatIsSavedWithoutALinkComesWithAWarning() {
        String save = "forged-later.proof --trust early.json --save-checkpoint next.checkpoint";

        assertThat(check(save, 0)).contains("may be on another branch", "--require-continuity");
        check(save + " --require-continuity", REJECTED);
    }
}
