package org.tallystick.examples.municipality.demo.story;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.contracts.entitlement.SchemeRecords.Quantity;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.examples.municipality.demo.Desk;
import org.tallystick.examples.municipality.demo.Lanes;
import org.tallystick.examples.municipality.demo.MadeUpPeople;
import org.tallystick.examples.municipality.demo.MadeUpPeople.MadeUpChild;
import org.tallystick.examples.municipality.demo.MadeUpPeople.MadeUpFamily;
import org.tallystick.examples.municipality.demo.MadeUpTown;
import org.tallystick.examples.municipality.demo.Postroom;
import org.tallystick.examples.municipality.demo.Shopkeepers;
import org.tallystick.examples.municipality.families.FamilyOperations.MemberView;
import org.tallystick.examples.municipality.families.FamilyOperations.ShowFamily;
import org.tallystick.examples.municipality.holder.HolderOperations.OwnMember;
import org.tallystick.examples.municipality.letters.LetterOperations.DecisionLetter;
import org.tallystick.examples.municipality.shops.ShopOperations.ShopDetails;
import org.tallystick.model.AccountId;

/** The schemes, shops and families of the story. Shops are numbered as {@link MadeUpPeople#shop} has them. */
record Population(
        Scheme kindpakket, Scheme stadjerspas, Scheme schoolCosts, List<StoryShop> shops, List<StoryFamily> families) {
    /** All register from one address, which gets only a part of the waiting list. */
    private static final int SHOPS_AT_ONCE = 8;

    /** The first families are kept from the daily shopping, so that they have money left for their part in the story. */
    enum Part {
        UNLUCKY,
        CUSTOMER,
        ROBBED,
        DISHONEST
    }

    /** The number of families for each one that has cards instead of a phone. */
    private static final int FAMILIES_PER_CARD = 25;

    /** Two officers start three schemes, admit the shops, import the list and post the letters. */
    static Population settle(MadeUpTown town, int familyCount, int shopCount) {
        List<Scheme> schemes = Stream.of(MadeUpPeople.KINDPAKKET, MadeUpPeople.STADJERSPAS, MadeUpPeople.SCHOOL_COSTS)
                .map(offer -> town.carryOut(MadeUpPeople.schemeOf(offer, town.today(), familyCount))
                        .scheme())
                .toList();
        Map<Integer, StoryShop> shops = new ConcurrentSkipListMap<>();
        for (int first = 0; first < shopCount; first += SHOPS_AT_ONCE) {
            List<Integer> numbers = IntStream.range(first, Math.min(shopCount, first + SHOPS_AT_ONCE))
                    .boxed()
                    .toList();
            Lanes.forEach(numbers, number -> {
                ShopDetails details = MadeUpPeople.shop(number);
                Scheme scheme = schemes.get(MadeUpPeople.KINDPAKKET.trades().contains(details.trade()) ? 0 : 1);
                StoryShop shop = StoryShop.register(town, details, scheme);
                Shopkeepers.admit(town, shop.account(), scheme);
                shops.put(number, shop);
            });
        }

        List<MadeUpFamily> homes = IntStream.range(0, familyCount)
                .mapToObj(number -> MadeUpPeople.family(number, town.today()))
                .toList();
        Desk.upload(town, MadeUpPeople.list(homes), schemes.toArray(Scheme[]::new));
        Map<String, DecisionLetter> letters = Postroom.printDue(town).stream()
                .collect(Collectors.toMap(DecisionLetter::clientNumber, letter -> letter));
        List<StoryFamily> families = homes.stream()
                .map(home -> new StoryFamily(town, home, letters.get(home.number())))
                .toList();
        return new Population(schemes.get(0), schemes.get(1), schemes.get(2), List.copyOf(shops.values()), families);
    }

    List<Scheme> schemes() {
        return List.of(kindpakket, stadjerspas, schoolCosts);
    }

    StoryFamily family(Part part) {
        return families.get(part.ordinal());
    }

    /** Those without a part. */
    List<StoryFamily> shoppers() {
        return families.subList(Part.values().length, families.size());
    }

    StoryShop bicycleShop() {
        return shops.get(0);
    }

    StoryShop pool() {
        return shops.get(1);
    }

    StoryShop clothesShop() {
        return shops.get(2);
    }

    StoryShop theatre() {
        return shops.get(3);
    }

    StoryShop toyShop() {
        return shops.get(4);
    }

    /** The office's list, as it was on the first day. */
    byte[] list() {
        return MadeUpPeople.list(families.stream().map(StoryFamily::home).toList());
    }

    /** Each family activates its phone or gets cards, and the books get what it was promised. */
    void equip(MadeUpTown town, SecondBooks books) {
        Lanes.forEach(IntStream.range(0, families.size()).boxed().toList(), number -> {
            StoryFamily family = families.get(number);
            if (number % FAMILIES_PER_CARD == FAMILIES_PER_CARD - 1) {
                giveCards(town, family);
            } else {
                givePhone(family);
            }
            schemes().forEach(scheme -> family.in(scheme).forEach(books::grant));
        });
    }

    private void givePhone(StoryFamily family) {
        family.activate();
        for (OwnMember member : family.phone().family().members()) {
            member.rights().forEach(right -> addPocket(family, member.name(), right.scheme(), right.id()));
        }
    }

    private void giveCards(MadeUpTown town, StoryFamily family) {
        for (MemberView member :
                town.officer(0).call(new ShowFamily(family.id())).members()) {
            member.rights().forEach(right -> addPocket(family, member.name(), right.scheme(), right.id()));
        }
        for (int child = 0; child < family.home().children().size(); child++) {
            family.getCard(List.of(
                    family.in(kindpakket).get(child), family.in(stadjerspas).get(child)));
        }
    }

    /** Works out the amount without the town's code. */
    private void addPocket(StoryFamily family, String name, Scheme scheme, AccountId right) {
        MadeUpChild child = family.home().children().stream()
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
        family.add(new Pocket(scheme, right, promised.get(scheme)));
    }

    /** All that must stand nowhere in the clear. */
    List<String> personalData() {
        return Stream.concat(
                        families.stream().flatMap(family -> family.home().personalData()),
                        shops.stream().flatMap(shop -> Stream.of(shop.details().name(), shop.iban())))
                .toList();
    }
}
