package org.tallystick.contracts.certificate;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Reason;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.approvals.ApprovalsContract;
import org.tallystick.contracts.certificate.CertificateRecords.AdmitKey;
import org.tallystick.contracts.certificate.CertificateRecords.Definition;
import org.tallystick.contracts.certificate.CertificateRecords.Everything;
import org.tallystick.contracts.certificate.CertificateRecords.Field;
import org.tallystick.contracts.certificate.CertificateRecords.KeyStatus;
import org.tallystick.contracts.certificate.CertificateRecords.KeyTerms;
import org.tallystick.contracts.certificate.CertificateRecords.ValueType;
import org.tallystick.contracts.certificate.CertificateRecords.Wording;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.testkit.ContractBench;

/** A town on a bench, with an office that certifies and a service that revokes. */
abstract class CertifiersBench {
    static final ApprovalsContract.Office OFFICE = new ApprovalsContract.Office("officer", "delft");
    static final Wording WORDS = new Wording("Uittreksel", "Extract");
    static final Field NAME = Field.identifying("name", WORDS, ValueType.TEXT);
    static final Field BORN = Field.identifying("birth_date", WORDS, ValueType.DATE);
    static final Duration YEAR = Duration.ofDays(365);

    final ContractBench bench = new ContractBench(new Certificates());
    final AccountId service = bench.grant(bench.account("service"), Certificates.REVOKER, "delft");
    private int keys;

    CertifiersBench() {
        bench.grant(OFFICE.account(), Certificates.CERTIFIER, "delft");
    }

    static Definition extract(String issuer, Field... fields) {
        return new Definition(issuer, "extract", WORDS, WORDS, List.of(fields), YEAR);
    }

    static Hash hash(int number) {
        return Sha256.hash(Bytes.utf8("number " + number));
    }

    static List<Hash> hashes(int from, int to) {
        return IntStream.range(from, to).mapToObj(CertifiersBench::hash).toList();
    }

    /** A new key that signs for a year, and expires after two. */
    KeyTerms terms(String issuer) {
        Instant now = bench.now();
        keys++;
        Bytes point = Bytes.fromHex("02" + hash(keys).toHex());
        return new KeyTerms(
                issuer, point, now, now.plus(YEAR), now.plus(YEAR).plus(YEAR), "https://delft.example", List.of());
    }

    <R> R order(Call<R> call) throws ContractRevert {
        return bench.order(OFFICE, call);
    }

    int admit() throws ContractRevert {
        return order(new AdmitKey(terms("delft")));
    }

    KeyStatus status(int key) throws ContractRevert {
        return bench.query(new Everything()).key(key).orElseThrow();
    }

    void limit(AccountId account, String role, long amount) throws ContractRevert {
        AccessContract.Terms upTo = new AccessContract.Terms(Optional.empty(), Amount.of(amount));
        bench.decide(new AccessContract.Grant(new AccessContract.Holder(role, account, "delft"), upTo));
    }

    static Reason reasonOf(ThrowingCallable call) {
        return assertThatExceptionOfType(ContractRevert.class)
                .isThrownBy(call)
                .actual()
                .reason()
                .orElseThrow();
    }
}
