package org.tallystick.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

class PaperCodeTest {
    /** What a QR code of version 15 holds at level M, in alphanumeric mode. */
    private static final int VERSION_15 = 600;

    private final IssuedCertificate certificate = Delft.issuer(Delft.key(1)).issue(0, Delft.request());

    @Test
    void fourFieldsAndAnAnswerFitVersion15AlsoWithTheHoldersSignature() throws Exception {
        String hidden = CertificateHolder.show(certificate.paper(), Delft.EXTRACT, Set.of());
        for (String text : List.of(certificate.paper(), hidden)) {
            String answered = CertificateHolder.answer(text, Delft.PHONE, Delft.CHALLENGE, Delft.ISSUED);

            assertThat(answered).hasSizeLessThanOrEqualTo(VERSION_15).matches("[0-9A-Z $%*+./:-]+");
        }
    }

    @Test
    void theLatestTimeAndTheHighestNumbersAreReadAsWritten() throws Exception {
        Instant last = Instant.ofEpochSecond(PaperCode.MAX_SECOND);
        CertificateHeader header =
                new CertificateHeader(65_535, 65_535, 131_071, Instant.EPOCH, last, Optional.empty());
        PaperCode code = PaperCode.sign(Delft.PHONE, Delft.CHAIN, header, List.of(new PaperCode.HiddenPart(Hash.ZERO)));

        assertThat(PaperCode.read(code.text())).isEqualTo(code);
    }

    @Test
    void theOtherValidSignatureHasTheSameFingerprint() throws Exception {
        PaperCode code = PaperCode.read(certificate.paper());
        BigInteger mirrored = Es256.CURVE
                .getN()
                .subtract(new BigInteger(code.signature().slice(32, 32).toHex(), 16));
        Bytes signature =
                Bytes.fromHex(code.signature().slice(0, 32).toHex() + String.format(Locale.ROOT, "%064x", mirrored));
        PaperCode twin = new PaperCode(code.header(), code.parts(), signature, Optional.empty());

        assertThat(twin.isSignedBy(Delft.secret(1).publicKey(), Delft.CHAIN)).isTrue();
        assertThat(twin.fingerprint(Delft.CHAIN)).contains(certificate.fingerprint());
    }
}
