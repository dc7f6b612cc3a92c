package org.tallystick.certificates.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.tallystick.certificates.contract.CertificateRecords.AdmitKey;
import org.tallystick.certificates.contract.CertificateRecords.Define;
import org.tallystick.certificates.contract.CertificateRecords.IssuerKey;
import org.tallystick.certificates.contract.CertificateRecords.KeyExpired;
import org.tallystick.certificates.contract.CertificateRecords.KeyOf;
import org.tallystick.certificates.contract.CertificateRecords.KeyRetired;
import org.tallystick.certificates.contract.CertificateRecords.KeyStolen;
import org.tallystick.certificates.contract.CertificateRecords.KeyTerms;
import org.tallystick.certificates.contract.CertificateRecords.Kind;
import org.tallystick.certificates.contract.CertificateRecords.KindName;
import org.tallystick.certificates.contract.CertificateRecords.KindOf;
import org.tallystick.certificates.contract.CertificateRecords.KnownKey;
import org.tallystick.certificates.contract.CertificateRecords.LatestOf;
import org.tallystick.certificates.contract.CertificateRecords.NoIndex;
import org.tallystick.certificates.contract.CertificateRecords.NoKey;
import org.tallystick.certificates.contract.CertificateRecords.NotStolen;
import org.tallystick.certificates.contract.CertificateRecords.NumberOf;
import org.tallystick.certificates.contract.CertificateRecords.Point;
import org.tallystick.certificates.contract.CertificateRecords.ReportStolen;
import org.tallystick.certificates.contract.CertificateRecords.RetireKey;
import org.tallystick.certificates.contract.CertificateRecords.Revoke;
import org.tallystick.certificates.contract.CertificateRecords.Revoked;
import org.tallystick.certificates.contract.CertificateRecords.Vouch;
import org.tallystick.certificates.contract.CertificateRecords.Vouchers;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.approvals.ApprovalsContract;
import org.tallystick.model.AccountId;

class CertificateRulesTest extends CertifiersFixture {
    @Test
    void aNewVersionGetsANewNumberAndLeavesTheOldOne() throws Exception {
        int first = order(new Define(extract("delft", NAME, BORN)));
        int second = order(new Define(extract("delft", BORN, NAME)));

        assertThat(harness.query(new KindOf(first))).contains(new Kind(1, 1, extract("delft", NAME, BORN)));
        assertThat(harness.query(new LatestOf(new KindName("delft", "extract"))))
                .contains(new Kind(second, 2, extract("delft", BORN, NAME)));
        assertThat(harness.query(new LatestOf(new KindName("gouda", "extract"))))
                .isEmpty();
    }

    @Test
    void whatMakesCertificatesValidNeedsTheRoleAndTwoPersons() throws Exception {
        int key = admit();
        harness.call(service, new ReportStolen(key));
        AccountId alone = harness.grant(harness.account("alone"), Certificates.CERTIFIER, "delft");
        List<Call<?>> calls = List.of(
                new Define(extract("delft", NAME, BORN)), new AdmitKey(terms("delft")), new Vouch(key, hashes(0, 1)));

        for (Call<?> call : calls) {
            assertThat(reasonOf(() -> harness.call(service, call))).isInstanceOf(AccessContract.MissingRole.class);
            assertThat(reasonOf(() -> harness.call(alone, call))).isNotInstanceOf(AccessContract.MissingRole.class);
            order(call);
        }
    }

    @Test
    void anOrganisationCanDoNothingForAnother() throws Exception {
        int key = admit();
        ApprovalsContract.Office gouda = new ApprovalsContract.Office("officer", "gouda");
        harness.grant(gouda.account(), Certificates.CERTIFIER, "gouda");
        AccountId itsService = harness.grant(harness.account("other service"), Certificates.REVOKER, "gouda");
        List<Call<?>> calls = List.of(
                new Define(extract("delft", NAME, BORN)),
                new AdmitKey(terms("delft")),
                new Vouch(key, hashes(0, 1)),
                new Revoke(key, 1),
                new RetireKey(key),
                new ReportStolen(key));

        for (Call<?> call : calls) {
            assertThat(reasonOf(() -> harness.order(gouda, call))).isInstanceOf(AccessContract.MissingRole.class);
            assertThat(reasonOf(() -> harness.call(itsService, call))).isInstanceOf(AccessContract.MissingRole.class);
        }
    }

    @Test
    void aStolenKeyDoesNotComeBackUnderANewNumber() throws Exception {
        KeyTerms terms = terms("delft");
        int key = order(new AdmitKey(terms));
        harness.call(service, new ReportStolen(key));

        assertThat(reasonOf(() -> order(new AdmitKey(terms)))).isEqualTo(new KnownKey(key));
        assertThat(harness.query(new NumberOf(new Point(terms.publicKey())))).contains(key);
    }

    /** The thief of one key has the next one too, if it lay beside it. */
    @Test
    void anOrderFromBeforeATheftAdmitsNoKey() throws Exception {
        int key = admit();
        ApprovalsContract.Run waiting = harness.approve(OFFICE, new AdmitKey(terms("delft")));
        harness.call(service, new ReportStolen(key));
        assertOvertaken(waiting);

        ApprovalsContract.Run later = harness.approve(OFFICE, new AdmitKey(terms("delft")));
        harness.call(service, new ReportStolen(key));
        assertThat(harness.call(service, later).failure()).isEmpty();
    }

