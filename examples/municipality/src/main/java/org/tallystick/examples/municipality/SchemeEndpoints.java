package org.tallystick.examples.municipality;

import static org.tallystick.examples.municipality.TownService.require;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.tallystick.contract.attachments.AttachmentRecords;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contracts.entitlement.EntitlementRecords.Admission;
import org.tallystick.contracts.entitlement.EntitlementRecords.Admit;
import org.tallystick.contracts.entitlement.EntitlementRecords.Product;
import org.tallystick.contracts.entitlement.EntitlementRecords.Scheme;
import org.tallystick.contracts.entitlement.EntitlementRecords.SetScheme;
import org.tallystick.contracts.entitlement.EntitlementRecords.Shop;
import org.tallystick.contracts.entitlement.EntitlementRecords.ShopOf;
import org.tallystick.contracts.entitlement.EntitlementRecords.State;
import org.tallystick.contracts.entitlement.EntitlementRecords.Terms;
import org.tallystick.examples.municipality.Casework.Business;
import org.tallystick.examples.municipality.Casework.Describe;
import org.tallystick.examples.municipality.Casework.Form;
import org.tallystick.examples.municipality.Casework.Offer;
import org.tallystick.examples.municipality.Casework.Trade;
import org.tallystick.examples.municipality.Dossiers.Sheet;
import org.tallystick.examples.municipality.Endpoint.Caller;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** Schemes, and the shops that take part in them. */
record SchemeEndpoints(TownService town) {
    private static final int MAX_WAITING_SHOPS = 100;
    private static final long MAX_CENTS = 10_000_000_000L;

    /** {@code due} is in cents, and negative when refunds exceed what is not paid out yet. */
    record Participation(Scheme scheme, Admission admission, long due) {}

    record Outlet(String name, Trade trade) {}

    record ShopView(Hash id, Business business, boolean known, List<Participation> schemes) {}

    /**
     * Starts a scheme. Sent again, it finishes what was interrupted.
     *
     * @param last the last day on which people can pay
     * @param budget cents that can be granted in all
     * @param price cents that a provider gets for one use
     * @param admitKnown whether fitting shops that take part in another scheme, and are suspended in none, are admitted at once
     */
    @Endpoint(Caller.OFFICER)
    synchronized Scheme createScheme(
            Offer offer, LocalDate first, LocalDate last, long budget, long price, boolean admitKnown) {
        long cents = offer.form() == Form.USES ? price : 1;
        long most = Math.max(offer.amount().units(), offer.olderAmount().units());
        require(
                !last.isBefore(first) && !last.isBefore(TownService.day(town.now())) && last.getYear() < 2200,
                "BadPeriod");
        require(cents > 0 && most > 0 && budget <= MAX_CENTS && most <= budget / cents, "BadBudget");
        require(
                0 <= offer.minAge()
                        && offer.minAge() <= offer.maxAge()
                        && offer.maxAge() <= 120
                        && 0 <= offer.fullIncome()
                        && offer.fullIncome() <= offer.maxIncome()
                        && offer.maxIncome() <= 9_999,
                "BadLimits");
        require(offer.form().atTill() != offer.trades().isEmpty(), "NoTrade");
        String word =
                TownService.text(offer.title(), 40).toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
        Scheme scheme = new Scheme(Casework.TOWN + "/" + word + "/" + first.getYear());
        Terms terms = new Terms(
                first.atStartOfDay(TownService.ZONE).toInstant(),
                last.plusDays(1).atStartOfDay(TownService.ZONE).toInstant(),
                Amount.of(budget / cents),
                Amount.of(2 * most), // room for an officer's correction
                Amount.of(offer.form() == Form.USES ? 1 : 2),
                cents);
        if (!town.books.offers.containsKey(scheme)) {
            town.call(new SetScheme(scheme, terms, State.WAITING));
            town.call(new Describe(scheme, offer));
        }
        require(
                offer.equals(town.offer(scheme))
                        && terms.equals(town.plan(scheme).terms()),
                "NameTaken");
        if (town.plan(scheme).state() == State.WAITING) {
            town.callAll(shops().stream()
                    .filter(shop -> admitKnown
                            && shop.known()
                            && offer.trades().contains(shop.business().trade()))
                    .filter(shop -> shop.schemes().stream()
                            .noneMatch(participation -> participation.admission() == Admission.DECLINED))
                    .map(shop -> admission(scheme, shop.id(), true))
                    .toList());
            setState(scheme, State.ACTIVE);
        }
        return scheme;
    }

