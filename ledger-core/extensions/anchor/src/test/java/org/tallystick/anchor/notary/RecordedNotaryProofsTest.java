package org.tallystick.anchor.notary;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.anchor.AnchorVerdict;
import org.tallystick.anchor.AnchorVerifier;
import org.tallystick.anchor.notary.NotaryVerdict.Proven;
import org.tallystick.anchor.witness.WitnessTrust;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.model.Bytes;
import org.tallystick.proof.LightClient;

/**
 * Owners keep proofs for decades. These were written in a run of {@code NotaryCommandsIT}. From the first release on they must
 * never be renewed.
 */
class RecordedNotaryProofsTest {
    private static final Path KEPT = Path.of("src/test/resources/notary");

    private static Bytes kept(String name) throws IOException {
        return Bytes.wrap(Files.readAllBytes(KEPT.resolve(name)));
    }

    private static Proven proven(String name) throws IOException, MalformedException {
        LightClient client = LightClient.of(GenesisCodec.decode(kept("genesis.bin")), new BftEngine()::finalityVerifier)
                .acceptingOneSigner();
        return (Proven) NotaryProof.verify(kept(name), client);
    }

    @Test
    void theyAreStillProven() throws Exception {
        Proven first = proven("lease.txt.notary");

        assertThat(proven("one.notary").files())
                .containsExactly(NotarizedFile.of("lease.txt", Bytes.utf8("rent: 900")));
        assertThat(proven("lease-2.txt.notary").follows(first)).isTrue();
        assertThat(proven("again.notary").entry()).isEqualTo(first.entry());
        assertThat(proven("diary.txt.notary").key().signer()).isEmpty();
    }

    @Test
    @Tag("slow")
    void theAnchorIsStillWitnessed() throws Exception {
        Proven proven = proven("lease.txt.notary");
        AnchorVerifier verifier = AnchorVerifier.trusting(
                WitnessTrust.NONE.withAuthorities(kept("roots.pem").toUtf8()));

        AnchorVerdict verdict = verifier.verify(
                proven.ledger(),
                proven.anchor().orElseThrow(),
                proven.entry().time().plusSeconds(3_600));

        assertThat(verdict).isInstanceOf(AnchorVerdict.Witnessed.class);
    }
}
