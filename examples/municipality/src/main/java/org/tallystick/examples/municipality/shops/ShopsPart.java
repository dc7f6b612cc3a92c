package org.tallystick.examples.municipality.shops;

import org.tallystick.application.Access;
import org.tallystick.application.Definition;
import org.tallystick.application.Dossiers.Kind;
import org.tallystick.contracts.entitlement.SchemeRecords.Suspend;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.shops.ShopOperations.AdmitShop;
import org.tallystick.examples.municipality.shops.ShopOperations.ChangeShop;
import org.tallystick.examples.municipality.shops.ShopOperations.DismissShop;
import org.tallystick.examples.municipality.shops.ShopOperations.EraseRegistration;
import org.tallystick.examples.municipality.shops.ShopOperations.InviteShop;
import org.tallystick.examples.municipality.shops.ShopOperations.ListPlaces;
import org.tallystick.examples.municipality.shops.ShopOperations.ListShops;
import org.tallystick.examples.municipality.shops.ShopOperations.ListWaitingShops;
import org.tallystick.examples.municipality.shops.ShopOperations.MyShop;
import org.tallystick.examples.municipality.shops.ShopOperations.RegisterShop;
import org.tallystick.examples.municipality.shops.ShopOperations.ReinstateShop;
import org.tallystick.examples.municipality.shops.ShopOperations.ShopHistory;
import org.tallystick.examples.municipality.shops.ShopOperations.ShowShop;
import org.tallystick.examples.municipality.shops.ShopOperations.SuspendShop;
import org.tallystick.examples.municipality.shops.ShopOperations.TurnDownShops;

/** Registers the {@link ShopOperations}. A single officer can suspend or reject a shop; everything else requires an order. */
public final class ShopsPart {
    /** No global rate limit, because one unauthenticated client could exhaust it. The handlers are cheap for an unknown key. */
    private static final Access EVERY_KEY = Access.of(caller -> true);

    private ShopsPart() {}

    /** Registers the dossier and order kinds on both nodes, and the operations specific to this node. */
    public static void install(Town town, Definition application) {
        ShopOrders orders = new ShopOrders(town);
        ShopViews views = new ShopViews(town, orders);
        orders.kinds().forEach(application::order);
        application.keep(Kind.of(ShopFindings.class).listed());
        application.keep(Kind.of(Registrations.ShopInvitation.class).listed());
        application.read(ListShops.class, Town.STAFF, (query, request) -> views.list(query));
        application.read(ListWaitingShops.class, Town.STAFF, (query, request) -> views.waiting());
        application.read(ShowShop.class, Town.STAFF, (query, request) -> views.file(query.shop()));
        application.read(ShopHistory.class, Town.STAFF.or(town.shops()), views::history);
        if (!town.isOperator()) {
            return;
        }
        Registrations registrations = new Registrations(town);
        application.read(MyShop.class, EVERY_KEY, (query, request) -> views.of(request.caller()));
        application.read(ListPlaces.class, town.beneficiaries().or(Access.ANYONE), (query, request) -> views.places());
        application.voidWrite(RegisterShop.class, EVERY_KEY, registrations::register);
        application.pendingTasks(Town.OFFICERS, key -> views.pendingTasks());
        application.write(InviteShop.class, Town.OFFICERS, (wish, request) -> registrations.invite(request));
        application.voidWrite(TurnDownShops.class, Town.OFFICERS, registrations::turnDown);
        application.write(EraseRegistration.class, Town.OFFICERS, orders::erase);
        application.write(AdmitShop.class, Town.OFFICERS, orders::admit);
        application.write(DismissShop.class, Town.OFFICERS, orders::dismiss);
        application.write(ReinstateShop.class, Town.OFFICERS, orders::reinstate);
        application.write(ChangeShop.class, Town.OFFICERS, orders::change);
        application.voidWrite(
                SuspendShop.class, Town.OFFICERS, (wish, request) -> request.call(new Suspend(town.id(), wish.shop())));
    }
}
