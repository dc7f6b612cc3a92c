package org.tallystick.examples.municipality.certificates;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Kit;
import org.tallystick.application.Operation;
import org.tallystick.certificates.IssuedCertificate;
import org.tallystick.certificates.contract.CertificateRecords.Catalogue;
import org.tallystick.certificates.contract.CertificateRecords.Definition;
import org.tallystick.certificates.contract.CertificateRecords.Everything;
import org.tallystick.certificates.contract.CertificateRecords.IssuerKey;
import org.tallystick.certificates.contract.CertificateRecords.KeyStatus;
import org.tallystick.certificates.contract.CertificateRecords.Kind;
import org.tallystick.examples.municipality.certificates.CertificateOperations.CertificateKind;
import org.tallystick.examples.municipality.certificates.CertificateOperations.CertificateLine;
import org.tallystick.examples.municipality.certificates.CertificateOperations.CertificateStanding;
import org.tallystick.examples.municipality.certificates.CertificateOperations.CertificateView;
import org.tallystick.examples.municipality.certificates.CertificateOperations.KeyStanding;

/**
 * One issuer's immutable snapshot of the on-chain certificate kinds and keys.
 *
 * @param issuer the organisation whose kinds and keys are selected
 */
record TownCatalogue(String issuer, Catalogue all, Instant now) {
    static TownCatalogue of(Kit kit) {
        return new TownCatalogue(kit.organisation(), kit.query(new Everything()), kit.now());
    }

    /** Returns all versions, oldest first. */
    List<Kind> kinds() {
        return all.kinds().stream()
                .filter(kind -> kind.definition().issuer().equals(issuer))
                .toList();
    }

    Optional<Kind> latest(String name) {
        return kinds().stream()
                .filter(kind -> kind.definition().name().equals(name))
                .max(Comparator.comparingInt(Kind::version));
    }

    /** Returns the latest version, or rejects the operation if there is none. */
    Kind requireLatest(String name) {
        return latest(name).orElseThrow(() -> Operation.rejection("NoCertificateKind"));
    }

    /** The newest first. */
    List<KeyStatus> keys() {
        return all.keys().stream()
                .filter(status -> status.key().terms().issuer().equals(issuer))
                .sorted(Comparator.comparingInt(status -> -status.key().number()))
                .toList();
    }

    Optional<KeyStatus> key(int number) {
        return all.key(number).filter(status -> status.key().terms().issuer().equals(issuer));
    }

    KeyStanding standingOf(IssuerKey key) {
        if (!now.isBefore(key.terms().expires())) {
            return KeyStanding.EXPIRED;
        } else if (key.stolen().isPresent()) {
            return KeyStanding.STOLEN;
        }
        // A key that was retired never signs again, even if this node's clock is behind the ledger's.
        boolean signs = key.signsUntil().equals(key.terms().until()) && key.signsAt(now);
        return signs ? KeyStanding.SIGNING : KeyStanding.RETIRED;
    }

    CertificateStanding standingOf(IssuedCertificate certificate) {
        KeyStatus key = all.key(certificate.key()).orElseThrow();
        if (!now.isBefore(certificate.validUntil()) || key.statusPages().isEmpty()) {
            return CertificateStanding.EXPIRED;
        } else if (key.isRevoked(certificate.index())) {
            return CertificateStanding.REVOKED;
        } else if (key.key().stolen().isEmpty()) {
            return CertificateStanding.VALID;
        }
        return key.isVouched(certificate.fingerprint()) ? CertificateStanding.VOUCHED : CertificateStanding.KEY_STOLEN;
    }

    /** Whether a certificate is revoked or expired. */
    boolean hasEnded(CertificateDossier dossier) {
        CertificateStanding standing = standingOf(dossier.issued());
        return standing == CertificateStanding.REVOKED || standing == CertificateStanding.EXPIRED;
    }

    CertificateKind viewOf(Kind kind) {
        Definition definition = kind.definition();
        return new CertificateKind(
                kind.number(),
                kind.version(),
                latest(definition.name()).equals(Optional.of(kind)),
                definition.name(),
                definition.title(),
                definition.fields(),
                Math.toIntExact(definition.longest().toDays()));
    }

    CertificateLine lineOf(Version<CertificateDossier> version) {
        CertificateDossier dossier = version.value();
        return new CertificateLine(
                version.id(),
                dossier.subject(),
                all.kind(dossier.kind()).orElseThrow().definition().title(),
                dossier.delivery().holderKey().isPresent(),
                dossier.issuedAt(),
                dossier.issued().validUntil(),
                standingOf(dossier.issued()));
    }

    CertificateView viewOf(Version<CertificateDossier> version) {
        CertificateDossier dossier = version.value();
        IssuedCertificate issued = dossier.issued();
        CertificateKind kind = viewOf(all.kind(dossier.kind()).orElseThrow());
        return new CertificateView(
                lineOf(version),
                kind,
                dossier.values(),
                issued.key(),
                issued.paper(),
                issued.sdJwt(),
                dossier.delivery().recipient());
    }
}
