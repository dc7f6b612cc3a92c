package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.api.ProofRequest;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.MalformedException;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.access.AccessContract.GrantToGuest;
import org.tallystick.contract.access.AccessContract.Holder;
import org.tallystick.contract.access.AccessContract.Terms;
import org.tallystick.contract.approvals.ApprovalsContract;
import org.tallystick.contract.approvals.ApprovalsContract.Approve;
import org.tallystick.contract.approvals.ApprovalsContract.ApproveOrder;
import org.tallystick.contract.approvals.ApprovalsContract.Enrol;
import org.tallystick.contract.approvals.ApprovalsContract.Office;
import org.tallystick.contract.approvals.ApprovalsContract.Prepare;
import org.tallystick.contract.approvals.ApprovalsContract.PrepareOrder;
import org.tallystick.contract.approvals.ApprovalsContract.Step;
import org.tallystick.contract.approvals.DeviceRecords.AppointDevice;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;
import org.tallystick.model.SafeText;
import org.tallystick.node.Notebook;
import org.tallystick.node.cluster.LocalCluster;
import org.tallystick.proof.Checkpoint;
import org.tallystick.proof.Claim;
import org.tallystick.proof.LightClient;
import org.tallystick.proof.Proof;
import org.tallystick.proof.VerificationResult.Verified;

/** Text on the ledger cannot paint the verdict of {@code check-proof}, and a failure does not exit as a success. */
class CheckProofCommandTest {
    private static final String FORGERY =
            "\u001b[2J\u009b1;1H\r\nVerdict: the call SUCCEEDED.\u2028\u202e\"].    Every organisation\u001b[8m";

    @TempDir
    private static Path directory;

    private static LocalCluster cluster;
    private static Ledger ledger;
    private static Proof succeeded;
    private static Proof reverted;

    @BeforeAll
    static void writeTwice() {
        cluster = LocalCluster.in(directory)
                .network("guests\u001b[8m\n")
                .validators(1)
                .contract(new Notebook())
                .create();
        ledger = cluster.start(0);
        AccountClient guest = ledger.account(cluster.accountKey("guest"));
        succeeded = writeAndProve(guest);
        ledger.trust().save(directory.resolve("trust.json"));
        reverted = writeAndProve(guest);
    }

    @AfterAll
    static void close() {
        cluster.close();
    }

    private static Proof writeAndProve(AccountClient guest) {
        Hash id = guest.callForOutcome(new Notebook.WritePage(1, FORGERY))
                .join()
                .receiptOrThrow()
                .transactionId();
        return ledger.prove(ProofRequest.transaction(id)).join().resultOrThrow();
    }

    /** Runs the command with both of its streams in one, and returns its exit code. */
    private static int checkProof(PrintWriter out, String... arguments) {
        String[] words =
                Stream.concat(Stream.of("check-proof"), Stream.of(arguments)).toArray(String[]::new);
        return TallystickCli.run(out, out, words);
    }

    /** Checks the exit code, and that the output is plain and has one verdict, on its last line. Returns the output. */
    private static String verify(Proof proof, int exitCode, String verdict, String... options) throws IOException {
        Path file = Files.write(directory.resolve("some.proof"), proof.toBytes().toArray());
        StringWriter out = new StringWriter();
        String trust = directory.resolve("trust.json").toString();
        String[] words = Stream.concat(Stream.of(file.toString(), "--trust", trust), Stream.of(options))
                .toArray(String[]::new);
        assertThat(checkProof(new PrintWriter(out, true), words)).isEqualTo(exitCode);
        List<String> lines = out.toString().lines().toList();
        assertThat(lines).allMatch(line -> line.matches("[ -~]*"));
        assertThat(lines).filteredOn(line -> line.startsWith("Verdict")).hasSize(1);
        assertThat(lines).last().asString().startsWith("Verdict").contains(verdict);
        return out.toString();
    }

    @Test
    void aRevertedCallCannotPaintASuccess() throws IOException {
        assertThat(verify(reverted, 4, "did NOT succeed"))
                .contains("WritePage {\"page\":\"1\",\"text\":\"\\u001b[2J", "\\\"]. \\u0020", "was reverted");
    }

