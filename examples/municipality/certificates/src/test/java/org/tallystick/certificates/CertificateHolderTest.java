package org.tallystick.certificates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.tallystick.certificates.CertificateHolder.Challenge;
import org.tallystick.certificates.contract.CertificateRecords.Kind;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.Bytes;

class CertificateHolderTest {
    private final IssuedCertificate certificate = Delft.issuer(Delft.key(1)).issue(0, Delft.request());

    @Test
    void aHiddenFieldLeavesNeitherValueNorSaltAndCannotComeBack() throws Exception {
        String paper = CertificateHolder.show(certificate.paper(), Delft.EXTRACT, Set.of("adult"));
        String sdJwt = CertificateHolder.show(certificate.sdJwt(), Delft.EXTRACT, Set.of("adult"));

        PaperCode.ShownPart born = (PaperCode.ShownPart)
                PaperCode.read(certificate.paper()).parts().get(1);
        assertThat(Base45.decode(paper.substring(PaperCode.PREFIX.length())).toHex())
                .doesNotContain(born.salt().toHex(), Bytes.utf8(born.value()).toHex());
        assertThat(SdJwt.read(sdJwt).disclosures()).hasSize(1);
        for (String text : List.of(paper, sdJwt)) {
            assertThat(CertificateHolder.show(text, Delft.EXTRACT, Set.of("adult", "name")))
                    .isEqualTo(text);
        }
    }

    @Test
    void choosingAgainDropsAnEarlierResponse() throws Exception {
        for (String text : List.of(certificate.paper(), certificate.sdJwt())) {
            String answered = CertificateHolder.answer(text, Delft.PHONE, Challenge.fresh("landlord"), Delft.ISSUED);

            assertThat(CertificateHolder.show(answered, Delft.EXTRACT, Set.of("name")))
                    .isEqualTo(CertificateHolder.show(text, Delft.EXTRACT, Set.of("name")));
        }
    }

    @Test
    void aMistakeIsNamed() {
        Kind other = new Kind(2, 1, Delft.EXTRACT.definition());

        assertThatIllegalArgumentException()
                .isThrownBy(() -> CertificateHolder.show(certificate.paper(), Delft.EXTRACT, Set.of("bsn")));
        assertThatExceptionOfType(MalformedException.class)
                .isThrownBy(() -> CertificateHolder.show(certificate.paper(), other, Set.of()));
        assertThatIllegalArgumentException().isThrownBy(() -> new Challenge("landlord", "1234567"));
        assertThatIllegalArgumentException().isThrownBy(() -> new Challenge("", "12345678"));
    }
}
