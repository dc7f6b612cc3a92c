package org.tallystick.application.internal;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.tallystick.application.DossierContract;
import org.tallystick.application.DossierContract.DossierId;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Operation;
import org.tallystick.application.Orders;
import org.tallystick.application.Orders.Step;
import org.tallystick.application.Request;
import org.tallystick.application.Secrets;
import org.tallystick.application.SignedInResident;
import org.tallystick.application.Staff;
import org.tallystick.application.WriteRequest;
import org.tallystick.application.internal.DossierWriter.Filer;
import org.tallystick.contract.Call;
import org.tallystick.contract.approvals.ApprovalsContract;
import org.tallystick.contract.approvals.ApprovalsContract.Office;
import org.tallystick.contract.approvals.ApprovalsContract.PrepareOrder;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/** A write request whose signature has been verified. */
final class SignedRequest extends ServiceClerk implements WriteRequest {
    private final Request from;

    SignedRequest(RunningKit kit, Request from, Filer filer) {
        super(kit, filer);
        this.from = from;
    }

    @Override
    public AccountId caller() {
        return from.caller();
    }

    @Override
    public List<String> origin() {
        return from.origin();
    }

    @Override
    public Optional<Staff> staff() {
        return from.staff();
    }

    @Override
    public SignedInResident resident() {
        return from.resident();
    }

    /** The service chooses the statement's number and the order's expiry, so the order id is known before signing. */
    @Override
    public Orders.Draft prepare(Orders.OrderKind kind, List<Step> steps) {
        kit().requireRegistered(kind);
        Operation.require(filer().entered().isPresent() && kit().hasRole(caller(), kind.role()), "NotAllowed");
        Operation.require(!steps.isEmpty(), "NothingToDo");
        Operation.require(steps.size() <= Orders.MAX_STEPS, "TooLarge");
        List<ApprovalsContract.Step> encoded = steps.stream()
                .map(step ->
                        ApprovalsContract.Step.of(step.calls(), kit().ledger().state()::codec))
                .toList();
        Instant expiresAt = kit().now().plus(kind.openFor());
        PrepareOrder statement = new PrepareOrder(
                new Office(kind.role(), kit().organisation(), kind.approverRole()),
                kind.name(),
                ApprovalsContract.hashOf(encoded),
                encoded.size(),
                expiresAt,
                Secrets.random().word(0) & Long.MAX_VALUE,
                expiresAt,
                Optional.empty());
        Hash order = statement.id(kit().ledger().chainId(), caller());
        file(
                Edit.create(order, new FiledOrder(statement, caller())).withFile(FiledOrder.encode(encoded)),
                trackingCall(order));
        return new Orders.Draft(order);
    }

    /** Returns the call that links an order to this request's journal entry and starts tracking it. */
    Call<?> trackingCall(Hash order) {
        return new DossierContract.FollowOrder(
                new DossierId(kit().organisation(), order),
                filer().entered().orElseThrow(() -> Operation.rejection("NotAllowed")));
    }
}
