package org.tallystick.application.internal;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.tallystick.application.Access;
import org.tallystick.application.DossierContract.DossierId;
import org.tallystick.application.DossierContract.HeadOf;
import org.tallystick.application.DossierContract.VersionId;
import org.tallystick.application.KitOperations;
import org.tallystick.application.KitOperations.AboutKit;
import org.tallystick.application.KitOperations.AccountName;
import org.tallystick.application.KitOperations.AccountNames;
import org.tallystick.application.KitOperations.KitFacts;
import org.tallystick.application.KitOperations.ListJournal;
import org.tallystick.application.KitOperations.ListOrders;
import org.tallystick.application.KitOperations.ListPendingTasks;
import org.tallystick.application.KitOperations.OrderCalls;
import org.tallystick.application.KitOperations.OrderStanding;
import org.tallystick.application.KitOperations.ShowChange;
import org.tallystick.application.KitOperations.ShowOrder;
import org.tallystick.application.KitOperations.ShowSteps;
import org.tallystick.application.KitOperations.SubmitApproval;
import org.tallystick.application.KitOperations.SubmitOrder;
import org.tallystick.application.KitOperations.SubmitRejection;
import org.tallystick.application.KitOperations.VersionChange;
import org.tallystick.application.KitOperations.Visibility;
import org.tallystick.application.Operation;
import org.tallystick.application.Orders;
import org.tallystick.application.PendingTask;
import org.tallystick.application.Request;
import org.tallystick.application.WriteRequest;
import org.tallystick.application.internal.VersionChanges.Disclosure;
import org.tallystick.contract.Call;
import org.tallystick.contract.Signed;
import org.tallystick.contract.approvals.ApprovalsContract;
import org.tallystick.contract.approvals.DeviceRecords.IsConfirmed;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/** Registers the {@link KitOperations}. */
record BuiltInOperations(RunningKit kit, ApplicationDefinition definition, Runnable wakeRunner) {
    /** Must be called after the application's definition, which declares the roles. */
    void register() {
        Access oversight = Access.staff(definition.oversightRoles().toArray(String[]::new));
        Access signatories = Access.staff(definition.orderRoles().toArray(String[]::new));
        Access readers = oversight.or(signatories);
        OrderStore orders = kit.ordersOf(kit.responsible());
        VersionChanges changes = new VersionChanges(kit.dossierKinds(), kit.reader(), kit.seen());
        Function<Request, OrderViews> views = request -> new OrderViews(kit, orders, changes, isConfirmed(request));
        AuditQueries lists = new AuditQueries(kit, kit.lists(), orders, changes, definition::isInDepartment);

        // Every write needs this, so it has no rate limit that unknown callers could exhaust. It costs one query.
        definition.read(AboutKit.class, Access.of(caller -> true), this::about);
        definition.read(
                ListPendingTasks.class,
                Access.of(caller -> kit.personOf(caller).isPresent() && definition.hasStaffRole(caller)),
                (operation, request) -> pendingTasks(request));
        definition.read(
                AccountNames.class, readers, (operation, request) -> names(operation, ordersHiddenFrom(request)));
        definition.read(
                ListOrders.class, readers, (operation, request) -> lists.orders(operation, ordersHiddenFrom(request)));
        definition.read(OrderStanding.class, readers, (operation, request) -> visibleOrder(operation.order(), request));
        definition.read(ShowOrder.class, readers, (operation, request) -> {
            visibleOrder(operation.order(), request);
            return views.apply(request).show(operation);
        });
        definition.read(ShowSteps.class, readers, (operation, request) -> {
            visibleOrder(operation.order(), request);
            return views.apply(request).steps(operation);
        });
        definition.read(OrderCalls.class, readers, (operation, request) -> {
            visibleOrder(operation.order(), request);
            return views.apply(request).calls(operation);
        });
        definition.read(
                ListJournal.class, oversight, (operation, request) -> lists.journal(operation, hiddenFrom(request)));
        definition.read(ShowChange.class, oversight, (operation, request) -> change(changes, operation, request));

        definition.voidWrite(SubmitOrder.class, signatories, (write, request) -> {
            Hash order = write.signed().statement().id(kit.ledger().chainId(), request.caller());
            requireCalls(order);
            relay(request, write.signed(), order, new ApprovalsContract.Prepare(write.signed()));
        });
        definition.voidWrite(SubmitApproval.class, signatories, (write, request) -> {
            Hash order = write.signed().statement().order();
            requireCalls(order);
            checkApprover(order, request);
            relay(request, write.signed(), order, new ApprovalsContract.Approve(write.signed()));
        });
        definition.voidWrite(
                SubmitRejection.class,
                signatories,
                (write, request) -> relay(
                        request,
                        write.signed(),
                        write.signed().statement().order(),
                        new ApprovalsContract.Reject(write.signed())));
    }

