package org.tallystick.examples.municipality.demo.story;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.application.PrintedCode;
import org.tallystick.contracts.entitlement.SchemeRecords.Quantity;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.examples.municipality.beneficiary.BeneficiaryOperations.OwnMember;
import org.tallystick.examples.municipality.demo.ConcurrentUsers;
import org.tallystick.examples.municipality.demo.DemoPeople;
import org.tallystick.examples.municipality.demo.DemoPeople.DemoChild;
import org.tallystick.examples.municipality.demo.DemoPeople.DemoFamily;
import org.tallystick.examples.municipality.demo.DemoTown;
import org.tallystick.examples.municipality.demo.FamiliesDesk;
import org.tallystick.examples.municipality.demo.Postroom;
import org.tallystick.examples.municipality.demo.Shopkeepers;
import org.tallystick.examples.municipality.families.FamilyOperations.MemberView;
import org.tallystick.examples.municipality.families.FamilyOperations.ShowFamily;
import org.tallystick.examples.municipality.letters.LetterOperations.DecisionLetter;
import org.tallystick.examples.municipality.shops.ShopOperations.ShopDetails;
import org.tallystick.model.AccountId;

/** The scenario's schemes, shops and families. Shops are numbered as in {@link DemoPeople#shop}. */
record Population(
        Scheme kindpakket,
        Scheme stadjerspas,
        Scheme schoolCosts,
        List<ScenarioShop> shops,
        List<ScenarioFamily> families) {
    /** All shops register from one IP address, which gets only a share of the pending slots. */
    private static final int REGISTRATION_BATCH_SIZE = 8;

    /** Scripted roles of the first families, which skip daily shopping so that they have money left. */
    enum Part {
        UNLUCKY,
        CUSTOMER,
        ROBBED,
        DISHONEST
    }

    /** One in this many families uses cards instead of a phone. */
    private static final int FAMILIES_PER_CARD = 25;

    /** Two officers start three schemes, admit the shops, import the list and post the letters. */
    static Population settle(DemoTown town, int familyCount, int shopCount) {
        List<Scheme> schemes = Stream.of(DemoPeople.KINDPAKKET, DemoPeople.STADJERSPAS, DemoPeople.SCHOOL_COSTS)
                .map(offer -> town.carryOut(DemoPeople.schemeOf(offer, town.today(), familyCount))
                        .scheme())
                .toList();
        Map<Integer, ScenarioShop> shops = new ConcurrentSkipListMap<>();
        for (int first = 0; first < shopCount; first += REGISTRATION_BATCH_SIZE) {
            List<Integer> numbers = IntStream.range(first, Math.min(shopCount, first + REGISTRATION_BATCH_SIZE))
                    .boxed()
                    .toList();
            ConcurrentUsers.forEach(numbers, number -> {
                ShopDetails details = DemoPeople.shop(number);
                Scheme scheme = schemes.get(DemoPeople.KINDPAKKET.trades().contains(details.trade()) ? 0 : 1);
                ScenarioShop shop = ScenarioShop.register(town, details, scheme);
                Shopkeepers.admit(town, shop.account(), scheme);
                shops.put(number, shop);
            });
        }

        List<DemoFamily> homes = IntStream.range(0, familyCount)
                .mapToObj(number -> DemoPeople.family(number, town.today()))
                .toList();
        FamiliesDesk.upload(town, DemoPeople.list(homes), schemes.toArray(Scheme[]::new));
        Map<String, DecisionLetter> letters = Postroom.printDue(town).stream()
                .collect(Collectors.toMap(DecisionLetter::clientNumber, letter -> letter));
        Map<AccountId, PrintedCode> codes = Postroom.codes(town, letters.size());
        List<ScenarioFamily> families = homes.stream()
                .map(home -> {
                    DecisionLetter letter = letters.get(home.number());
                    return new ScenarioFamily(town, home, letter.household(), codes.get(letter.letter()));
                })
                .toList();
        return new Population(schemes.get(0), schemes.get(1), schemes.get(2), List.copyOf(shops.values()), families);
    }

    List<Scheme> schemes() {
        return List.of(kindpakket, stadjerspas, schoolCosts);
    }

    ScenarioFamily family(Part part) {
        return families.get(part.ordinal());
    }

    /** Returns the families with no scripted role. */
    List<ScenarioFamily> shoppers() {
        return families.subList(Part.values().length, families.size());
    }

    ScenarioShop bicycleShop() {
        return shops.get(0);
    }

    ScenarioShop pool() {
        return shops.get(1);
    }

    ScenarioShop clothesShop() {
        return shops.get(2);
    }

    ScenarioShop theatre() {
        return shops.get(3);
    }

    ScenarioShop toyShop() {
        return shops.get(4);
    }

    /** The office's list, as it was on the first day. */
    byte[] list() {
        return DemoPeople.list(families.stream().map(ScenarioFamily::home).toList());
    }

    /** Each family activates its phone or receives cards, and its entitlements are recorded in the shadow books. */
    void equip(DemoTown town, BenefitShadowBooks books) {
        ConcurrentUsers.forEach(IntStream.range(0, families.size()).boxed().toList(), number -> {
            ScenarioFamily family = families.get(number);
            if (number % FAMILIES_PER_CARD == FAMILIES_PER_CARD - 1) {
                giveCards(town, family);
            } else {
                givePhone(family);
            }
            schemes().forEach(scheme -> family.in(scheme).forEach(books::grant));
        });
    }

    private void givePhone(ScenarioFamily family) {
        family.activate();
        for (OwnMember member : family.phone().family().members()) {
            member.rights().forEach(right -> addPocket(family, member.name(), right.scheme(), right.id()));
        }
    }

    private void giveCards(DemoTown town, ScenarioFamily family) {
        for (MemberView member :
                town.officer(0).call(new ShowFamily(family.id())).members()) {
            member.rights().forEach(right -> addPocket(family, member.name(), right.scheme(), right.id()));
        }
        for (int child = 0; child < family.home().children().size(); child++) {
            family.getCard(List.of(
                    family.in(kindpakket).get(child), family.in(stadjerspas).get(child)));
        }
    }

    /** Computes the amount independently of the application code. */
    private void addPocket(ScenarioFamily family, String name, Scheme scheme, AccountId right) {
        DemoChild child = family.home().children().stream()
                .filter(any -> any.name().equals(name))
                .findFirst()
                .orElseThrow();
        long school = (child.age() < 12 ? 5_000 : 12_500) / (family.home().income() > 110 ? 2 : 1);
        Map<Scheme, Quantity> promised = Map.of(
                kindpakket,
                Quantity.cents(30_000),
                stadjerspas,
                Quantity.uses(12),
                schoolCosts,
                Quantity.cents(school));
        family.add(new ShadowBalance(scheme, right, promised.get(scheme)));
    }

    /** Returns the strings that must never appear in plain text. */
    List<String> personalData() {
        return Stream.concat(
                        families.stream().flatMap(family -> family.home().personalData()),
                        shops.stream().flatMap(shop -> Stream.of(shop.details().name(), shop.iban())))
                .toList();
    }
}
