package org.tallystick.examples.municipality.certificates;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.tallystick.application.DossierContract.Discard;
import org.tallystick.application.DossierContract.DossierId;
import org.tallystick.application.DossierContract.VersionId;
import org.tallystick.application.Dossiers;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Kit;
import org.tallystick.application.Operation;
import org.tallystick.application.PendingTask;
import org.tallystick.application.Request;
import org.tallystick.application.WriteRequest;
import org.tallystick.certificates.contract.CertificateRecords.Kind;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.PendingDraftLimiter;
import org.tallystick.examples.municipality.TypedText;
import org.tallystick.examples.municipality.Versions;
import org.tallystick.examples.municipality.certificates.CertificateOperations.AnswerCertificateRequest;
import org.tallystick.examples.municipality.certificates.CertificateOperations.AskForCertificate;
import org.tallystick.examples.municipality.certificates.CertificateOperations.CertificateView;
import org.tallystick.examples.municipality.certificates.CertificateOperations.CollectCertificate;
import org.tallystick.examples.municipality.certificates.CertificateOperations.Collected;
import org.tallystick.examples.municipality.certificates.CertificateOperations.RequestOutcome;
import org.tallystick.examples.municipality.certificates.CertificateOperations.TurnDownCertificateRequests;
import org.tallystick.examples.municipality.certificates.CertificateOperations.WaitingRequest;
import org.tallystick.examples.municipality.register.PopulationRegister;
import org.tallystick.model.Hash;

/**
 * Handles certificate requests without sign-in. Any key can request in any name, so a request is no proof of identity. Its
 * certificate is therefore only printed, and posted to the registered address. The request queue is shared fairly among origins.
 */
record CertificateRequests(
        Kit kit, PopulationRegister register, CertificateIssuance issuing, PendingDraftLimiter limiter) {
    static final Duration REQUEST_TTL = Duration.ofDays(14);

    private static final int MAX_NAME_LENGTH = 100;

    CertificateRequests(Organisation organisation, CertificateIssuance issuing) {
        this(
                organisation.kit(),
                organisation.register(),
                issuing,
                new PendingDraftLimiter(CertificateOperations.MAX_WAITING, "CertificateRequestsFull"));
    }

    /** Does not query the register, so that the response says nothing about a BSN. */
    Hash ask(AskForCertificate operation, WriteRequest request) {
        TownCatalogue.of(kit).requireLatest(operation.kind());
        String name = TypedText.required(operation.name(), MAX_NAME_LENGTH);
        String bsn = RegisterExtract.checkedBsn(operation.bsn());
        Edit<CertificateRequest> edit =
                Edit.create(new CertificateRequest(operation.kind(), name, bsn, request.caller()));
        limiter.take(edit.id(), request, this::waiting, () -> request.draft(edit));
        return edit.id();
    }

    /** Reads the request before its result. Otherwise a concurrent decision could hide both, and the phone would stop polling. */
    Collected collect(CollectCertificate operation, Request request) {
        boolean waits = find(operation.request())
                .filter(found -> found.value().asker().equals(request.caller()))
                .isPresent();
        Optional<Version<CertificateDossier>> answered = kit.dossiers()
                .find(CertificateDossier.idFor(operation.request()), CertificateDossier.class)
                .filter(found -> found.value().delivery().asker().equals(Optional.of(request.caller())));
        if (answered.isEmpty()) {
            return new Collected(waits ? RequestOutcome.WAITING : RequestOutcome.ENDED, Optional.empty());
        }
        // No officer has identified the requester of a paper certificate, so that key must not learn what was printed.
        return answered.get().value().delivery().holderKey().isEmpty()
                ? new Collected(RequestOutcome.PRINTED, Optional.empty())
                : new Collected(RequestOutcome.DELIVERED, answered.map(TownCatalogue.of(kit)::viewOf));
    }

    List<WaitingRequest> list() {
        return waiting().stream()
                .limit(CertificateOperations.MAX_WAITING)
                .map(CertificateRequests::viewOf)
                .toList();
    }

    List<PendingTask> pendingTasks() {
        return PendingTask.ofAll(
                "CertificateRequests",
                "desk/",
                waiting().stream().map(Version::at).toList());
    }

    private static WaitingRequest viewOf(Version<CertificateRequest> version) {
        CertificateRequest certificateRequest = version.value();
        return new WaitingRequest(
                version.id(),
                certificateRequest.kind(),
                certificateRequest.name(),
                certificateRequest.bsn(),
                version.at());
    }

    /** If two officers respond concurrently, the second gets {@code Overtaken}, as both would file the same dossier. */
    CertificateView answer(AnswerCertificateRequest operation, WriteRequest request) {
        Version<CertificateRequest> version = require(operation.request());
        CertificateRequest asked = version.value();
        TownCatalogue catalogue = TownCatalogue.of(kit);
        Kind kind = catalogue.requireLatest(asked.kind());
        RegisterExtract extract = asked.extract(register, kind).requireRoutine();
        Instant until = issuing.endWithinKey(catalogue, CertificateIssuance.validity(kind, Optional.empty()));
        CertificateIssuance.Unsigned unsigned =
                new CertificateIssuance.Unsigned(kind, extract.values(), until, asked.delivery(extract));
        return catalogue.viewOf(issuing.issue(catalogue, version.id(), unsigned, request, discarding(version)));
    }

    /** Returns a pending request, or rejects the operation. */
    Version<CertificateRequest> require(Hash id) {
        return find(id).orElseThrow(() -> Operation.rejection("NoCertificateRequest"));
    }

    void turnDown(TurnDownCertificateRequests operation, WriteRequest request) {
        List<Discard> discards = operation.ids().stream()
                .distinct()
                .flatMap(id -> find(id).stream())
                .map(this::discarding)
                .toList();
        Operation.require(!discards.isEmpty(), "NoCertificateRequest");
        request.callEach(discards);
    }

    Discard discarding(Version<?> draft) {
        return new Discard(new VersionId(new DossierId(kit.organisation(), draft.id()), draft.number()));
    }

    Optional<Version<CertificateRequest>> find(Hash id) {
        return kit.dossiers().draftOf(id, CertificateRequest.class).filter(this::isPending);
    }

    private List<Version<CertificateRequest>> waiting() {
        return Versions.collectPages(after -> kit.dossiers().drafts(CertificateRequest.class, after, Dossiers.MAX_PAGE))
                .stream()
                .filter(this::isPending)
                .toList();
    }

    private boolean isPending(Version<CertificateRequest> version) {
        return kit.now().isBefore(version.at().plus(REQUEST_TTL));
    }
}
