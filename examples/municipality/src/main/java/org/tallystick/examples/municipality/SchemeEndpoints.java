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
    private static final int MAX_YEAR = 2199;
    private static final int MAX_AGE = 120;
    private static final int MAX_INCOME_PERCENT = 9_999;
    private static final int MAX_TITLE_LENGTH = 40;
    private static final int MAX_SHOP_NAME_LENGTH = 70;

    /** An officer can correct a grant up to this multiple of the highest amount of its offer. */
    private static final int CORRECTION_FACTOR = 2;

    /** {@code due} is in cents, and negative when refunds exceed what is not paid out yet. */
    record Participation(Scheme scheme, Admission admission, long due) {}

    record Place(String name, Trade trade) {}

    /** A shop is {@code known} once an officer has admitted it to any scheme. */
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
        Terms terms = termsOf(offer, first, last, budget, price);
        requireSoundRules(offer);
        Scheme scheme = nameOf(offer, first);
        if (!town.books.offers.containsKey(scheme)) {
            town.call(new SetScheme(scheme, terms, State.WAITING));
            town.call(new Describe(scheme, offer));
        }
        require(
                offer.equals(town.offer(scheme))
                        && terms.equals(town.plan(scheme).terms()),
                "NameTaken");
        if (town.plan(scheme).state() == State.WAITING) {
            if (admitKnown) {
                admitKnownShops(scheme, offer);
            }
            setState(scheme, State.ACTIVE);
        }
        return scheme;
    }

    private Terms termsOf(Offer offer, LocalDate first, LocalDate last, long budget, long price) {
        LocalDate today = TownService.day(town.now());
        require(!last.isBefore(first) && !last.isBefore(today) && last.getYear() <= MAX_YEAR, "BadPeriod");
        boolean countsVisits = offer.form() == Form.USES;
        long centsPerUnit = countsVisits ? price : 1;
        long highestGrant = Math.max(offer.amount().units(), offer.olderAmount().units());
        require(centsPerUnit > 0 && highestGrant > 0, "BadBudget");
        require(budget <= MAX_CENTS && highestGrant <= budget / centsPerUnit, "BadBudget");
        Amount smallestPayment = Amount.of(countsVisits ? 1 : 2);
        return new Terms(
                first.atStartOfDay(TownService.ZONE).toInstant(),
                last.plusDays(1).atStartOfDay(TownService.ZONE).toInstant(),
                Amount.of(budget / centsPerUnit),
                Amount.of(CORRECTION_FACTOR * highestGrant),
                smallestPayment,
                centsPerUnit);
    }

    private static void requireSoundRules(Offer offer) {
        require(isRange(offer.minAge(), offer.maxAge(), MAX_AGE), "BadLimits");
        require(isRange(offer.fullIncome(), offer.maxIncome(), MAX_INCOME_PERCENT), "BadLimits");
        boolean namesTrades = !offer.trades().isEmpty();
        require(namesTrades == offer.form().atTill(), "NoTrade");
    }

    private static boolean isRange(int low, int high, int max) {
        return 0 <= low && low <= high && high <= max;
    }

    /** Such as {@code municipality/kindpakket/2027}. */
    private static Scheme nameOf(Offer offer, LocalDate first) {
        String title = TownService.text(offer.title(), MAX_TITLE_LENGTH);
        String slug = title.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
        return new Scheme(Casework.TOWN + "/" + slug + "/" + first.getYear());
    }

    private void admitKnownShops(Scheme scheme, Offer offer) {
        town.callAll(shops().stream()
                .filter(shop -> shop.known() && !isSuspendedAnywhere(shop))
                .filter(shop -> offer.trades().contains(shop.business().trade()))
                .map(shop -> admission(scheme, shop.id(), true))
                .toList());
    }

    private static boolean isSuspendedAnywhere(ShopView shop) {
        return shop.schemes().stream().map(Participation::admission).anyMatch(Admission.DECLINED::equals);
    }

    @Endpoint(Caller.OFFICER)
    void setState(Scheme scheme, State state) {
        town.call(new SetScheme(scheme, town.plan(scheme).terms(), state));
    }

    /** A registration gives no rights. The shop's account can send transactions only after an officer has admitted it. */
    @Endpoint(Caller.ANYONE)
    void register(AccountId caller, String name, String iban, Trade trade) {
        Business business =
                new Business(TownService.text(name, MAX_SHOP_NAME_LENGTH), SepaFiles.requireIban(iban), trade);
        long waiting = town.dossiers
                .all(Business.class)
                .filter(shop -> !isKnown(shop.id()))
                .count();
        require(waiting < MAX_WAITING_SHOPS, "TooMany");
        town.dossiers.create(caller.hash(), business, Bytes.EMPTY);
    }

    /** Erases a registration that was never admitted. */
    @Endpoint(Caller.OFFICER)
    void turnDown(Hash shop) {
        require(!view(town.dossiers.get(shop, Business.class)).known(), "Overtaken");
        town.call(new AttachmentRecords.Erase(
                town.dossiers.history(shop).stream().map(Sheet::commitment).toList()));
    }

    /** Admits or suspends a shop in one scheme. Its first admission also lets its account send transactions. */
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
    Map<String, List<Place>> places() {
        Map<String, List<Place>> places = new TreeMap<>();
        for (ShopView shop : shops()) {
            for (Participation participation : shop.schemes()) {
                if (participation.admission() == Admission.ADMITTED
                        && !town.hasEnded(town.plan(participation.scheme()))) {
                    places.computeIfAbsent(participation.scheme().name(), name -> new ArrayList<>())
                            .add(new Place(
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
