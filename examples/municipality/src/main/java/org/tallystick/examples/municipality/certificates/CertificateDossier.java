package org.tallystick.examples.municipality.certificates;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.tallystick.application.Dossiers;
import org.tallystick.application.Dossiers.Index;
import org.tallystick.certificates.IssuedCertificate;
import org.tallystick.certificates.contract.CertificateRecords.Field;
import org.tallystick.certificates.contract.CertificateRecords.Revoke;
import org.tallystick.crypto.Sha256;
import org.tallystick.examples.municipality.Town;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/**
 * The town's record of a certificate, for reprinting, revocation and vouching. It is the only link between a status index and a
 * person.
 *
 * @param kind its number on the ledger
 * @param subject the values by which an officer finds it
 * @param values with the derived answers
 */
record CertificateDossier(
        int kind,
        String subject,
        Map<String, String> values,
        Instant issuedAt,
        IssuedCertificate issued,
        CertificateDelivery delivery) {
    static final Index<CertificateDossier> BY_BSN = Index.of(
            CertificateDossier.class,
            "bsn",
            dossier -> dossier.delivery().bsn().stream().toList());

    static final Index<CertificateDossier> BY_KEY = Index.of(
            CertificateDossier.class, "key", dossier -> List.of(dossier.issued().key()));

    static final Index<CertificateDossier> BY_LAST_YEAR = Index.of(
            CertificateDossier.class,
            "last year",
            dossier -> List.of(Town.day(dossier.issued().validUntil()).getYear()));

    static final Dossiers.Kind<CertificateDossier> KIND = Dossiers.Kind.of(CertificateDossier.class)
            .with(BY_BSN)
            .with(BY_KEY)
            .with(BY_LAST_YEAR)
            .searchedBy(dossier -> List.of(dossier.subject()));

    /** Returns the identifying values, falling back to the first value. Never the address, which can become secret. */
    static String subjectOf(List<Field> all, Map<String, String> values) {
        List<Field> fields = all.stream()
                .filter(field -> !field.name().equals(RegisterSource.ADDRESS.fieldName()))
                .toList();
        String identifying = fields.stream()
                .filter(Field::identifies)
                .map(field -> values.get(field.name()))
                .collect(Collectors.joining(", "));
        return identifying.isEmpty() && !fields.isEmpty()
                ? values.get(fields.get(0).name())
                : identifying;
    }

    /** Returns the id of the dossier that answers a request or an order. */
    static Hash idFor(Hash request) {
        return Sha256.hash(Bytes.utf8("certificate for the request " + request.toHex()));
    }

    Revoke revocation() {
        return new Revoke(issued.key(), issued.index());
    }

    @Override
    public String toString() {
        return "a certificate of kind " + kind;
    }
}
