package org.tallystick.anchor;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.anchor.SignedNote.VerifierKey;
import org.tallystick.anchor.contract.Anchors.Anchor;
import org.tallystick.anchor.service.AnchorService;
import org.tallystick.anchor.witness.FakeTimeStampAuthority;
import org.tallystick.api.Ledger;
import org.tallystick.api.ProofRequest;
import org.tallystick.internal.common.merkle.MerkleProofs;
import org.tallystick.internal.common.merkle.MerkleTree;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.proof.Claim;
import org.tallystick.proof.Proof;

/**
 * Go's {@code note} and {@code tlog} check the anchors of a real node, and the other way round. Needs Debian's
 * {@code golang-go} and {@code golang-golang-x-mod-dev}.
 */
@Timeout(300)
class GoTransparencyIT {
    @TempDir
    private static Path directory;

    private static Process go;
    private static Writer questions;
    private static BufferedReader responses;
    private static AnchorService service;
    private static Ledger ledger;
    private static VerifierKey key;
    private static Anchor older;
    private static Anchor newer;

    @BeforeAll
    static void startGoAndAnchorTwice() throws IOException {
        ProcessBuilder command = new ProcessBuilder("go", "run", "src/test/go/transparency.go");
        command.environment().put("GO111MODULE", "off");
        command.environment().put("GOPATH", "/usr/share/gocode");
        command.environment()
                .putIfAbsent(
                        "GOCACHE", Path.of("target/go-cache").toAbsolutePath().toString());
        go = command.redirectErrorStream(true).start();
        questions = go.outputWriter(UTF_8);
        responses = go.inputReader(UTF_8);

        service = AnchorService.builder(AnchoredNode.key(9), directory)
                .witness(
                        new FakeTimeStampAuthority("Stamps", "seed", Clock.systemUTC(), Duration.ofDays(730)).witness())
                .mlDsa(new byte[32])
                .build();
        ledger = AnchoredNode.open(service);
        key = service.verifierKeys(ledger.chainId()).get(0);
        older = anchorTheHead();
        newer = anchorTheHead();
    }

    @AfterAll
    static void stop() throws Exception {
        if (ledger != null) {
            ledger.close();
        }
        if (go != null) {
            questions.close(); // it ends with its input
            go.waitFor();
        }
    }

    private static Anchor anchorTheHead() {
        long head = ledger.head().height();
        service.anchorNow();
        return await().atMost(Duration.ofMinutes(2))
                .until(() -> AnchoredNode.anchorOver(ledger, head), Optional::isPresent)
                .orElseThrow();
    }

    /** Sends a command; bytes and hashes go in Base64, and lists item by item. */
    private static String ask(Object... words) throws IOException {
        questions.write(word(List.of(words)) + "\n");
        questions.flush();
        return responses.readLine();
    }

    private static String word(Object value) {
        if (value instanceof List<?> items) {
            return items.stream().map(GoTransparencyIT::word).collect(Collectors.joining(" "));
        } else if (value instanceof Hash hash) {
            return word(hash.toBytes());
        }
        return value instanceof Bytes bytes ? Base64.getEncoder().encodeToString(bytes.toArray()) : value.toString();
    }

    private static Bytes decode(String base64) {
        return Bytes.wrap(Base64.getDecoder().decode(base64));
    }

    private static List<Hash> blockHashes(long count) {
        return LongStream.range(0, count)
                .mapToObj(height -> ledger.chain().blockHash(height).join().orElseThrow())
                .toList();
    }

    private static Bytes signed(long size, Hash root) {
        HistoryHead head = new HistoryHead(ledger.chainId(), size, root);
        return SignedNote.sign(head.text(), head.origin(), AnchoredNode.key(9)).toBytes();
    }

    @Test
    void goOpensOurCheckpointAndPassesOverItsMlDsaSignature() throws IOException {
        assertThat(ask("open", key, newer.note())).isEqualTo("accepted 1 1");
    }

    @Test
    void goRejectsATamperedCheckpointAndAnotherKey() throws Exception {
        String otherText = new HistoryHead(ledger.chainId(), newer.size() + 1, newer.root()).text();
        SignedNote spoiled =
                new SignedNote(otherText, SignedNote.parse(newer.note()).signatures());

        assertThat(ask("open", key, spoiled.toBytes())).isEqualTo("refused");
        assertThat(ask("open", VerifierKey.of(key.name(), AnchoredNode.key(8).publicKey()), newer.note()))
                .isEqualTo("refused");
    }

    @Test
    void goAcceptsThatOneAnchorExtendsTheOtherButNotOfARewrittenHistory() throws IOException {
        List<Hash> leaves = blockHashes(newer.size()).stream()
                .map(hash -> MerkleTree.leafHash(hash.toBytes()))
                .toList();
        List<Hash> path = pathOver(leaves);
        assertThat(ask("extends", key, older.note(), newer.note(), path)).isEqualTo("accepted");

        List<Hash> rewritten = new ArrayList<>(leaves);
        rewritten.set(1, Hash.ZERO);
        Bytes note = signed(newer.size(), MerkleTree.root(rewritten));

        assertThat(ask("extends", key, older.note(), note, pathOver(rewritten))).isEqualTo("refused");
        assertThat(ask("extends", key, older.note(), note, path)).isEqualTo("refused");
    }

    private static List<Hash> pathOver(List<Hash> leaves) {
        return MerkleProofs.consistency(
                (from, to) -> MerkleTree.root(leaves.subList((int) from, (int) to)), older.size(), leaves.size());
    }

    @Test
    void goAcceptsTheNodesOwnProofOfItsHistory() throws IOException {
        Proof proof = ledger.prove(ProofRequest.history(older.size())).join().resultOrThrow();
        Claim.Continues claim = (Claim.Continues) proof.claims().get(0);
        Bytes present = signed(proof.subject().height(), proof.subject().historyRoot());

        assertThat(ask("extends", key, older.note(), present, claim.path())).isEqualTo("accepted");
    }

    @Test
    void weAcceptGosCheckpointOfTheSameBlocksAndRejectATamperedOne() throws Exception {
        String[] response = ask("sign", key.name(), blockHashes(newer.size())).split(" ", 2);
        List<VerifierKey> keys = List.of(VerifierKey.parse(response[0]));
        SignedNote note = SignedNote.parse(decode(response[1]));

        assertThat(note.verify(keys)).isEqualTo(keys);
        assertThat(note.text()).isEqualTo(SignedNote.parse(newer.note()).text());
        SignedNote spoiled = new SignedNote(SignedNote.parse(older.note()).text(), note.signatures());
        assertThatThrownBy(() -> spoiled.verify(keys)).hasMessageContaining("is wrong");
    }

    @Test
    void weAcceptGosProofBetweenTheAnchorsAndRejectATamperedOne() throws IOException {
        List<Hash> path = Stream.of(
                        ask("prove", older.size(), blockHashes(newer.size())).split(" "))
                .map(hash -> Hash.of(decode(hash), 0))
                .collect(Collectors.toCollection(ArrayList::new));

        assertThat(MerkleProofs.verifyConsistency(older.size(), older.root(), newer.size(), newer.root(), path))
                .isTrue();
        path.set(0, Hash.ZERO);
        assertThat(MerkleProofs.verifyConsistency(older.size(), older.root(), newer.size(), newer.root(), path))
                .isFalse();
    }
}