    private void checkApprover(Hash order, Request request) {
        kit.orders()
                .find(order)
                .ifPresent(content -> kit.orderKind(content.summary().kind())
                        .ifPresent(kind -> kind.approverCheck()
                                .accept(content, request.staff().orElseThrow())));
    }

    /** Tasks contain no personal data, so the dossiers that were counted for them are not journalled. */
    private List<PendingTask> pendingTasks(Request request) {
        return kit.seen().into(new HashSet<>(), () -> kit.workQueue().tasksOf(request.caller()));
    }

    private Department hiddenFrom(Request request) {
        return definition.hiddenFrom(request.caller());
    }

    private Department ordersHiddenFrom(Request request) {
        return definition.ordersHiddenFrom(request.caller());
    }

    /** An order of another department is rejected like an unknown order. */
    private Orders.Summary visibleOrder(Hash order, Request request) {
        return kit.ordersOf(kit.responsible())
                .summary(order)
                .filter(summary -> !ordersHiddenFrom(request)
                        .roles()
                        .contains(summary.office().role()))
                .orElseThrow(() -> Operation.rejection("NotFound"));
    }

    /** The sign-in key can fabricate a user with any role, so private dossiers are shown only on a confirmed device. */
    private boolean isConfirmed(Request request) {
        return kit.query(new IsConfirmed(kit.organisation(), request.caller()));
    }

    private VersionChange change(VersionChanges changes, ShowChange operation, Request request) {
        DossierId dossier = new DossierId(kit.responsible(), operation.dossier());
        VersionId version = new VersionId(dossier, operation.version());
        Operation.require(operation.version() > 0, "NotFound");
        Operation.require(
                changes.kindOf(version)
                        .filter(hiddenFrom(request).kinds()::contains)
                        .isEmpty(),
                "NotAllowed");
        VersionChange change =
                changes.of(version, Disclosure.OPTED_IN).orElseThrow(() -> Operation.rejection("NotFound"));
        if (change.kind().equals(Optional.of(FiledOrder.class.getSimpleName()))) {
            visibleOrder(operation.dossier(), request);
        }
        Operation.require(
                change.visibility() != Visibility.SHOWN
                        || kit.query(new HeadOf(dossier)).orElseThrow().shelf().isListed()
                        || isConfirmed(request),
                "NotConfirmed");
        return change;
    }

    private KitFacts about(AboutKit operation, Request request) {
        return new KitFacts(
                kit.organisation(), kit.responsible(), kit.service(), kit.now(), definition.writes(), request.staff());
    }

    private List<AccountName> names(AccountNames operation, Department hidden) {
        return operation.accounts().stream()
                .flatMap(account -> nameOf(account, hidden).map(name -> new AccountName(account, name)).stream())
                .toList();
    }

    private Optional<String> nameOf(AccountId account, Department hidden) {
        return kit.query(new ApprovalsContract.PersonOf(kit.responsible(), account))
                .map(person -> kit.staff(kit.responsible(), person).name())
                .or(() -> kit.reader()
                        .status(new DossierId(kit.responsible(), account.hash()), 0)
                        .filter(status -> status.head().shelf().isListed())
                        .flatMap(kit.reader()::read)
                        .filter(version -> !hidden.kinds()
                                .contains(version.value().getClass().getSimpleName()))
                        .flatMap(version -> kit.dossierKinds().titleOf(version.value())));
    }

    /** The service relays a signature only for calls that it can show to the approver and the auditor. */
    private void requireCalls(Hash order) {
        Operation.require(kit.ordersOf(kit.organisation()).content(order).isPresent(), "NotFound");
    }

    private void relay(WriteRequest request, Signed<?> signed, Hash order, Call<?> call) {
        Operation.require(signed.signer().equals(request.caller()), "NotAllowed");
        request.callTogether(List.of(call, ((SignedRequest) request).trackingCall(order)));
        wakeRunner.run();
    }
}
