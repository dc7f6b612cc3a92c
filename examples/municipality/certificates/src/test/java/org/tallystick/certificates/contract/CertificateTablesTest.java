package org.tallystick.certificates.contract;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.tallystick.certificates.contract.CertificateRecords.AdmitKey;
import org.tallystick.certificates.contract.CertificateRecords.Catalogue;
import org.tallystick.certificates.contract.CertificateRecords.CatalogueFull;
import org.tallystick.certificates.contract.CertificateRecords.Everything;
import org.tallystick.certificates.contract.CertificateRecords.Refresh;
import org.tallystick.certificates.contract.CertificateRecords.Revoke;
import org.tallystick.contract.Call;

class CertificateTablesTest extends CertifiersFixture {
    @Test
    void aNewLedgerHasAnEmptyCatalogue() throws Exception {
        assertThat(harness.query(new Everything())).isEqualTo(new Catalogue(List.of(), List.of()));
    }

    @Test
    void anExpiredKeyStaysInTheCatalogueWithoutItsLists() throws Exception {
        int key = admit();
        harness.advance(YEAR.multipliedBy(2));
        assertThat(status(key).statusPages()).hasSize(4);

        harness.call(harness.account("stranger"), new Refresh());

        assertThat(status(key).statusPages()).isEmpty();
    }

    @Test
    void aFullCatalogueStillAcceptsRevocationsAndExpiryFreesCapacity() throws Exception {
        for (int step = 0; step < 11; step++) { // with the last one, 166 keys of 24 KiB
            harness.orderAll(
                    OFFICE,
                    Stream.generate(() -> new AdmitKey(terms("delft")))
                            .limit(15)
                            .toArray(Call<?>[]::new));
        }
        int last = admit();

        assertThat(reasonOf(this::admit)).isEqualTo(new CatalogueFull());
        harness.call(service, new Revoke(last, 1));
        assertThat(status(last).isRevoked(1)).isTrue();
        harness.advance(YEAR.multipliedBy(2));
        assertThat(admit()).isEqualTo(last + 1);
    }
}