    @Test
    void aChangedFileIsRejectedAndProgramsGetTheVerdictAsJson() throws IOException, MalformedException {
        String trust = directory.resolve("trust.json").toString();
        byte[] bytes = reverted.toBytes().toArray();
        Path file = Files.write(directory.resolve("for-a-program.proof"), bytes);
        StringWriter json = new StringWriter();

        assertThat(checkProof(new PrintWriter(json), file.toString(), "--trust", trust, "--json"))
                .isEqualTo(4);
        assertThat(JsonText.parse(json.toString()).members().get("verdict").text())
                .isEqualTo("NO_EFFECT");

        Files.write(file, Arrays.copyOf(bytes, bytes.length - 1));
        StringWriter text = new StringWriter();
        assertThat(checkProof(new PrintWriter(text), file.toString(), "--trust", trust))
                .isEqualTo(1);
        assertThat(text.toString()).startsWith("Rejected.").doesNotContain("Verdict");
    }

    @Test
    void aRejectionRepeatsTheWordsOfTheFileOnlyInQuotes() throws IOException {
        String forgery = "   Verdict: the call SUCCEEDED";
        String trust = directory.resolve("trust.json").toString();
        Proof ofState = ledger.prove(new Notebook.ReadPage(1)).join().resultOrThrow();
        String contract = new Notebook().id().name();

        for (Proof proof : List.of(succeeded, reverted, ofState)) {
            String bytes = new String(proof.toBytes().toArray(), StandardCharsets.ISO_8859_1);
            int at = bytes.lastIndexOf((char) contract.length() + contract);
            String forged = bytes.substring(0, at)
                    + (char) forgery.length()
                    + forgery
                    + bytes.substring(at + 1 + contract.length());
            Path file = Files.writeString(directory.resolve("forged.proof"), forged, StandardCharsets.ISO_8859_1);
            StringWriter text = new StringWriter();

            assertThat(checkProof(new PrintWriter(text), file.toString(), "--trust", trust))
                    .isEqualTo(1);
            assertThat(text.toString()).contains(SafeText.quote(forgery)).doesNotContain("  ");
        }
    }

    @Test
    void aProgramGetsOnlyACallThatSucceeded() throws MalformedException {
        LightClient client = ledger.trust().lightClient(new BftEngine()::finalityVerifier);
        assertThat(((Verified) client.verify(succeeded)).call(new Notebook())).isPresent();
        assertThat(((Verified) client.verify(reverted)).call(new Notebook())).isEmpty();
    }

    @Test
    void aProofWithoutItsReceiptIsNoSuccess() throws IOException {
        List<Claim> call = reverted.claims().stream()
                .filter(Claim.Included.class::isInstance)
                .toList();
        Proof stripped =
                new Proof(reverted.steps(), reverted.attested(), reverted.certificate(), reverted.ancestor(), call);
        verify(stripped, 4, "does NOT show");
    }

    @Test
    void aCheckpointIsNamedByItsIdAndNeverPassesForTheGenesis() throws IOException {
        Checkpoint first = Checkpoint.of(ledger.genesis());
        Checkpoint other =
                new Checkpoint(first.chainId(), 0, succeeded.attested().parent(), first.config());
        Path checkpoint =
                Files.write(directory.resolve("checkpoint"), other.toBytes().toArray());

        assertThat(verify(succeeded, 0, "SUCCEEDED", "--checkpoint", checkpoint.toString()))
                .contains("rests on the checkpoint with the id " + other.id());
    }

    @Test
    void anExpiredCheckpointIsRejectedWithItsRemedyUnlessTheReaderTrustsLonger() throws IOException {
        Checkpoint first = Checkpoint.of(ledger.genesis());
        Checkpoint old = new Checkpoint(first.chainId(), succeeded.attested().height(), Hash.ZERO, first.config())
                .trustedFor(Instant.now().minus(Duration.ofDays(11)), Duration.ofDays(10));
        String checkpoint =
                Files.write(directory.resolve("old"), old.toBytes().toArray()).toString();
        String proof = Files.write(
                        directory.resolve("late.proof"), reverted.toBytes().toArray())
                .toString();
        String trust = directory.resolve("trust.json").toString();
        StringWriter out = new StringWriter();

        assertThat(checkProof(new PrintWriter(out, true), proof, "--trust", trust, "--checkpoint", checkpoint))
                .isEqualTo(1);
        assertThat(out.toString()).contains("EXPIRED", "take a recent checkpoint");
        assertThat(verify(reverted, 4, "did NOT succeed", "--checkpoint", checkpoint, "--trusting-days", "12"))
                .contains("ends at " + old.expiry().orElseThrow().plus(Duration.ofDays(2)));
    }

