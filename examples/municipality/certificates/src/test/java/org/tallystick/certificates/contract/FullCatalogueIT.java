package org.tallystick.certificates.contract;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.tallystick.certificates.contract.CertificateRecords.CatalogueFull;
import org.tallystick.certificates.contract.CertificateRecords.ReportStolen;
import org.tallystick.certificates.contract.CertificateRecords.Vouch;

/** Vouchers are what a query needs most memory for. If it failed, no checker could learn of a revocation any more. */
class FullCatalogueIT extends CertifiersFixture {
    @Test
    void aNodeStillRespondsWhenVouchersFillTheCatalogue() throws Exception {
        int key = admit();
        harness.call(service, new ReportStolen(key));
        Vouch quarter = new Vouch(key, hashes(0, CertificateRecords.MAX_VOUCHED));
        for (int page = 0; page < 124; page++) {
            harness.orderAll(OFFICE, quarter, quarter, quarter, quarter);
        }

        assertThat(reasonOf(() -> order(quarter))).isEqualTo(new CatalogueFull());
        assertThat(status(key).vouchers()).hasSize(124);
    }
}