    @Endpoint(Caller.OFFICER)
    void setState(Scheme scheme, State state) {
        town.call(new SetScheme(scheme, town.plan(scheme).terms(), state));
    }

    /** A registration gives no rights. The shop's account can send transactions only after an officer has admitted it. */
    @Endpoint(Caller.ANYONE)
    void register(AccountId caller, String name, String iban, Trade trade) {
        Business business = new Business(TownService.text(name, 70), SepaFiles.requireIban(iban), trade);
        require(
                town.dossiers
                                .all(Business.class)
                                .filter(other -> !isKnown(other.id()))
                                .count()
                        < MAX_WAITING_SHOPS,
                "TooMany");
        town.dossiers.create(caller.hash(), business, Bytes.EMPTY);
    }

    /** Erases a registration that was never admitted. */
    @Endpoint(Caller.OFFICER)
    void turnDown(Hash shop) {
        require(!view(town.dossiers.get(shop, Business.class)).known(), "Overtaken");
        town.call(new AttachmentRecords.Erase(
                town.dossiers.history(shop).stream().map(Sheet::commitment).toList()));
    }

    @Endpoint(Caller.OFFICER)
    void admit(Scheme scheme, Hash shop, boolean admitted) {
        Admit admit = admission(scheme, shop, admitted);
        if (admitted && !isKnown(shop)) {
            town.call(new MembersContract.AdmitAccount(Casework.TOWN, admit.shop()));
        }
        town.call(admit);
    }

    private Admit admission(Scheme scheme, Hash shop, boolean admitted) {
        Trade trade = town.dossiers.get(shop, Business.class).matter().trade();
        require(town.offer(scheme).trades().contains(trade), "NotAdmitted");
        return new Admit(scheme, new AccountId(shop), admitted, List.of(new Product(trade.name())));
    }

    private boolean isKnown(Hash shop) {
        return town.ask(new MembersContract.OrganisationOf(new AccountId(shop))).isPresent();
    }

    @Endpoint(Caller.OFFICER)
    List<ShopView> shops() {
        return town.dossiers
                .all(Business.class)
                .map(this::view)
                .sorted(Comparator.comparing(ShopView::known)
                        .thenComparing(shop -> shop.business().name()))
                .toList();
    }

    @Endpoint(Caller.ANYONE)
    Optional<ShopView> myShop(AccountId caller) {
        return town.dossiers.find(caller.hash(), Business.class).map(this::view);
    }

    /** The admitted shops of each running scheme, by its name. */
    @Endpoint(Caller.HOLDER)
    Map<String, List<Outlet>> places() {
        Map<String, List<Outlet>> places = new TreeMap<>();
        for (ShopView shop : shops()) {
            for (Participation participation : shop.schemes()) {
                if (participation.admission() == Admission.ADMITTED
                        && !town.hasEnded(town.plan(participation.scheme()))) {
                    places.computeIfAbsent(participation.scheme().name(), any -> new ArrayList<>())
                            .add(new Outlet(
                                    shop.business().name(), shop.business().trade()));
                }
            }
        }
        return places;
    }

    private ShopView view(Sheet<Business> sheet) {
        List<Participation> schemes = new ArrayList<>();
        town.books.offers.forEach((scheme, offer) -> {
            if (offer.trades().contains(sheet.matter().trade())) {
                Shop shop = town.ask(new ShopOf(scheme, new AccountId(sheet.id())));
                long units = shop.earned().units() - shop.paidOut().units();
                schemes.add(new Participation(
                        scheme,
                        shop.admission(),
                        units * town.plan(scheme).terms().cents()));
            }
        });
        return new ShopView(sheet.id(), sheet.matter(), isKnown(sheet.id()), schemes);
    }
}
