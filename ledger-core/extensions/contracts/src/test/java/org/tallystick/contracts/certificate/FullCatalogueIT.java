package org.tallystick.contracts.certificate;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.tallystick.contracts.certificate.CertificateRecords.CatalogueFull;
import org.tallystick.contracts.certificate.CertificateRecords.ReportStolen;
import org.tallystick.contracts.certificate.CertificateRecords.Vouch;

/** Vouchers are what a query needs most memory for. If it failed, no checker could learn of a revocation any more. */
class FullCatalogueIT extends CertifiersFixture {
    @Test
    void aNodeStillRespondsWhenVouchersFillTheCatalogue() throws Exception {
        int key = admit();
        harness.call(service, new ReportStolen(key));
        Vouch quarter = new Vouch(key, hashes(0, Certificates.MAX_VOUCHED));
        for (int page = 0; page < 124; page++) {
            harness.orderAll(OFFICE, quarter, quarter, quarter, quarter);
        }

        assertThat(reasonOf(() -> order(quarter))).isEqualTo(new CatalogueFull());
        assertThat(status(key).vouchers()).hasSize(124);
    }
}
