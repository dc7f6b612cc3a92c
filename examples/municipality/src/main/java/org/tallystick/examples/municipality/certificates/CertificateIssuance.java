package org.tallystick.examples.municipality.certificates;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.tallystick.application.Clerk;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Kit;
import org.tallystick.application.Operation;
import org.tallystick.application.WriteRequest;
import org.tallystick.certificates.CertificateHolder;
import org.tallystick.certificates.CertificateIssuer;
import org.tallystick.certificates.CertificateRegistrySnapshot;
import org.tallystick.certificates.CertificateVerdict;
import org.tallystick.certificates.IssuedCertificate;
import org.tallystick.certificates.contract.CertificateRecords.Kind;
import org.tallystick.codec.MalformedException;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.TypedText;
import org.tallystick.examples.municipality.certificates.CertificateOperations.CertificateView;
import org.tallystick.examples.municipality.certificates.CertificateOperations.Certified;
import org.tallystick.examples.municipality.certificates.CertificateOperations.IssueCertificates;
import org.tallystick.examples.municipality.certificates.CertificateOperations.RenewCertificate;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;

/** Signs certificates with the town's newest key. A certificate is returned only after its dossier is filed. Thread-safe. */
final class CertificateIssuance {
    private final Kit kit;
    private final IssuerKeys keys;
    private final SerialNumbers serials;

    /** A certificate that has not been signed yet. */
    private record Unsigned(
            Kind kind,
            Map<String, String> values,
            Instant until,
            Optional<AccountId> asker,
            Optional<Bytes> holderKey) {}

    CertificateIssuance(Kit kit, IssuerKeys keys) {
        this.kit = kit;
        this.keys = keys;
        this.serials = new SerialNumbers(kit);
    }

    List<CertificateView> onPaper(IssueCertificates operation, WriteRequest request) {
        Operation.require(!operation.certified().isEmpty(), "NothingToDo");
        TownCatalogue catalogue = TownCatalogue.of(kit);
        List<Edit<CertificateDossier>> edits = operation.certified().stream()
                .map(certified -> unsigned(catalogue, certified, Optional.empty(), Optional.empty()))
                .map(unsigned -> Edit.create(sign(catalogue, unsigned, request)))
                .toList();
        return request.fileAll(edits).stream().map(catalogue::viewOf).toList();
    }

    /** Builds the dossier for a certificate requested by a resident. The caller must file it. */
    CertificateDossier issueFor(
            TownCatalogue catalogue, CertificateRequest certificateRequest, Certified certified, Clerk clerk) {
        return sign(
                catalogue,
                unsigned(catalogue, certified, Optional.of(certificateRequest.asker()), certificateRequest.holderKey()),
                clerk);
    }

    /**
     * Reissues with the same values and expiry under the current key. Requires vouching, or an attacker who had the server
     * could get a forged dossier signed. The old certificate is revoked, so that a dossier never represents two valid ones.
     */
    CertificateView renew(RenewCertificate operation, WriteRequest request) {
        Version<CertificateDossier> version = kit.dossiers()
                .find(operation.id(), CertificateDossier.class)
                .filter(found -> found.value().asker().equals(Optional.of(request.caller())))
                .orElseThrow(() -> Operation.rejection("NotFound"));
        CertificateDossier old = version.value();
        TownCatalogue catalogue = TownCatalogue.of(kit);
        Unsigned again = copyOfVouched(catalogue, old.issued().paper(), request.caller());
        return catalogue.viewOf(request.file(version.revise(sign(catalogue, again, request)), old.revocation()));
    }

    /**
     * Copies only from the signed text. The rest of the dossier is attested only by the service key, which must not be able to
     * obtain a signature.
     */
    private Unsigned copyOfVouched(TownCatalogue catalogue, String paper, AccountId asker) {
        CertificateVerdict.Shown shown = check(catalogue, paper)
                .filter(CertificateVerdict.Shown::vouched)
                .orElseThrow(() -> Operation.rejection("NothingToDo"));
        Map<String, String> given = new HashMap<>(shown.values());
        shown.kind().definition().fields().stream()
                .filter(field -> field.age().isPresent())
                .forEach(field -> given.remove(field.name()));
        try {
            Optional<Bytes> holderKey = CertificateHolder.keyIn(paper);
            Operation.require(holderKey.isPresent(), "NotFound");
            return new Unsigned(shown.kind(), given, shown.validUntil(), Optional.of(asker), holderKey);
        } catch (MalformedException e) {
            throw new IllegalStateException("cannot parse a text that passed validation", e);
        }
    }

    /** Returns what a verifier would see; empty unless the certificate is valid. */
    private Optional<CertificateVerdict.Shown> check(TownCatalogue catalogue, String paper) {
        CertificateVerdict verdict = CertificateRegistrySnapshot.trusting(
                        kit.ledger().chainId(), 0, catalogue.now(), catalogue.all())
                .check(paper, catalogue.now());
        return verdict.isValid() ? verdict.shown() : Optional.empty();
    }

    private static Unsigned unsigned(
            TownCatalogue catalogue, Certified certified, Optional<AccountId> asker, Optional<Bytes> holderKey) {
        Kind kind = catalogue.requireLatest(certified.kind());
        long maxDays = Math.min(kind.definition().longest().toDays(), CertificateOperations.MAX_DAYS);
        long days = certified.days().map(Long::valueOf).orElse(maxDays);
        Operation.require(days >= 1 && days <= maxDays, "BadValidity", "max", maxDays);
        Map<String, String> values = new HashMap<>(certified.values());
        values.replaceAll((name, typed) -> TypedText.clean(typed));
        return new Unsigned(kind, values, catalogue.now().plus(Duration.ofDays(days)), asker, holderKey);
    }

    private CertificateDossier sign(TownCatalogue catalogue, Unsigned unsigned, Clerk clerk) {
        IssuerKeys.HeldKey key = keys.signing(catalogue).orElseThrow(() -> Operation.rejection("NoSigningKey"));
        Instant expires = key.admitted().terms().expires();
        Operation.require(!unsigned.until().isAfter(expires), "IssuerKeyEndsTooSoon", "expires", expires);
        CertificateIssuer.Request content = new CertificateIssuer.Request(
                unsigned.kind(),
                unsigned.values(),
                unsigned.holderKey(),
                catalogue.now().atZone(Town.ZONE),
                unsigned.until());
        int serial = serials.allocate(key.admitted().number(), clerk);
        try {
            return dossierOf(catalogue, unsigned, key.issuer().issue(serial, content));
        } catch (IllegalArgumentException e) {
            throw Operation.rejection("BadCertificateValues");
        }
    }

    /** The dossier is built from the verification result, so an invalid certificate is never returned. */
    private CertificateDossier dossierOf(TownCatalogue catalogue, Unsigned unsigned, IssuedCertificate issued) {
        CertificateVerdict.Shown shown =
                check(catalogue, issued.paper()).orElseThrow(() -> Operation.rejection("CertificateNotValid"));
        return new CertificateDossier(
                unsigned.kind().number(),
                CertificateDossier.subjectOf(unsigned.kind().definition().fields(), shown.values()),
                shown.values(),
                shown.issuedAt(),
                issued,
                unsigned.asker(),
                unsigned.holderKey());
    }
}