    @Test
    void anOldOrderReplacesNoLaterDefinition() throws Exception {
        ApprovalsContract.Run waiting = harness.approve(OFFICE, new Define(extract("delft", NAME, BORN)));
        order(new Define(extract("delft", BORN, NAME)));

        assertOvertaken(waiting);
    }

    private void assertOvertaken(ApprovalsContract.Run step) throws ContractRevert {
        assertThat(harness.call(service, step).failure().map(ApprovalsContract.StepFailure::code))
                .contains("overtaken");
    }

    @Test
    void retiringEndsTheSigningOnceAndATheftCanStillBeReported() throws Exception {
        int key = admit();
        Instant retired = harness.now();
        harness.call(service, new RetireKey(key));
        assertThat(harness.events()).containsExactly(new KeyRetired(key));
        harness.call(service, new RetireKey(key));
        assertThat(harness.events()).isEmpty();
        Instant reported = harness.now();
        harness.call(service, new ReportStolen(key));
        assertThat(harness.events()).containsExactly(new KeyStolen(key));
        harness.call(service, new ReportStolen(key));
        harness.call(service, new RetireKey(key));

        IssuerKey after = harness.query(new KeyOf(key)).orElseThrow();
        assertThat(after.signsUntil()).isEqualTo(retired);
        assertThat(after.stolen()).contains(reported);
        assertThat(after.signsAt(retired)).isTrue();
        assertThat(after.signsAt(retired.plusSeconds(1))).isFalse();
    }

    @Test
    void aRevocationSetsJustItsBitInJustItsKey() throws Exception {
        int key = admit();
        int other = admit();
        List<Integer> indexes = List.of(0, 7, 8, 32_767, 32_768, CertificateRecords.LIST_SIZE - 1);
        for (int index : indexes) {
            harness.call(service, new Revoke(key, index));
            assertThat(harness.events()).containsExactly(new Revoked(key, index));
        }

        assertThat(IntStream.range(0, CertificateRecords.LIST_SIZE).filter(status(key)::isRevoked))
                .isEqualTo(indexes);
        assertThat(IntStream.range(0, CertificateRecords.LIST_SIZE).filter(status(other)::isRevoked))
                .isEmpty();
        assertThat(status(key).statusPages().get(0).slice(0, 2).toHex()).isEqualTo("8101");
        assertThat(status(key).key().revoked()).isEqualTo(indexes.size());
    }

    @Test
    void aRevocationNeedsAKeyThatCountsAndAnIndexInItsList() throws Exception {
        int key = admit();

        assertThat(reasonOf(() -> harness.call(service, new Revoke(key + 1, 0))))
                .isEqualTo(new NoKey(key + 1));
        for (int index : List.of(-1, CertificateRecords.LIST_SIZE, Integer.MIN_VALUE)) {
            assertThat(reasonOf(() -> harness.call(service, new Revoke(key, index))))
                    .isEqualTo(new NoIndex(index));
        }
        harness.advance(YEAR.multipliedBy(2));
        assertThat(reasonOf(() -> harness.call(service, new Revoke(key, 0)))).isEqualTo(new KeyExpired(key));
    }

    @Test
    void aRevokerWhoseAmountIsUsedUpCanStillReportATheftAndAnOrderCanStillRevoke() throws Exception {
        int key = admit();
        limit(service, Certificates.REVOKER, 2);
        harness.call(service, new Revoke(key, 1));
        harness.call(service, new Revoke(key, 1));
        assertThat(harness.events()).isEmpty();
        harness.call(service, new Revoke(key, 2));

        assertThatExceptionOfType(ContractRevert.class).isThrownBy(() -> harness.call(service, new Revoke(key, 3)));
        order(new Revoke(key, 3));
        assertThatExceptionOfType(ContractRevert.class).isThrownBy(() -> harness.call(service, new ReportStolen(key)));
        order(new ReportStolen(key));
        assertThat(status(key).key().revoked()).isEqualTo(3);
    }

    @Test
    void anOfficeCanBeAMereRevoker() throws Exception {
        int key = admit();
        ApprovalsContract.Office desk = new ApprovalsContract.Office("desk", "delft");
        harness.grant(desk.account(), Certificates.REVOKER, "delft");

        harness.order(desk, new Revoke(key, 5));

        assertThat(status(key).isRevoked(5)).isTrue();
    }

    @Test
    void theAmountOfACertifierBoundsItsShareOfTheCatalogue() throws Exception {
        limit(OFFICE.account(), Certificates.CERTIFIER, 3);
        int key = admit();
        order(new Define(extract("delft", NAME, BORN)));
        order(new ReportStolen(key));
        order(new Vouch(key, hashes(0, 1)));
        order(new Vouch(key, hashes(1, 2))); // on the same page

        assertThatExceptionOfType(ContractRevert.class).isThrownBy(this::admit);
    }

    @Test
    void vouchersAreForAStolenKeyOnlyAndFillPageAfterPage() throws Exception {
        int key = admit();
        assertThat(reasonOf(() -> order(new Vouch(key, hashes(0, 1))))).isEqualTo(new NotStolen(key));
        harness.call(service, new ReportStolen(key));

        for (int from = 0; from < 1_200; from += 240) {
            order(new Vouch(key, hashes(from, from + 240)));
        }

        assertThat(status(key).vouchers())
                .containsExactly(new Vouchers(hashes(0, 1_000)), new Vouchers(hashes(1_000, 1_200)));
        assertThat(status(key).isVouched(hash(1_199))).isTrue();
        assertThat(status(key).isVouched(hash(1_200))).isFalse();
    }
}
