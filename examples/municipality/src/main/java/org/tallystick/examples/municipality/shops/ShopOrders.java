package org.tallystick.examples.municipality.shops;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import org.tallystick.application.Dossiers.Stage;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Operation;
import org.tallystick.application.Orders.Adoption;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.Orders.OrderKind;
import org.tallystick.application.Orders.Step;
import org.tallystick.application.WriteRequest;
import org.tallystick.contract.Call;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contract.members.QuotaRecords.Quota;
import org.tallystick.contract.members.QuotaRecords.SetAccountQuota;
import org.tallystick.contracts.entitlement.SchemeRecords.AdmissionOf;
import org.tallystick.contracts.entitlement.SchemeRecords.Admit;
import org.tallystick.contracts.entitlement.SchemeRecords.Dismiss;
import org.tallystick.contracts.entitlement.SchemeRecords.Reinstate;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.examples.municipality.Business;
import org.tallystick.examples.municipality.Schemes.SchemeView;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.Versions;
import org.tallystick.examples.municipality.shops.ShopOperations.AdmitShop;
import org.tallystick.examples.municipality.shops.ShopOperations.ChangeShop;
import org.tallystick.examples.municipality.shops.ShopOperations.DismissShop;
import org.tallystick.examples.municipality.shops.ShopOperations.EraseRegistration;
import org.tallystick.examples.municipality.shops.ShopOperations.ReinstateShop;
import org.tallystick.model.AccountId;

/** Prepares shop-related orders. */
final class ShopOrders {
    /** One shop's limit within the town's quota. Without it a shop could block all payments, and the order that removes it. */
    static final Quota QUOTA = new Quota(32L << 20, 1L << 30);

    private final Town town;
    private final Screening screening;
    private final OrderKind admitting;
    private final OrderKind dismissing;
    private final OrderKind reinstating;
    private final OrderKind changing;
    private final OrderKind erasing;

    ShopOrders(Town town) {
        this.town = town;
        this.screening = new Screening(town);
        ShopNotes notes = new ShopNotes(town);
        admitting = Town.orderKind("admit-shop").notes(notes::of);
        dismissing = Town.orderKind("dismiss-shop").notes(notes::of);
        reinstating = Town.orderKind("reinstate-shop").notes(notes::of);
        changing = Town.orderKind("change-shop").notes(notes::of).onEnded(Versions::discardUnadopted);
        erasing = Town.orderKind("erase-registration").notes(notes::ofErasure);
    }

    List<OrderKind> kinds() {
        return List.of(admitting, dismissing, reinstating, changing, erasing);
    }

    /** Returns the shop details proposed by open orders. */
    List<Business> awaited(AccountId shop) {
        return town.kit().orders().open(changing).stream()
                .flatMap(order -> order.adoptions(Business.class).stream())
                .map(Adoption::after)
                .filter(draft -> draft.id().equals(shop.hash()) && draft.stage() == Stage.DRAFT)
                .map(Version::value)
                .toList();
    }

    Draft admit(AdmitShop operation, WriteRequest request) {
        Optional<Version<Business>> registration = ShopRegister.registration(town, operation.shop());
        Version<Business> shop = registration.orElseGet(() -> inBusiness(operation.shop()));
        Operation.require(registration.isPresent() || operation.replaces().isEmpty(), "NoRegistration");
        Operation.require(registration.isPresent() || !operation.schemes().isEmpty(), "NothingToDo");
        Optional<Version<Business>> replaced = operation.replaces().map(this::inBusiness);
        Step step = registration.isEmpty()
                ? Step.of(town.dossiers().whileCurrent(shop))
                : town.dossiers()
                        .adoption(shop)
                        .and(new MembersContract.AdmitAccount(town.id().name(), operation.shop()))
                        .and(new SetAccountQuota(town.id().name(), Optional.of(operation.shop()), Optional.of(QUOTA)));
        for (Scheme scheme : new LinkedHashSet<>(operation.schemes())) {
            SchemeView view = town.schemes().get(scheme);
            Operation.require(!view.hasEnded(), "SchemeEnded");
            Operation.require(view.offer().trades().contains(shop.value().trade()), "OtherTrade");
            step = step.and(admission(scheme, shop));
        }
        registration.ifPresent(draft -> screening.store(draft, request));
        if (replaced.isEmpty()) {
            return request.prepare(admitting, step);
        }
        return request.prepare(admitting, succession(step, replaced.get(), operation.shop(), request));
    }