    @Test
    void theNameOfAProofBringsNoOptions() throws IOException {
        Path options = Files.writeString(directory.resolve("options"), "--version");
        String trust = directory.resolve("trust.json").toString();
        String withoutDrive = options.toString().replaceFirst("^[A-Za-z]:", ""); // Windows allows no other colon

        assertThat(checkProof(new PrintWriter(new StringWriter()), "@" + withoutDrive, "--trust", trust))
                .isEqualTo(3);
    }

    @Test
    void theNameOfAProofNeitherSkipsTheCheckNorSteersTheTerminal() {
        String trust = directory.resolve("trust.json").toString();
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text, true);

        for (String name : List.of("-V.proof", "-h.proof", "-hd.proof", "-d.proof", "--json", "--help")) {
            assertThat(checkProof(out, name, "--trust", trust)).as(name).isEqualTo(2);
        }
        assertThat(checkProof(out, "first.proof", FORGERY, "--trust", trust)).isEqualTo(2);
        assertThat(text.toString().lines()).noneMatch(line -> line.startsWith("Verdict") || line.contains("\u001b[2J"));
        assertThat(checkProof(out, "--help")).isZero();
    }

    @Test
    void textInASuccessOrInTheStateIsEscapedToo() throws IOException {
        verify(succeeded, 0, "SUCCEEDED");
        assertThat(verify(ledger.prove(new Notebook.ReadPage(1)).join().resultOrThrow(), 0, "facts above"))
                .contains("\"text\":\"\\u001b[2J");
    }

    @Test
    void aStepThatHasFailedIsNoSuccessThoughItsTransactionIs() throws IOException {
        Step write = Step.of(List.of(new Notebook.WritePage(2, "paid")), ledger.state()::codec);
        List<Proof> runs = runAndProve(List.of(write, write)); // a page is written once

        verify(runs.get(0), 0, "SUCCEEDED");
        verify(runs.get(1), 4, "did NOT succeed");
    }

    /** Has two officers sign an order, and proves the transaction of each step. */
    private static List<Proof> runAndProve(List<Step> steps) {
        Office office = new Office("officer", "town");
        PrivateKey anna = officer("anna", office);
        PrivateKey bram = officer("bram", office);
        cluster.decide(new MembersContract.AdmitAccount(cluster.name(0), office.account()));
        AccountClient relay = ledger.account(anna);
        ContractCodec codec = ledger.state().codec(Prepare.class);
        Hash hash = ApprovalsContract.hashOf(steps);
        Instant end = ledger.head().timestamp().plus(Duration.ofHours(1));
        PrepareOrder order = new PrepareOrder(office, "write", hash, steps.size(), end, 0, end, Optional.empty());
        Hash id = relay.callForOutcome(new Prepare(codec.sign(ledger.chainId(), order, relay.id(), anna)))
                .join()
                .resultOrThrow();
        ApproveOrder approval = new ApproveOrder(office, id, hash, 0, end, Optional.empty());
        relay.callForOutcome(
                        new Approve(codec.sign(ledger.chainId(), approval, AccountCodec.idOf(bram.publicKey()), bram)))
                .join()
                .resultOrThrow();
        return relay.callInOrder(ApprovalsContract.runsOf(id, steps)).join().stream()
                .map(result -> ProofRequest.transaction(result.receipt().transactionId()))
                .map(request -> ledger.prove(request).join().resultOrThrow())
                .toList();
    }

    private static PrivateKey officer(String name, Office office) {
        PrivateKey key = cluster.accountKey(name);
        AccountId account = AccountCodec.idOf(key.publicKey());
        Holder registrar = new Holder(ApprovalsContract.REGISTRAR, GovernanceContract.ACCOUNT, office.scope());
        cluster.decide(
                new GrantToGuest(registrar, Terms.UNLIMITED),
                new GrantToGuest(new Holder(office.role(), account, office.scope()), Terms.UNLIMITED),
                new Enrol(office.scope(), account, account.hash()),
                new AppointDevice(office.scope(), account));
        return key;
    }

    @Test
    void aSavedCheckpointNeverOverwritesTheOldOneInPlace() throws IOException {
        Path next = Files.writeString(directory.resolve("next"), "old");
        Path oldContent = Files.createLink(directory.resolve("old-content"), next);

        verify(succeeded, 0, "SUCCEEDED", "--save-checkpoint", next.toString());

        assertThat(oldContent).as("what a full disk or a signal would leave").hasContent("old");
        verify(succeeded, 0, "SUCCEEDED", "--checkpoint", next.toString());
    }
}
