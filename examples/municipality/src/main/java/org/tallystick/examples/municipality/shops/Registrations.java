package org.tallystick.examples.municipality.shops;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.api.RevertedException;
import org.tallystick.application.DossierContract;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Operation;
import org.tallystick.application.PrintedCode;
import org.tallystick.application.WriteRequest;
import org.tallystick.contract.Call;
import org.tallystick.contract.Signed;
import org.tallystick.contract.members.MembersContract.ChooseOrganisation;
import org.tallystick.contract.members.MembersContract.OrganisationChoice;
import org.tallystick.crypto.Sha256;
import org.tallystick.examples.municipality.Business;
import org.tallystick.examples.municipality.PendingDraftLimiter;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.shops.ShopOperations.RegisterShop;
import org.tallystick.examples.municipality.shops.ShopOperations.TurnDownShops;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/**
 * Handles shop registration. Pending slots are shared fairly among origins, and an invitation bypasses a full queue.
 * Registrations are immutable, so the approver sees what the preparer saw.
 */
final class Registrations {
    /** An invitation's dossier. Its id is derived from the code. */
    record ShopInvitation(Optional<AccountId> usedBy) {}

    private static final char INVITATION_KIND = 'N';
    private static final Duration INVITATION_LIFETIME = Duration.ofDays(14);

    private final Town town;
    private final PendingDraftLimiter limiter =
            new PendingDraftLimiter(ShopOperations.MAX_WAITING, "RegistrationsFull");

    /** Admits one registration at a time. Other callers must retry, so they do not block a thread. */
    private final Semaphore registrationPermit = new Semaphore(1);

    Registrations(Town town) {
        this.town = town;
    }

    void register(RegisterShop operation, WriteRequest request) {
        Edit<Business> registration = Edit.create(request.caller().hash(), ShopForm.first(operation.details()));
        Optional<ChooseOrganisation> choice = operation.choice().map(signed -> choosing(signed, request.caller()));
        if (operation.invitation().isPresent()) {
            Version<ShopInvitation> invitation = unused(operation.invitation().get());
            requireNew(request.caller());
            request.file(invitation.revise(new ShopInvitation(Optional.of(request.caller()))));
            draft(registration, choice, request);
            return;
        }
        // also checked before taking the permit, so that a rejected caller delays no other
        requireNew(request.caller());
        limiter.take(
                registration.id(),
                request,
                () -> ShopRegister.registrations(town),
                () -> join(registration, choice, request));
    }

    private void join(Edit<Business> registration, Optional<ChooseOrganisation> choice, WriteRequest request) {
        if (!registrationPermit.tryAcquire()) {
            throw new LedgerBusyException("another shop is registering; try again");
        }
        try {
            requireNew(request.caller());
            draft(registration, choice, request);
        } finally {
            registrationPermit.release();
        }
    }

    /** Included in the transaction that first reveals the shop's account to other organisations. */
    private ChooseOrganisation choosing(Signed<OrganisationChoice> signed, AccountId caller) {
        Operation.require(
                signed.signer().equals(caller)
                        && signed.statement().organisation().equals(town.id().name()),
                "NotAllowed");
        Operation.require(town.kit().isSigned(signed, ChooseOrganisation.class), "WrongSignature");
        Operation.require(town.kit().now().isBefore(signed.statement().validUntil()), "RequestExpired");
        return new ChooseOrganisation(signed);
    }

    /**
     * A reverted transaction uses the town's quota without occupying a slot. To stop a client from repeating it, a choice that
     * only the ledger rejects, such as one with a used number, is omitted.
     */
    private static void draft(Edit<Business> registration, Optional<ChooseOrganisation> choice, WriteRequest request) {
        try {
            request.draft(registration, choice.stream().toArray(Call<?>[]::new));
        } catch (RevertedException e) {
            if (choice.isEmpty()) {
                throw e;
            }
            request.draft(registration);
        }
    }

    private void requireNew(AccountId caller) {
        Operation.require(
                town.shop(caller).isEmpty()
                        && ShopRegister.registration(town, caller).isEmpty(),
                "AlreadyRegistered");
    }

    String invite(WriteRequest request) {
        PrintedCode code = PrintedCode.random(INVITATION_KIND);
        request.file(Edit.create(idOf(code), new ShopInvitation(Optional.empty())));
        return code.text();
    }

    private Version<ShopInvitation> unused(String typed) {
        return PrintedCode.parse(typed)
                .flatMap(code -> town.dossiers().find(idOf(code), ShopInvitation.class))
                .filter(invitation -> invitation.value().usedBy().isEmpty())
                .filter(invitation -> town.kit().now().isBefore(invitation.at().plus(INVITATION_LIFETIME)))
                .orElseThrow(() -> Operation.rejection("WrongInvitation"));
    }

    private static Hash idOf(PrintedCode code) {
        return Sha256.hash(Bytes.utf8("shop invitation " + code.text()));
    }

    void turnDown(TurnDownShops operation, WriteRequest request) {
        List<DossierContract.Discard> discards = operation.shops().stream()
                .distinct()
                .flatMap(shop -> ShopRegister.registration(town, shop).stream())
                .map(draft -> new DossierContract.Discard(new DossierContract.VersionId(
                        new DossierContract.DossierId(town.id().name(), draft.id()), draft.number())))
                .toList();
        Operation.require(!discards.isEmpty(), "NoRegistration");
        request.callEach(discards);
    }
}
