package org.tallystick.certificates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.JsonNode;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.MalformedException;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.model.Bytes;
import org.tallystick.proof.Claim;
import org.tallystick.proof.LightClient;
import org.tallystick.proof.Proof;

/** The file that the JavaScript checker must agree with too. {@link CertificateLedgerIT} writes a new one. */
class RecordedCasesTest {
    private JsonNode file;
    private LightClient client;

    @BeforeEach
    void read() throws Exception {
        file = JsonText.parse(Files.readAllBytes(Path.of("src/test/resources/cases.json")));
        client = LightClient.of(GenesisCodec.decode(bytes("genesis")), new BftEngine()::finalityVerifier)
                .acceptingOneSigner();
    }

    @Test
    void certificatesThatWereIssuedKeepTheirVerdicts() throws Exception {
        CertificateRegistrySnapshot knowledge = CertificateRegistrySnapshot.verify(client, bytes("knowledge"));

        for (JsonNode json : Jws.member(file, "cases").list(1_000)) {
            CheckCase recorded = CheckCase.fromJson(json);
            recorded.assertHolds(knowledge);
            assertThat(JsonText.compact(recorded.toJson(knowledge)))
                    .isEqualTo(JsonText.compact(JsonText.valueOf(json)));
        }
    }

    @Test
    void theFileHasEveryCase() throws Exception {
        List<String> recorded = new ArrayList<>();
        for (JsonNode json : Jws.member(file, "cases").list(1_000)) {
            recorded.add(CheckCase.fromJson(json).name());
        }

        assertThat(new CheckCases(Delft.CHAIN).all()).map(CheckCase::name).isEqualTo(recorded);
    }

    @Test
    void aProofThatLeavesOutAnyClaimIsNoKnowledge() throws Exception {
        Proof whole = Proof.read(bytes("knowledge"));
        for (Claim left : whole.claims()) {
            List<Claim> rest =
                    whole.claims().stream().filter(claim -> !claim.equals(left)).toList();
            Bytes part =
                    new Proof(whole.steps(), whole.attested(), whole.certificate(), whole.ancestor(), rest).toBytes();

            assertThatExceptionOfType(MalformedException.class)
                    .isThrownBy(() -> CertificateRegistrySnapshot.verify(client, part))
                    .withMessageContaining("does not have all");
        }
    }

    @Test
    void aPageCannotBePassedOffAsAbsent() throws Exception {
        Proof whole = Proof.read(bytes("knowledge"));
        List<Claim> claims = whole.claims().stream()
                .map(Claim.Held.class::cast)
                .<Claim>map(held -> held.key().get(0) == 4
                        ? new Claim.Held(held.space(), held.key(), Optional.empty(), held.proof())
                        : held)
                .toList();
        Bytes lie = new Proof(whole.steps(), whole.attested(), whole.certificate(), whole.ancestor(), claims).toBytes();

        assertThatExceptionOfType(MalformedException.class)
                .isThrownBy(() -> CertificateRegistrySnapshot.verify(client, lie))
                .withMessageContaining("not proven");
    }

    @Test
    void olderKnowledgeNeverReplacesNewer() throws Exception {
        CertificateRegistrySnapshot older = CertificateRegistrySnapshot.verify(client, bytes("olderKnowledge"));
        CertificateRegistrySnapshot newer = CertificateRegistrySnapshot.verify(client, bytes("knowledge"));

        assertThat(older.updatedBy(client, bytes("knowledge")).height()).isEqualTo(newer.height());
        assertThat(newer.updatedBy(client, bytes("olderKnowledge"))).isSameAs(newer);
    }

    @Test
    void knowledgeOfAnotherLedgerIsNoUpdate() {
        assertThatExceptionOfType(IllegalArgumentException.class)
                .isThrownBy(() -> Delft.knowledge().updatedBy(client, bytes("knowledge")));
    }

    private Bytes bytes(String name) throws MalformedException {
        return Bytes.fromHex(Jws.member(file, name).text());
    }
}
