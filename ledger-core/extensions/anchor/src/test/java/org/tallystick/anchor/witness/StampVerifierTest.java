package org.tallystick.anchor.witness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.anchor.witness.TestAuthority.ca;
import static org.tallystick.anchor.witness.TestAuthority.selfSigned;
import static org.tallystick.anchor.witness.TestAuthority.stamping;
import static org.tallystick.anchor.witness.TestAuthority.trusting;
import static org.tallystick.anchor.witness.TestAuthority.year;

import java.io.IOException;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.junit.jupiter.api.Test;
import org.tallystick.anchor.witness.WitnessTrust.Confirmed;
import org.tallystick.anchor.witness.WitnessTrust.Finding;
import org.tallystick.anchor.witness.WitnessTrust.Refuted;
import org.tallystick.anchor.witness.WitnessTrust.Unchecked;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

class StampVerifierTest {
    private static final Hash DIGEST = Sha256.hash(Bytes.utf8("a checkpoint"));
    private static final Instant TIME = year(2021);
    private static final Confirmed GOOD = new Confirmed("signer", TIME, Optional.of(year(2022)));

    private final TestAuthority root = selfSigned("root", "root", 2040, ca());
    private final TestAuthority middle = root.issue("middle", 2022, ca());
    private final TestAuthority signer = middle.issue("signer", 2023, stamping());
    private final StampVerifier verifier = new StampVerifier(trusting(root));
    private final Bytes stamp = signer.stamp(DIGEST, TIME, root, middle, signer);

    StampVerifierTest() throws IOException {}

    @Test
    void aStampIsCheckedAsOfItsOwnTimeAndEndsWithTheFirstCertificateOfItsChain() {
        assertThat(verifier.check(stamp, DIGEST)).isEqualTo(GOOD);
    }

    @Test
    void aStampForOtherDataIsRefuted() {
        assertThat(verifier.check(stamp, Hash.ZERO)).isEqualTo(new Refuted("the time stamp is for other data"));
    }

    @Test
    void aSelfMadeAuthorityStaysUnchecked() throws IOException {
        TestAuthority selfMade = selfSigned("signer", "forger", 2040, stamping());
        Bytes forged = selfMade.stamp(DIGEST, TIME, selfMade, signer, middle, root);

        assertThat(verifier.check(forged, DIGEST)).isInstanceOf(Unchecked.class);
        assertThat(new StampVerifier(trusting(selfMade)).check(forged, DIGEST)).isInstanceOf(Confirmed.class);
    }

    @Test
    void aForgerCannotBorrowTheAuthoritysCertificate() throws IOException {
        TestAuthority forger = new TestAuthority(new SeededSigner("forger"), signer.certificate());

        assertThat(verifier.check(forger.stamp(DIGEST, TIME, signer, middle), DIGEST))
                .isInstanceOf(Refuted.class);
    }

    @Test
    void aStampFromOutsideTheLifeOfItsCertificateIsRefuted() throws IOException {
        assertThat(verifier.check(signer.stamp(DIGEST, year(2019), signer, middle), DIGEST))
                .isInstanceOf(Refuted.class);
        assertThat(verifier.check(signer.stamp(DIGEST, year(2024), signer, middle), DIGEST))
                .isInstanceOf(Refuted.class);
    }

    @Test
    void aCertificateThatMayNotSignIsRefuted() throws IOException {
        Extension encrypting = Extension.create(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyAgreement));
        TestAuthority unfit = root.issue("unfit", 2040, stamping(), encrypting);

        assertThat(verifier.check(unfit.stamp(DIGEST, TIME, unfit), DIGEST).describe())
                .endsWith("does not allow signatures");
    }

    @Test
    void missingCertificatesAreAddedSoThatTheRootIsEnough() throws IOException {
        StampVerifier ofTheNode = new StampVerifier(trusting(signer, middle, root));
        Bytes bare = signer.stamp(DIGEST, TIME);

        assertThat(verifier.check(bare, DIGEST)).isInstanceOf(Unchecked.class);
        assertThat(verifier.check(ofTheNode.withChain(bare), DIGEST)).isEqualTo(GOOD);
        assertThat(ofTheNode.withChain(stamp)).isSameAs(stamp);
    }

    @Test
    void aTrustedIntermediateIsAddedToo() throws IOException {
        Bytes completed = new StampVerifier(trusting(middle)).withChain(signer.stamp(DIGEST, TIME, signer));

        assertThat(verifier.check(completed, DIGEST)).isEqualTo(GOOD);
    }

    @Test
    void noCorruptByteMakesAStampSayAnythingElse() throws IOException {
        Bytes whole = signer.stamp(DIGEST, TIME, signer, middle);
        for (int position = 0; position < whole.size(); position += 3) {
            byte[] corrupted = whole.toArray();
            corrupted[position] ^= (byte) (1 << (position % 8));

            Finding finding = verifier.check(Bytes.wrap(corrupted), DIGEST);

            if (finding instanceof Confirmed) { // some fields of CMS, such as versions, are not signed
                assertThat(finding).as("byte %d", position).isEqualTo(GOOD);
            }
        }
    }

    @Test
    void whatIsNoSingleTokenOfBoundedSizeIsRefuted() throws IOException {
        byte[] nested = new byte[StampVerifier.MAX_TOKEN_BYTES];
        for (int i = 0; i < nested.length; i += 2) {
            nested[i] = 0x30;
            nested[i + 1] = (byte) 0x80;
        }
        TestAuthority[] crowd = new TestAuthority[9];
        for (int i = 0; i < crowd.length; i++) {
            crowd[i] = root.issue("link " + i, 2040, ca());
        }
        Bytes[] cases = {
            Bytes.EMPTY,
            stamp.slice(0, stamp.size() - 1),
            Bytes.wrap(Arrays.copyOf(stamp.toArray(), stamp.size() + 2)),
            Bytes.wrap(Arrays.copyOf(stamp.toArray(), StampVerifier.MAX_TOKEN_BYTES + 1)),
            Bytes.fromHex("30847fffffff"),
            Bytes.wrap(nested),
            signer.stamp(DIGEST, TIME, crowd)
        };

        assertThat(cases).allMatch(bad -> verifier.check(bad, DIGEST) instanceof Refuted);
    }
}
