package org.tallystick.certificates.contract;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.tallystick.certificates.contract.CertificateRecords.AdmitKey;
import org.tallystick.certificates.contract.CertificateRecords.Definition;
import org.tallystick.certificates.contract.CertificateRecords.Everything;
import org.tallystick.certificates.contract.CertificateRecords.Field;
import org.tallystick.certificates.contract.CertificateRecords.KeyStatus;
import org.tallystick.certificates.contract.CertificateRecords.KeyTerms;
import org.tallystick.certificates.contract.CertificateRecords.ValueType;
import org.tallystick.certificates.contract.CertificateRecords.Wording;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Reason;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.approvals.ApprovalsContract;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.testkit.ContractTestHarness;

/** A town on a test harness, with an office that certifies and a service that revokes. */
abstract class CertifiersFixture {
    static final ApprovalsContract.Office OFFICE = new ApprovalsContract.Office("officer", "delft");
    static final Wording WORDS = new Wording("Uittreksel", "Extract");
    static final Field NAME = Field.identifying("name", WORDS, ValueType.TEXT);
    static final Field BORN = Field.identifying("birth_date", WORDS, ValueType.DATE);
    static final Duration YEAR = Duration.ofDays(365);

    final ContractTestHarness harness = new ContractTestHarness(new Certificates());
    final AccountId service = harness.grant(harness.account("service"), Certificates.REVOKER, "delft");
    private int keys;

    CertifiersFixture() {
        harness.grant(OFFICE.account(), Certificates.CERTIFIER, "delft");
    }

    static Definition extract(String issuer, Field... fields) {
        return new Definition(issuer, "extract", WORDS, WORDS, List.of(fields), YEAR);
    }

    static Hash hash(int number) {
        return Sha256.hash(Bytes.utf8("number " + number));
    }

    static List<Hash> hashes(int from, int to) {
        return IntStream.range(from, to).mapToObj(CertifiersFixture::hash).toList();
    }

    /** A new key that signs for a year, and expires after two. */
    KeyTerms terms(String issuer) {
        Instant now = harness.now();
        keys++;
        Bytes point = Bytes.fromHex("02" + hash(keys).toHex());
        return new KeyTerms(
                issuer, point, now, now.plus(YEAR), now.plus(YEAR).plus(YEAR), "https://delft.example", List.of());
    }

    <R> R order(Call<R> call) throws ContractRevert {
        return harness.order(OFFICE, call);
    }

    int admit() throws ContractRevert {
        return order(new AdmitKey(terms("delft")));
    }

    KeyStatus status(int key) throws ContractRevert {
        return harness.query(new Everything()).key(key).orElseThrow();
    }

    void limit(AccountId account, String role, long amount) throws ContractRevert {
        AccessContract.Terms upTo = new AccessContract.Terms(Optional.empty(), Amount.of(amount));
        harness.decide(new AccessContract.Grant(new AccessContract.Holder(role, account, "delft"), upTo));
    }

    static Reason reasonOf(ThrowingCallable call) {
        return assertThatExceptionOfType(ContractRevert.class)
                .isThrownBy(call)
                .actual()
                .reason()
                .orElseThrow();
    }
}
