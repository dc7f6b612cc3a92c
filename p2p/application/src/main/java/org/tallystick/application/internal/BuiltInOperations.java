package org.tallystick.application.internal;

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
import org.tallystick.application.Request;
import org.tallystick.application.WriteRequest;
import org.tallystick.contract.Call;
import org.tallystick.contract.Signed;
import org.tallystick.contract.approvals.ApprovalsContract;
import org.tallystick.contract.approvals.DeviceRecords.IsConfirmed;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/** Registers the {@link KitOperations}. */
record BuiltInOperations(RunningKit kit, Blueprint blueprint, Runnable wakeRunner) {
    /** Call this after the application's own definition, which names the roles. */
    void register() {
        Access oversight = Access.staff(blueprint.oversightRoles().toArray(String[]::new));
        Access signatories = Access.staff(blueprint.orderRoles().toArray(String[]::new));
        Access readers = oversight.or(signatories);
        OrderStore orders = kit.ordersOf(kit.responsible());
        VersionChanges changes = new VersionChanges(kit.catalogue(), kit.reader(), kit.seen());
        Function<Request, OrderViews> views = request -> new OrderViews(kit, orders, changes, isConfirmed(request));
        AuditLists lists = new AuditLists(kit, kit.lists(), orders);

        // No write can be signed without this, so it has no limit that strangers could use up. It costs one query.
        blueprint.read(AboutKit.class, Access.of(caller -> true), this::about);
        blueprint.read(AccountNames.class, readers, (asked, request) -> names(asked));
        blueprint.read(ListOrders.class, readers, (asked, request) -> lists.orders(asked, ordersHiddenFrom(request)));
        blueprint.read(OrderStanding.class, readers, (asked, request) -> overseen(asked.order(), request));
        blueprint.read(ShowOrder.class, readers, (asked, request) -> {
            overseen(asked.order(), request);
            return views.apply(request).show(asked);
        });
        blueprint.read(ShowSteps.class, readers, (asked, request) -> {
            overseen(asked.order(), request);
            return views.apply(request).steps(asked);
        });
        blueprint.read(OrderCalls.class, readers, (asked, request) -> {
            overseen(asked.order(), request);
            return views.apply(request).calls(asked);
        });
        blueprint.read(ListJournal.class, oversight, (asked, request) -> lists.journal(asked, hiddenFrom(request)));
        blueprint.read(ShowChange.class, oversight, (asked, request) -> change(changes, asked, request));

        blueprint.act(SubmitOrder.class, signatories, (write, request) -> {
            Hash order = write.signed().statement().id(kit.ledger().chainId(), request.caller());
            requireCalls(order);
            relay(request, write.signed(), order, new ApprovalsContract.Prepare(write.signed()));
        });
        blueprint.act(SubmitApproval.class, signatories, (write, request) -> {
            Hash order = write.signed().statement().order();
            requireCalls(order);
            relay(request, write.signed(), order, new ApprovalsContract.Approve(write.signed()));
        });
        blueprint.act(
                SubmitRejection.class,
                signatories,
                (write, request) -> relay(
                        request,
                        write.signed(),
                        write.signed().statement().order(),
                        new ApprovalsContract.Reject(write.signed())));
    }

    private Department hiddenFrom(Request request) {
        return blueprint.hiddenFrom(request.caller());
    }

    private Department ordersHiddenFrom(Request request) {
        return blueprint.ordersHiddenFrom(request.caller());
    }

    /** An order of another department is refused as an unknown one is. */
    private Orders.Summary overseen(Hash order, Request request) {
        return kit.ordersOf(kit.responsible())
                .summary(order)
                .filter(summary -> !ordersHiddenFrom(request)
                        .roles()
                        .contains(summary.office().role()))
                .orElseThrow(() -> Operation.refusal("NotFound"));
    }

    /** The sign-in key can make up a person with any role, so a private dossier shows only on a confirmed device. */
    private boolean isConfirmed(Request request) {
        return kit.query(new IsConfirmed(kit.organisation(), request.caller()));
    }

    private VersionChange change(VersionChanges changes, ShowChange asked, Request request) {
        DossierId dossier = new DossierId(kit.responsible(), asked.dossier());
        VersionChange change = changes.of(new VersionId(dossier, asked.version()), /* showsPrivate= */ true)
                .orElseThrow(() -> Operation.refusal("NotFound"));
        Operation.require(
                change.kind().filter(hiddenFrom(request).kinds()::contains).isEmpty(), "NotAllowed");
        Operation.require(
                change.visibility() != Visibility.SHOWN
                        || kit.query(new HeadOf(dossier)).orElseThrow().shelf().isListed()
                        || isConfirmed(request),
                "NotConfirmed");
        return change;
    }

    private KitFacts about(AboutKit asked, Request request) {
        return new KitFacts(
                kit.organisation(), kit.responsible(), kit.service(), kit.now(), blueprint.writes(), request.staff());
    }

    private List<AccountName> names(AccountNames asked) {
        return asked.accounts().stream()
                .flatMap(account -> nameOf(account).map(name -> new AccountName(account, name)).stream())
                .toList();
    }

    private Optional<String> nameOf(AccountId account) {
        return kit.query(new ApprovalsContract.PersonOf(kit.responsible(), account))
                .map(person -> kit.staff(kit.responsible(), person).name())
                .or(() -> kit.reader()
                        .status(new DossierId(kit.responsible(), account.hash()), 0)
                        .filter(status -> status.head().shelf().isListed())
                        .flatMap(kit.reader()::read)
                        .flatMap(version -> kit.catalogue().titleOf(version.value())));
    }

    /** The service relays no signature under calls that it cannot show to the second person and to the auditor. */
    private void requireCalls(Hash order) {
        Operation.require(kit.ordersOf(kit.organisation()).content(order).isPresent(), "NotFound");
    }

    private void relay(WriteRequest request, Signed<?> signed, Hash order, Call<?> call) {
        Operation.require(signed.signer().equals(request.caller()), "NotAllowed");
        request.callTogether(List.of(call, ((SignedRequest) request).following(order)));
        wakeRunner.run();
    }
}
