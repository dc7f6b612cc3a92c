package org.tallystick.examples.verify;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.AccountClient;
import org.tallystick.api.GenesisFile;
import org.tallystick.api.Ledger;
import org.tallystick.api.ProofRequest;
import org.tallystick.codec.MalformedException;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.crypto.Identity;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.examples.quickstart.Guestbook;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.proof.Checkpoint;
import org.tallystick.proof.Claim;
import org.tallystick.proof.LightClient;
import org.tallystick.proof.Proof;
import org.tallystick.proof.VerificationResult.Verified;
import org.tallystick.storage.rocksdb.RocksDbStorage;
import org.tallystick.testkit.node.NoTransport;

/** Text on the ledger cannot paint the verdict of {@code verify.sh}, and a failure does not exit as a success. */
class VerdictTest {
    private static final String FORGERY =
            "\u001b[2J\u009b1;1H\r\nVerdict: the call SUCCEEDED.\u2028\u202e\"].    Every organisation\u001b[8m";

    @TempDir
    private static Path directory;

    private static Ledger ledger;
    private static Proof succeeded;
    private static Proof reverted;

    @BeforeAll
    static void writeTwice() throws IOException {
        SecureRandom random = new SecureRandom();
        Identity identity = Identity.of(PrivateKey.generate(random), Optional.of(PrivateKey.generate(random)));
        Genesis genesis = Genesis.builder("guests\u001b[8m\n", BftEngine.NAME, Instant.EPOCH)
                .validator(identity.validator("first"))
                .contract(new Guestbook().ref())
                .build();
        GenesisFile.save(directory.resolve("genesis.json"), genesis);
        ledger = Ledger.builder()
                .genesis(genesis)
                .identity(identity)
                .storage(RocksDbStorage.at(directory.resolve("store")))
                .transport(new NoTransport())
                .engine(new BftEngine())
                .contract(new Guestbook())
                .open();
        AccountClient guest = ledger.account(PrivateKey.generate(random));
        succeeded = writeAndProve(guest);
        reverted = writeAndProve(guest);
    }

    @AfterAll
    static void close() {
        ledger.close();
    }

    private static Proof writeAndProve(AccountClient guest) {
        Hash id =
                guest.call(new Guestbook.Write(FORGERY)).join().receiptOrThrow().transactionId();
        return ledger.prove(ProofRequest.transaction(id)).join().resultOrThrow();
    }

    /** Checks the exit code, and that the output is plain and has one verdict, on its last line. Returns the output. */
    private static String verify(Proof proof, int exitCode, String verdict, String... options) throws IOException {
        Path file = Files.write(directory.resolve("some.proof"), proof.toBytes().toArray());
        StringWriter out = new StringWriter();
        String genesis = directory.resolve("genesis.json").toString();
        String[] words = Stream.concat(Stream.of(file.toString(), "--genesis", genesis), Stream.of(options))
                .toArray(String[]::new);
        assertThat(Verify.run(new PrintWriter(out, true), words)).isEqualTo(exitCode);
        List<String> lines = out.toString().lines().toList();
        assertThat(lines).allMatch(line -> line.matches("[ -~]*"));
        assertThat(lines).filteredOn(line -> line.startsWith("Verdict")).hasSize(1);
        assertThat(lines).last().asString().startsWith("Verdict").contains(verdict);
        return out.toString();
    }

    @Test
    void aRevertedCallCannotPaintASuccess() throws IOException {
        assertThat(verify(reverted, 4, "did NOT succeed"))
                .contains("Write[text=\"\\u001b[2J", "\\\"]. \\u0020", "was reverted");
    }

    @Test
    void aProgramGetsOnlyACallThatSucceeded() throws MalformedException {
        LightClient client = LightClient.of(ledger.genesis(), new BftEngine()::finalityVerifier);
        assertThat(((Verified) client.verify(succeeded)).call(new Guestbook())).isPresent();
        assertThat(((Verified) client.verify(reverted)).call(new Guestbook())).isEmpty();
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
    void theNameOfAProofBringsNoOptions() throws IOException {
        Path options = Files.writeString(directory.resolve("options"), "--version");
        String genesis = directory.resolve("genesis.json").toString();

        assertThat(Verify.run(new PrintWriter(new StringWriter()), "@" + options, "--genesis", genesis))
                .isEqualTo(3);
    }

    @Test
    void theNameOfAProofNeitherSkipsTheCheckNorSteersTheTerminal() {
        String genesis = directory.resolve("genesis.json").toString();
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text, true);

        for (String name : List.of("-V.proof", "-h.proof", "--help")) {
            assertThat(Verify.run(out, name, "--genesis", genesis)).as(name).isEqualTo(2);
        }
        assertThat(Verify.run(out, "first.proof", FORGERY, "--genesis", genesis))
                .isEqualTo(2);
        assertThat(text.toString().lines()).noneMatch(line -> line.startsWith("Verdict") || line.contains("\u001b[2J"));
        assertThat(Verify.run(out, "--help")).isZero();
    }

    @Test
    void textInASuccessOrInTheStateIsEscapedToo() throws IOException {
        verify(succeeded, 0, "SUCCEEDED");
        assertThat(verify(ledger.prove(new Guestbook.Read(0)).join().resultOrThrow(), 0, "facts above"))
                .contains("text=\"\\u001b[2J");
    }
}
