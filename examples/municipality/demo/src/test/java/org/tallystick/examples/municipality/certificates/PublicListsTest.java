package org.tallystick.examples.municipality.certificates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.tallystick.examples.municipality.certificates.HarnessCounter.ANNA;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.codec.MalformedException;
import org.tallystick.examples.municipality.certificates.CertificateOperations.CertificateView;
import org.tallystick.examples.municipality.certificates.CertificateOperations.RevokeCertificates;
import org.tallystick.gateway.WebApplication.Document;

class PublicListsTest {
    private HarnessCounter counter;

    @BeforeEach
    void open(@TempDir Path keys) {
        counter = new HarnessCounter(keys);
    }

    private Optional<Document> get(String path) {
        return counter.service.document("certificates", path);
    }

    private boolean walletsFindRevoked(CertificateView certificate) throws MalformedException {
        int index = counter.kit
                .dossiers()
                .get(certificate.line().id(), CertificateDossier.class)
                .value()
                .issued()
                .index();
        Document list = get("status/1").orElseThrow();
        assertThat(list.mediaType()).isEqualTo("application/statuslist+jwt");
        return counter.knowledge().isRevokedForWallets(list.content().toUtf8(), 1, index, counter.kit.now());
    }

    @Test
    void walletsSeeARevocationImmediately() throws MalformedException {
        CertificateView anna = counter.onPaper(ANNA);
        assertThat(walletsFindRevoked(anna)).isFalse();

        counter.officer(new RevokeCertificates(List.of(anna.line().id())));

        assertThat(walletsFindRevoked(anna)).isTrue();
    }

    @Test
    void walletsRejectAllOfAStolenKeyAlsoWhatIsVouchedFor() throws MalformedException {
        CertificateView anna = counter.onPaper(ANNA);

        counter.stealAndVouch();

        assertThat(walletsFindRevoked(anna)).isTrue();
    }

    @Test
    void theNextKeySignsTheListOfOneThatIsLost() throws MalformedException {
        CertificateView anna = counter.onPaper(ANNA);
        counter.folder.destroy(counter.key(1).terms().publicKey());
        assertThatThrownBy(() -> get("status/1")).hasMessageContaining("no key");

        counter.admitKey();

        assertThat(walletsFindRevoked(anna)).isFalse();
    }

    @Test
    void typeMetadataIsServedAtTheAddressThatItNames() {
        assertThat(get("kinds/1").orElseThrow().content().toUtf8()).contains(HarnessCounter.ADDRESS + "/kinds/1");
    }

    @Test
    void otherPathsHaveNothing() {
        assertThat(List.of(
                        "",
                        "status",
                        "status/0",
                        "status/01",
                        "status/2",
                        "status/1/7",
                        "kinds/2",
                        "kinds/99999999999"))
                .allSatisfy(path -> assertThat(get(path)).isEmpty());
    }
}
