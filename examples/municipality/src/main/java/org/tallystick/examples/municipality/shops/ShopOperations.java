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

/** Shop operations for shops, officers and parents. See {@code docs/kindpakket.md}. */
public final class ShopOperations {
    /** The first character of a shop's code. The shop's key is derived from the code, with no purpose label. */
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
        /** Returns a copy with a different bank account. */
        public ShopDetails withIban(String other) {
            return new ShopDetails(name, address, chamberNumber, accountHolder, other, trade);
        }
    }

    /**
     * Applies to register the caller as a shop. Grants no rights.
     *
     * @param invitation a code from {@link InviteShop}, which allows registration even when {@link #MAX_WAITING} others are
     *     pending
     * @param choice the caller's signed choice of the town. Without it, another organisation can admit the key first and block
     *     the town
     */
    public record RegisterShop(
            ShopDetails details, Optional<String> invitation, Optional<Signed<OrganisationChoice>> choice)
            implements Operation.Write<Void> {
        /** Without a choice. */
        public RegisterShop(ShopDetails details, Optional<String> invitation) {
            this(details, invitation, Optional.empty());
        }
    }

    /** Issues an officer a single-use registration code, valid for 14 days. */
    public record InviteShop() implements Operation.Write<String> {}

    /** Declines pending registrations. They are erased 60 days after submission. */
    public record TurnDownShops(@MaxItems(100) List<AccountId> shops) implements Operation.Write<Void> {}

    /** Prepares the erasure of a registration that was never admitted. */
    public record EraseRegistration(AccountId shop) implements Operation.Write<Draft> {}

    /**
     * Prepares a shop's admission to the given schemes, and approval of its registration if still pending.
     *
     * @param replaces the shop's previous account, whose code was lost; it is removed from all schemes and from the ledger
     */
    public record AdmitShop(AccountId shop, @MaxItems(20) List<Scheme> schemes, Optional<AccountId> replaces)
            implements Operation.Write<Draft> {}

    /** Prepares a shop's removal from one scheme. Its earnings are still paid. A suspended shop also loses its account. */
    public record DismissShop(AccountId shop, Scheme scheme) implements Operation.Write<Draft> {}

    /** Immediately stops a shop's sales, refunds and payouts in all schemes. */
    public record SuspendShop(AccountId shop) implements Operation.Write<Void> {}

    /** Prepares an order that lifts a suspension. */
    public record ReinstateShop(AccountId shop) implements Operation.Write<Draft> {}

    /** Prepares a change to an admitted shop's details. */
    public record ChangeShop(AccountId shop, ShopDetails details) implements Operation.Write<Draft> {}

    /** The status of a shop. */
    public enum ShopStanding {
        /** It has registered. */
        WAITING,
        /** An officer has declined its registration. */
        TURNED_DOWN,
        /** Admitted by two officers. */
        ADMITTED,
        /** Admitted, but suspended by an officer. */
        SUSPENDED,
        /** It continues under another account. */
        REPLACED
    }

    /** A shop's status in an active scheme that is open to its trade. */
    public record ShopInScheme(Scheme scheme, String title, Wish wish, boolean admitted, boolean takesPart) {}

    /**
     * A shop as shown to itself and to staff.
     *
     * @param since when the current details were filed
     * @param isChanged whether its details have ever changed
     * @param awaited the details proposed by an open order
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

    /** Lists all versions of a shop's details, newest first. For staff and the shop itself. */
    public record ShopHistory(AccountId shop) implements Operation.Read<List<ShopEdition>> {}

    /**
     * A version of a shop's details adopted by an order.
     *
     * @param at when the order was approved
     * @param order the order, with both officers' names; staff only
     */
    public record ShopEdition(Business business, Instant at, Optional<Summary> order) {}

    /** A shop in a list. */
    public record ListedShop(AccountId account, String name, Address address, Trade trade, ShopStanding standing) {}

    /**
     * For staff: lists 25 admitted shops, or the first 100 matching a search by name, street or number.
     *
     * @param after the previous page's {@code next}
     */
    public record ListShops(String search, Optional<Long> after) implements Operation.Read<ShopPage> {}

    /** A page of shops, with the cursor for the next page. */
    public record ShopPage(List<ListedShop> shops, Optional<Long> next) {}

    /** For staff: lists pending registrations, followed by admitted shops that have asked to join a scheme. */
    public record ListWaitingShops() implements Operation.Read<List<ListedShop>> {}

    /** Lists where people can pay in each active scheme. Open to everyone. */
    public record ListPlaces() implements Operation.Read<List<SchemePlaces>> {}

    /** A scheme's participating shops, sorted by name. */
    public record SchemePlaces(Scheme scheme, String title, List<Place> places) {}

    /** The shop details shown to parents. */
    public record Place(String name, Address address, Trade trade) {}
}
