package org.tallystick.anchor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.tallystick.anchor.AnchorCases.day;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.tallystick.anchor.AnchorEvidence.Covered;
import org.tallystick.anchor.AnchorEvidence.Renewal;
import org.tallystick.anchor.SignedNote.VerifierKey;
import org.tallystick.anchor.witness.WitnessTrust;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.proof.LightClient;
import org.tallystick.proof.VerificationResult.Verified;

/** The cases are stored in a file, so they pin the format, and {@code anchors.test.mjs} runs them against the JavaScript client. */
class AnchorVerifierTest {
    private static final Path CASES = Path.of("src/test/resources/anchor-cases.txt");
    private static final String PLAIN = "a stamp of a trusted authority";
    private static final String RENEWED = "renewed twice, by two authorities";
    private static final Map<String, List<String>> ROWS = new LinkedHashMap<>();

    private static Verified proof;
    private static AnchorVerifier verifier;

    @BeforeAll
    static void readCases() throws IOException, MalformedException {
        if (Files.notExists(CASES)) {
            Files.writeString(CASES, AnchorCases.make());
        }
        for (String line : Files.readAllLines(CASES)) {
            List<String> fields = List.of(line.split(" \\| "));
            ROWS.put(fields.get(0), fields);
        }
        LightClient client = LightClient.of(GenesisCodec.decode(bytes("genesis")), new BftEngine()::finalityVerifier)
                .acceptingOneSigner();
        proof = (Verified) client.verify(bytes("proof"));
        verifier = AnchorVerifier.trusting(
                WitnessTrust.NONE.withAuthorities(bytes("authorities").toUtf8()));
    }

    private static Bytes bytes(String name) {
        List<String> fields = ROWS.get(name);
        return Bytes.wrap(Base64.getDecoder().decode(fields.get(fields.size() - 1)));
    }

    private static AnchorEvidence evidence(String name) throws MalformedException {
        return AnchoredProof.read(bytes(name)).evidence().orElseThrow();
    }

    private static String summary(AnchorVerdict verdict) {
        if (verdict instanceof AnchorVerdict.Witnessed witnessed) {
            return witnessed.existedBy().toString();
        }
        return verdict instanceof AnchorVerdict.Rejected ? "REJECTED" : "UNCONFIRMED";
    }

    @TestFactory
    Stream<DynamicTest> eachCaseGetsItsVerdict() {
        return ROWS.values().stream()
                .filter(fields -> fields.size() == 4)
                .map(fields -> DynamicTest.dynamicTest(fields.get(0), () -> {
                    AnchorVerdict verdict =
                            verifier.verify(proof, evidence(fields.get(0)), Instant.parse(fields.get(1)));
                    assertThat(summary(verdict)).as("%s", verdict.lines()).isEqualTo(fields.get(2));
                    assertThat(verdict.lines()).noneMatch(line -> line.contains("\n"));
                }));
    }

    @Test
    void theVerdictNamesTimeWitnessAndTheEndOfTheLastRenewal() throws MalformedException {
        assertThat(verifier.verify(proof, evidence(RENEWED), day(350)).lines())
                .startsWith(
                        "This existed no later than " + day(10) + ", witnessed by Stamps.",
                        "Any earlier time in the proof is only the word of the ledger.")
                .endsWith("Confirmed: a receipt of Stamps at " + day(10) + "; fetch its renewal by " + day(400) + ".");
    }

    @Test
    void withoutTrustTheWitnessIsNamedAsUnchecked() throws MalformedException {
        AnchorVerdict verdict = AnchorVerifier.trusting(WitnessTrust.NONE).verify(proof, evidence(PLAIN), day(20));

        assertThat(verdict).isInstanceOf(AnchorVerdict.Unconfirmed.class);
        assertThat(verdict.lines()).last().asString().startsWith("NOT checked: the authority \"Stamps\"");
        assertThat(verdict.lines()).noneMatch(line -> line.contains("no later than"));
    }

    @Test
    void anExpiredStampStillTellsItsTimeAndWhatToDo() throws MalformedException {
        assertThat(verifier.verify(proof, evidence(PLAIN), day(201)).lines())
                .last()
                .asString()
                .contains("at " + day(10), "good until " + day(200), "add the anchor again");
    }

    @Test
    void eachKeyThatIsRequestedMustHaveSigned() throws MalformedException {
        AnchorEvidence evidence = evidence(PLAIN);
        String origin = evidence.history().origin();
        VerifierKey own = VerifierKey.of(origin, AnchorCases.key(4).publicKey());
        VerifierKey other = VerifierKey.of(origin, AnchorCases.key(5).publicKey());

        assertThat(verifier.signedBy(List.of(own)).verify(proof, evidence, day(20)))
                .isInstanceOf(AnchorVerdict.Witnessed.class);
        assertThat(verifier.signedBy(List.of(own, other)).verify(proof, evidence, day(20)))
                .isInstanceOf(AnchorVerdict.Rejected.class);
    }

    /** Bytes that no signature covers, such as a stamp's list of algorithms, may change without harm. */
    @Test
    void noChangedByteGivesAnotherTimeOrAnUncheckedException() throws MalformedException {
        byte[] original = bytes(RENEWED).toArray();
        for (int at = 0; at < original.length; at += 29) {
            byte[] changed = original.clone();
            changed[at] ^= (byte) (1 << (at % Byte.SIZE));
            readable(changed)
                    .ifPresent(evidence -> assertThat(summary(verifier.verify(proof, evidence, day(400))))
                            .isIn("REJECTED", "UNCONFIRMED", day(10).toString()));
        }
    }

    private static Optional<AnchorEvidence> readable(byte[] file) {
        try {
            return AnchoredProof.read(Bytes.wrap(file)).evidence();
        } catch (MalformedException e) {
            return Optional.empty();
        }
    }

    @Test
    void theFileIsTheUnchangedProofAndThenItsAnchor() throws MalformedException {
        AnchoredProof plain = AnchoredProof.read(bytes("proof"));
        Bytes file = plain.with(evidence(PLAIN)).with(evidence(RENEWED)).toBytes();

        assertThat(plain).isEqualTo(new AnchoredProof(bytes("proof"), Optional.empty()));
        assertThat(file.toHex())
                .isEqualTo(bytes("proof").toHex() + bytes(RENEWED).toHex());
        assertThat(AnchoredProof.read(file)).isEqualTo(plain.with(evidence(RENEWED)));
    }

    @Test
    void anAnchorThatLacksItsBeginningIsMalformed() {
        Bytes anchor = bytes(PLAIN);

        assertThatThrownBy(() -> AnchoredProof.read(anchor.slice(1, anchor.size() - 1)))
                .isInstanceOf(MalformedException.class);
    }

    @Test
    void aCopyWithoutTheLastRenewalDoesNotKeepAllOfAnAnchor() throws MalformedException {
        AnchorEvidence renewedOnce = evidence("the last renewal has ended");

        assertThat(evidence(RENEWED).supersedes(renewedOnce)).isTrue();
        assertThat(renewedOnce.supersedes(evidence(RENEWED))).isFalse();
    }

    @Test
    void aRenewalCannotCoverItself() throws MalformedException {
        AnchorEvidence plain = evidence(PLAIN);
        Renewal circular = new Renewal(plain.receipts().get(0), 1, Hash.ZERO, List.of(new Covered(1, 0, List.of())));

        assertThatThrownBy(
                        () -> new AnchorEvidence(plain.checkpoint(), plain.path(), plain.receipts(), List.of(circular)))
                .hasMessageContaining("precede it");
    }
}
