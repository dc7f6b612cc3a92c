package org.tallystick.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.tallystick.codec.JsonNode;

class WalletCodeTest {
    @Test
    void itHasTheFormThatWalletsWant() throws Exception {
        IssuedCertificate certificate = Delft.issuer(Delft.key(1)).issue(0, Delft.request());

        SdJwt sdJwt = SdJwt.read(certificate.sdJwt());

        assertThat(sdJwt.jws().header().members()).containsOnlyKeys("alg", "typ", "x5c");
        assertThat(sdJwt.jws().payload().members())
                .containsOnlyKeys("iss", "vct", "iat", "exp", "status", "cnf", "_sd", "_sd_alg");
        assertThat(Jws.member(sdJwt.jws().payload(), "_sd").list(5))
                .map(JsonNode::text)
                .isSorted();
        assertThat(sdJwt.claims())
                .containsEntry("vct", Delft.ADDRESS + "/kinds/1")
                .containsEntry("birth_date", "2001-02-03")
                .containsEntry("residents", 3L)
                .containsEntry("adult", true);
        assertThat(WalletCode.read(certificate.sdJwt()).header().index())
                .isEqualTo(PaperCode.read(certificate.paper()).header().index());
    }
}
