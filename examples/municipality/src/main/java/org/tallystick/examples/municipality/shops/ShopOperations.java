package org.tallystick.examples.municipality.shops;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.tallystick.application.Operation;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.Orders.Summary;
import org.tallystick.contract.Signed;
import org.tallystick.contract.members.MembersContract.OrganisationChoice;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.contracts.entitlement.SchemeRecords.Wish;
import org.tallystick.examples.municipality.Address;
import org.tallystick.examples.municipality.Business;
import org.tallystick.examples.municipality.Trade;
import org.tallystick.model.AccountId;
import org.tallystick.model.MaxItems;

/** Shop operations for shops, officers and parents. See {@code docs/shops.md} for permissions. */
public final class ShopOperations {
    /** The first character of a shop's code. The shop's key is that of the code, without a purpose. */
    public static final char CODE_KIND = 'S';

    /** Maximum pending registrations without an invitation. */
    public static final int MAX_WAITING = 50;

    private ShopOperations() {}

    /**
     * Form input for a shop. It is rejected with {@code BadText}, {@code BadPostcode}, {@code BadHouseNumber},
     * {@code BadChamberNumber}, {@code ShopIbanMistyped} or {@code ShopIbanOutsideSepa}.
     */
    public record ShopDetails(
            String name, Address address, String chamberNumber, String accountHolder, String iban, Trade trade) {
        /** The same with another bank account. */
        public ShopDetails withIban(String other) {
            return new ShopDetails(name, address, chamberNumber, accountHolder, other, trade);
        }
    }

    /**
     * The caller asks to become a shop. That gives it no rights.
     *
     * @param invitation a code of {@link InviteShop}, which lets it in when {@link #MAX_WAITING} others wait
     * @param choice of the town, by the caller. Without it another organisation can admit the key first, which blocks the town
     */
    public record RegisterShop(
            ShopDetails details, Optional<String> invitation, Optional<Signed<OrganisationChoice>> choice)
            implements Operation.Write<Void> {
        /** Without a choice. */
        public RegisterShop(ShopDetails details, Optional<String> invitation) {
            this(details, invitation, Optional.empty());
        }
    }

    /** An officer gets a code for one registration within 14 days. */
    public record InviteShop() implements Operation.Write<String> {}

    /** Declines pending registrations. They are erased 60 days after submission. */
    public record TurnDownShops(@MaxItems(100) List<AccountId> shops) implements Operation.Write<Void> {}

    /** Prepares the erasure of a registration that was never admitted. */
    public record EraseRegistration(AccountId shop) implements Operation.Write<Draft> {}

    /**
     * Prepares the admission of a shop to some schemes, and of its registration if that still waits.
     *
     * @param replaces the same shop's account whose code is lost; that leaves all schemes and the ledger
     */
    public record AdmitShop(AccountId shop, @MaxItems(20) List<Scheme> schemes, Optional<AccountId> replaces)
            implements Operation.Write<Draft> {}

    /** Prepares the end of a shop's admission to one scheme. It is still paid what it has earned. A suspended shop also loses its account. */
    public record DismissShop(AccountId shop, Scheme scheme) implements Operation.Write<Draft> {}

    /** Immediately stops a shop's sales, refunds and payouts in all schemes. */
    public record SuspendShop(AccountId shop) implements Operation.Write<Void> {}

    /** Prepares an order that lifts a suspension. */
    public record ReinstateShop(AccountId shop) implements Operation.Write<Draft> {}

    /** Prepares other details for an admitted shop. */
    public record ChangeShop(AccountId shop, ShopDetails details) implements Operation.Write<Draft> {}

    /** The status of a shop. */
    public enum ShopStanding {
        /** It has registered. */
        WAITING,
        /** An officer has declined its registration. */
        TURNED_DOWN,
        /** Two officers have admitted it. */
        ADMITTED,
        /** It is admitted, and an officer has stopped it. */
        SUSPENDED,
        /** It continues under another account. */
        REPLACED
    }

    /** A shop in a running scheme that is open to its trade. */
    public record ShopInScheme(Scheme scheme, String title, Wish wish, boolean admitted, boolean takesPart) {}

    /**
     * A shop as it and the staff see it.
     *
     * @param since when the present details were filed
     * @param isChanged whether it has had other details
     * @param awaited details that an open order would give it
     */
    public record ShopView(
            AccountId account,
            Business business,
            ShopStanding standing,
            Instant since,
            boolean isChanged,
            List<ShopInScheme> schemes,
            List<Business> awaited) {}

    /** The caller's own shop; empty if it has not registered. */
    public record MyShop() implements Operation.Read<Optional<ShopView>> {}

    /** For staff: one shop or registration. */
    public record ShowShop(AccountId shop) implements Operation.Read<ShopFile> {}

    /** A shop, with the warnings for a pending registration. */
    public record ShopFile(ShopView shop, List<ShopFindings.Suspicion> suspicions) {}

    /** All details that a shop has had, the latest first. For staff, and for that shop. */
    public record ShopHistory(AccountId shop) implements Operation.Read<List<ShopEdition>> {}

    /**
     * Details that an order has adopted.
     *
     * @param at when that was approved
     * @param order with the names of both officers; only for staff
     */
    public record ShopEdition(Business business, Instant at, Optional<Summary> order) {}

    /** A shop in a list. */
    public record ListedShop(AccountId account, String name, Address address, Trade trade, ShopStanding standing) {}

    /**
     * For staff: 25 admitted shops, or the first 100 that match a search by name, street or number.
     *
     * @param after the {@code next} of the page before
     */
    public record ListShops(String search, Optional<Long> after) implements Operation.Read<ShopPage> {}

    /** A page of shops, with the cursor for the next page. */
    public record ShopPage(List<ListedShop> shops, Optional<Long> next) {}

    /** For staff: the registrations that wait, and then the admitted shops that ask to join a scheme. */
    public record ListWaitingShops() implements Operation.Read<List<ListedShop>> {}

    /** Where people can pay in each running scheme. Anyone may ask. */
    public record ListPlaces() implements Operation.Read<List<SchemePlaces>> {}

    /** The places of a scheme, by name. */
    public record SchemePlaces(Scheme scheme, String title, List<Place> places) {}

    /** What parents see of a shop. */
    public record Place(String name, Address address, Trade trade) {}
}
