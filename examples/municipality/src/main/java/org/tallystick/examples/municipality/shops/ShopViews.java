package org.tallystick.examples.municipality.shops;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.application.Dossiers;
import org.tallystick.application.Dossiers.Stage;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Operation;
import org.tallystick.application.PendingTask;
import org.tallystick.application.Request;
import org.tallystick.contracts.entitlement.SchemeRecords.Admission;
import org.tallystick.contracts.entitlement.SchemeRecords.AdmissionOf;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.examples.municipality.Business;
import org.tallystick.examples.municipality.Schemes.SchemeView;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.Versions;
import org.tallystick.examples.municipality.shops.ShopOperations.ListShops;
import org.tallystick.examples.municipality.shops.ShopOperations.ListedShop;
import org.tallystick.examples.municipality.shops.ShopOperations.Place;
import org.tallystick.examples.municipality.shops.ShopOperations.SchemePlaces;
import org.tallystick.examples.municipality.shops.ShopOperations.ShopEdition;
import org.tallystick.examples.municipality.shops.ShopOperations.ShopFile;
import org.tallystick.examples.municipality.shops.ShopOperations.ShopHistory;
import org.tallystick.examples.municipality.shops.ShopOperations.ShopInScheme;
import org.tallystick.examples.municipality.shops.ShopOperations.ShopPage;
import org.tallystick.examples.municipality.shops.ShopOperations.ShopStanding;
import org.tallystick.examples.municipality.shops.ShopOperations.ShopView;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/** Handles read operations on shops. */
record ShopViews(Town town, ShopOrders orders) {
    private static final int PAGE = 25;
    private static final int MAX_RESULTS = 100;

    Optional<ShopView> of(AccountId account) {
        return ShopRegister.latest(town, account).map(this::view);
    }

    ShopFile file(AccountId account) {
        Version<Business> shop = ShopRegister.latest(town, account).orElseThrow(() -> Operation.rejection("NotFound"));
        return new ShopFile(view(shop), shop.stage() == Stage.DRAFT ? new Screening(town).of(shop) : List.of());
    }

    private ShopView view(Version<Business> shop) {
        AccountId account = new AccountId(shop.id());
        List<ShopInScheme> schemes = town.schemes().running().stream()
                .filter(view -> view.offer().trades().contains(shop.value().trade()))
                .map(view -> inScheme(view, account))
                .toList();
        boolean isAdmitted = shop.stage() == Stage.CURRENT;
        boolean isChanged = isAdmitted
                && shop.number() > 1
                && town.dossiers().history(shop.id(), Business.class).size() > 1;
        boolean mayHaveDrafts = isAdmitted && ShopRegister.filed(town, account) > shop.number();
        List<Business> awaited = mayHaveDrafts ? orders.awaited(account) : List.of();
        return new ShopView(account, shop.value(), standing(shop), shop.at(), isChanged, schemes, awaited);
    }

    private ShopInScheme inScheme(SchemeView view, AccountId shop) {
        Admission admission = town.kit().query(new AdmissionOf(view.scheme(), shop));
        return new ShopInScheme(
                view.scheme(), view.offer().title(), admission.wish(), admission.admitted(), admission.takesPart());
    }

    private ShopStanding standing(Version<Business> shop) {
        if (shop.stage() == Stage.DRAFT) {
            return ShopStanding.WAITING;
        } else if (shop.stage() == Stage.DISCARDED) {
            return ShopStanding.TURNED_DOWN;
        } else if (ShopRegister.isSuspended(town, new AccountId(shop.id()))) {
            return ShopStanding.SUSPENDED;
        }
        return shop.value().successor().isPresent() ? ShopStanding.REPLACED : ShopStanding.ADMITTED;
    }

    List<ShopEdition> history(ShopHistory query, Request request) {
        boolean isStaff = Town.STAFF.accepts(town.kit(), request.caller());
        Operation.require(isStaff || query.shop().equals(request.caller()), "NotAllowed");
        return town.dossiers().history(query.shop().hash(), Business.class).stream()
                .map(version -> new ShopEdition(
                        version.value(),
                        Versions.effectiveSince(town, version),
                        isStaff ? Versions.adoptedBy(town, version) : Optional.empty()))
                .toList();
    }

    ShopPage list(ListShops query) {
        if (!query.search().isBlank()) {
            return new ShopPage(
                    listed(town.dossiers().search(Business.class, query.search(), MAX_RESULTS)), Optional.empty());
        }
        Dossiers.Page<Business> page =
                town.dossiers().all(Business.class, query.after().orElse(0L), PAGE);
        return new ShopPage(listed(page.versions()), page.next());
    }

    List<ListedShop> waiting() {
        return listed(Stream.concat(ShopRegister.registrations(town).stream(), joining())
                .toList());
    }

    List<PendingTask> pendingTasks() {
        Set<Hash> ordered = orders.kinds().stream()
                .flatMap(kind -> town.kit().orders().open(kind).stream())
                .flatMap(order -> order.adoptions(Business.class).stream())
                .map(adoption -> adoption.after().id())
                .collect(Collectors.toSet());
        List<Instant> registered = ShopRegister.registrations(town).stream()
                .filter(shop -> !ordered.contains(shop.id()))
                .map(Version::at)
                .toList();
        List<PendingTask> tasks = new ArrayList<>(PendingTask.ofAll("ShopRegistrations", "office/shops", registered));
        tasks.addAll(PendingTask.ofCount(
                "ShopsJoining", "office/shops", (int) joining().count(), Optional.empty()));
        return tasks;
    }

    private Stream<Version<Business>> joining() {
        return town.schemes().running().stream()
                .flatMap(view -> shopsWhere("wish = 'JOIN' and not admitted", view.scheme())
                        .filter(shop ->
                                view.offer().trades().contains(shop.value().trade())))
                .distinct();
    }

    List<SchemePlaces> places() {
        return town.schemes().running().stream()
                .filter(view -> view.offer().form().atTill())
                .map(view -> new SchemePlaces(view.scheme(), view.offer().title(), placesOf(view.scheme())))
                .toList();
    }

    private List<Place> placesOf(Scheme scheme) {
        return shopsWhere("admitted and wish <> 'LEAVE'", scheme)
                .map(Version::value)
                .map(shop -> new Place(shop.name(), shop.address(), shop.trade()))
                .sorted(Comparator.comparing(Place::name, String.CASE_INSENSITIVE_ORDER))
                .toList();
    }

    /** Returns the shops in good standing whose admission to a scheme matches a SQL condition. */
    private Stream<Version<Business>> shopsWhere(String condition, Scheme scheme) {
        String sql = "select account from ledger_entitlement_admissions where scheme_name = ? and " + condition;
        return town
                .kit()
                .lists()
                .select(sql, row -> new AccountId(Hash.fromHex(row.getString(1))), scheme.name())
                .stream()
                .flatMap(account -> town.shop(account).stream())
                .filter(shop -> standing(shop) == ShopStanding.ADMITTED);
    }

    private List<ListedShop> listed(List<Version<Business>> shops) {
        return shops.stream()
                .map(shop -> new ListedShop(
                        new AccountId(shop.id()),
                        shop.value().name(),
                        shop.value().address(),
                        shop.value().trade(),
                        standing(shop)))
                .toList();
    }
}
