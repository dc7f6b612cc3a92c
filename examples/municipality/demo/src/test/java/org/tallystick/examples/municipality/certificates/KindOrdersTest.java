package org.tallystick.examples.municipality.certificates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.examples.municipality.certificates.HarnessCounter.ANNA;
import static org.tallystick.examples.municipality.certificates.HarnessCounter.BRAM;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.application.Orders.Draft;
import org.tallystick.certificates.CertificateVerdict.Status;
import org.tallystick.certificates.contract.CertificateRecords.Field;
import org.tallystick.certificates.contract.CertificateRecords.ValueType;
import org.tallystick.certificates.contract.CertificateRecords.Wording;
import org.tallystick.examples.municipality.certificates.CertificateOperations.CertificateKind;
import org.tallystick.examples.municipality.certificates.CertificateOperations.CertificateView;
import org.tallystick.examples.municipality.certificates.CertificateOperations.DefineCertificateKind;
import org.tallystick.examples.municipality.certificates.CertificateOperations.ListCertificateKinds;
import org.tallystick.examples.municipality.demo.CertificateDesk;

class KindOrdersTest {
    private HarnessCounter counter;

    @BeforeEach
    void open(@TempDir Path keys) {
        counter = new HarnessCounter(keys);
    }

    @Test
    void aNewVersionCountsAfterApprovalAndLeavesEarlierCertificatesValid() {
        CertificateView earlier = counter.onPaper(ANNA);
        Draft order = counter.officer(CertificateDesk.extractKind(30));
        assertThat(counter.onPaper(BRAM).kind().version()).isEqualTo(1);

        counter.approve(order);

        assertThat(counter.service.call(counter.phone, new ListCertificateKinds()))
                .extracting(CertificateKind::isLatest)
                .containsExactly(false, true);
        assertThat(counter.onPaper(BRAM).kind().days()).isEqualTo(30);
        assertThat(counter.check(earlier.paper())).isEqualTo(Status.VALID);
    }

    @Test
    void aFlawIsRejectedBeforeAnyPersonSigns() {
        DefineCertificateKind good = CertificateDesk.extractKind(90);

        counter.rejects("NothingToDo", good);
        counter.rejects("BadValidity", CertificateDesk.extractKind(CertificateOperations.MAX_DAYS + 1));
        counter.rejects(
                "FlawedKind",
                new DefineCertificateKind("short", good.title(), good.fields().subList(0, 1), 9));
        List<Field> birthAsText = List.of(good.fields().get(0), Field.of("born", good.title(), ValueType.TEXT));
        counter.rejects("FlawedKind", new DefineCertificateKind("mistyped", good.title(), birthAsText, 9));
    }

    @Test
    void theApproverIsWarnedOfAKindThatNamesNoSubject() {
        Wording words = new Wording("Woord", "Word");
        List<Field> fields = List.of(Field.of("a", words, ValueType.TEXT), Field.of("b", words, ValueType.NUMBER));

        Draft order = counter.officer(new DefineCertificateKind("plain", words, fields, 9));

        assertThat(counter.warnings(order)).contains("certificates.namesNoSubject");
    }
}
