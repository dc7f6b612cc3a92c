package org.tallystick.examples.municipality.certificates;

import java.util.ArrayList;
import java.util.List;
import org.tallystick.application.Dossiers;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Kit;
import org.tallystick.application.Operation;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.Orders.OrderKind;
import org.tallystick.application.WriteRequest;
import org.tallystick.contract.Call;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.certificates.CertificateOperations.CertificateLine;
import org.tallystick.examples.municipality.certificates.CertificateOperations.CertificateStanding;
import org.tallystick.examples.municipality.certificates.CertificateOperations.CertificateView;
import org.tallystick.examples.municipality.certificates.CertificateOperations.EraseCertificate;
import org.tallystick.examples.municipality.certificates.CertificateOperations.FindCertificates;
import org.tallystick.examples.municipality.certificates.CertificateOperations.RevokeCertificates;
import org.tallystick.model.Hash;

/** Finds, revokes and erases the certificates that the town has issued. */
record CertificateRegister(Kit kit) {
    static final OrderKind ERASING = OrderKind.of("erase-certificates", Town.CERTIFICATE_OFFICER);

    private static final int MAX_RESULTS = 50;

    /** No dossier outlives the mandate's retention period. */
    private static final int RETENTION_YEARS = 10;

    List<CertificateLine> find(FindCertificates operation) {
        List<Version<CertificateDossier>> found = operation.search().isBlank()
                ? kit.dossiers()
                        .newest(CertificateDossier.class, 0, MAX_RESULTS)
                        .versions()
                : kit.dossiers().search(CertificateDossier.class, operation.search(), MAX_RESULTS);
        return found.stream().map(TownCatalogue.of(kit)::lineOf).toList();
    }

    CertificateView show(Hash id) {
        Version<CertificateDossier> version = get(id);
        return TownCatalogue.of(kit).viewOf(version);
    }

    /** If a revocation races with a renewal, the later one fails. Otherwise the new certificate would stay valid. */
    void revoke(RevokeCertificates operation, WriteRequest request) {
        List<Version<CertificateDossier>> versions =
                operation.ids().stream().distinct().map(this::get).toList();
        TownCatalogue catalogue = TownCatalogue.of(kit);
        Operation.require(!versions.stream().allMatch(version -> hasEnded(catalogue, version)), "NothingToDo");
        List<Call<?>> calls = new ArrayList<>();
        for (Version<CertificateDossier> version : versions) {
            CertificateDossier dossier = version.value();
            if (mayBeRenewed(catalogue, dossier)) { // a new version invalidates an in-flight renewal
                request.file(version.revise(dossier), dossier.revocation());
            } else if (!hasEnded(catalogue, version)) {
                calls.addAll(List.of(kit.dossiers().whileCurrent(version), dossier.revocation()));
            }
        }
        request.callTogether(calls);
    }

    private static boolean mayBeRenewed(TownCatalogue catalogue, CertificateDossier dossier) {
        CertificateStanding standing = catalogue.standingOf(dossier.issued());
        return dossier.holderKey().isPresent()
                && (standing == CertificateStanding.VOUCHED || standing == CertificateStanding.KEY_STOLEN);
    }

    /** A certificate can no longer be revoked once its dossier is erased. */
    Draft erase(EraseCertificate operation, WriteRequest request) {
        Version<CertificateDossier> version = get(operation.id());
        Operation.require(hasEnded(TownCatalogue.of(kit), version), "CertificateNotEnded");
        return request.prepare(ERASING, kit.dossiers().erasure(List.of(operation.id())));
    }

    Draft eraseExpired(WriteRequest request) {
        int thisYear = Town.day(kit.now()).getYear();
        List<Hash> ids = new ArrayList<>();
        for (int year = thisYear - RETENTION_YEARS; year < thisYear && ids.size() < Dossiers.MAX_PAGE; year++) {
            kit.dossiers()
                    .lookup(CertificateDossier.BY_LAST_YEAR, year, 0, Dossiers.MAX_PAGE - ids.size())
                    .versions()
                    .forEach(version -> ids.add(version.id()));
        }
        Operation.require(!ids.isEmpty(), "NoExpiredCertificates");
        return request.prepare(ERASING, kit.dossiers().erasure(ids));
    }

    private Version<CertificateDossier> get(Hash id) {
        return kit.dossiers().get(id, CertificateDossier.class);
    }

    private static boolean hasEnded(TownCatalogue catalogue, Version<CertificateDossier> version) {
        CertificateStanding standing = catalogue.standingOf(version.value().issued());
        return standing == CertificateStanding.REVOKED || standing == CertificateStanding.EXPIRED;
    }
}