    /**
     * The step that admits the new account also removes the old one from the ledger, so the lost code cannot be used to submit
     * anything. If someone who found the code has already moved the account out of the town, a removal would make every
     * succession fail.
     */
    private List<Step> succession(Step admission, Version<Business> old, AccountId successor, WriteRequest request) {
        AccountId lost = new AccountId(old.id());
        Version<Business> retired = request.draft(old.revise(old.value().succeededBy(successor)));
        String organisation = town.id().name();
        Step change = admission.and(town.dossiers().adoption(retired));
        List<Step> steps = new ArrayList<>();
        steps.add(isOurs(lost) ? change.and(new MembersContract.RemoveAccount(organisation, lost)) : change);
        schemesOf(lost)
                .forEach(view ->
                        steps.add(Step.of(town.dossiers().whileCurrent(retired), new Dismiss(view.scheme(), lost))));
        return steps;
    }

    private boolean isOurs(AccountId shop) {
        return organisationOf(shop).equals(Optional.of(town.id().name()));
    }

    private Optional<String> organisationOf(AccountId shop) {
        return town.kit().query(new MembersContract.OrganisationOf(shop));
    }

    /** A suspended shop also loses its account, which could otherwise still consume the town's quota. */
    Draft dismiss(DismissShop operation, WriteRequest request) {
        Scheme scheme = town.schemes().get(operation.scheme()).scheme();
        Operation.require(
                town.kit().query(new AdmissionOf(scheme, operation.shop())).admitted(), "NothingToDo");
        List<Step> steps = new ArrayList<>(List.of(Step.of(new Dismiss(scheme, operation.shop()))));
        if (ShopRegister.isSuspended(town, operation.shop()) && isOurs(operation.shop())) {
            steps.add(Step.of(new MembersContract.RemoveAccount(town.id().name(), operation.shop())));
        }
        return request.prepare(dismissing, steps);
    }

    /** Restores a removed account, unless the shop has been replaced or suspended again by then. */
    Draft reinstate(ReinstateShop operation, WriteRequest request) {
        Operation.require(ShopRegister.isSuspended(town, operation.shop()), "NothingToDo");
        Reinstate reinstatement = new Reinstate(town.id(), operation.shop());
        List<Step> steps = new ArrayList<>(List.of(Step.of(reinstatement)));
        Optional<Version<Business>> shop = town.shopInBusiness(operation.shop());
        if (shop.isPresent() && organisationOf(operation.shop()).isEmpty()) {
            steps.add(Step.of(
                    town.dossiers().whileCurrent(shop.get()),
                    reinstatement,
                    new MembersContract.AdmitAccount(town.id().name(), operation.shop())));
        }
        return request.prepare(reinstating, steps);
    }

    /** Changing the trade changes the shop's product and removes it from schemes not open to the new trade. */
    Draft change(ChangeShop operation, WriteRequest request) {
        Version<Business> present = town.dossiers().get(operation.shop().hash(), Business.class);
        Business next = ShopForm.next(present.value(), operation.details());
        Operation.require(!next.equals(present.value()), "NothingToDo");
        Operation.require(awaited(operation.shop()).isEmpty(), "ShopChangeWaits");
        Version<Business> draft = request.draft(present.revise(next));
        screening.store(draft, request);
        List<Step> steps = new ArrayList<>(List.of(town.dossiers().adoption(draft)));
        if (next.trade() != present.value().trade()) {
            for (SchemeView view : schemesOf(operation.shop())) {
                boolean isOpen = view.offer().trades().contains(next.trade());
                Call<?> call = isOpen ? admission(view.scheme(), draft) : new Dismiss(view.scheme(), operation.shop());
                steps.add(Step.of(town.dossiers().whileCurrent(draft), call));
            }
        }
        return request.prepare(changing, steps);
    }

    /** Rejects the registration first, so that one order cannot admit it while another erases it. */
    Draft erase(EraseRegistration operation, WriteRequest request) {
        Version<Business> registration = ShopRegister.latest(town, operation.shop())
                .filter(version -> town.shop(operation.shop()).isEmpty())
                .orElseThrow(() -> Operation.rejection("NoRegistration"));
        if (registration.stage() == Stage.DRAFT) {
            request.discard(registration);
        }
        return request.prepare(
                erasing, town.dossiers().erasure(List.of(registration.id(), Screening.idFor(registration))));
    }

    private Version<Business> inBusiness(AccountId account) {
        return town.shopInBusiness(account).orElseThrow(() -> Operation.rejection("NoRegistration"));
    }

    private List<SchemeView> schemesOf(AccountId shop) {
        return town.schemes().running().stream()
                .filter(view ->
                        town.kit().query(new AdmissionOf(view.scheme(), shop)).admitted())
                .toList();
    }

    private static Admit admission(Scheme scheme, Version<Business> shop) {
        return new Admit(
                scheme, new AccountId(shop.id()), List.of(shop.value().trade().product()));
    }
}
