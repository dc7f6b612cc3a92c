package org.tallystick.examples.municipality;

import java.util.List;
import java.util.Optional;
import org.tallystick.application.Dossiers.Index;
import org.tallystick.application.Dossiers.Kind;
import org.tallystick.model.AccountId;

/**
 * The dossier of a shop, pool or school. Its id is the hash of the shop's account. The auditor reads it, and it takes effect only once an
 * order has adopted it.
 *
 * @param chamberNumber the eight digits of the chamber of commerce; branches of one firm share them
 * @param successor the account under which the shop continues after its code was lost; this one is then only paid what it has earned
 */
public record Business(
        String name,
        Address address,
        String chamberNumber,
        BankAccount account,
        Trade trade,
        Optional<AccountId> successor) {
    /** Index of shops by Chamber of Commerce number. */
    public static final Index<Business> BY_CHAMBER_NUMBER =
            Index.of(Business.class, "chamber-number", shop -> List.of(shop.chamberNumber()));

    /** Finds shops by their IBAN. */
    public static final Index<Business> BY_IBAN =
            Index.of(Business.class, "iban", shop -> List.of(shop.account().iban()));

    /** Index of shops by trade, excluding shops that have a successor. */
    public static final Index<Business> BY_TRADE =
            Index.of(Business.class, "trade", shop -> shop.successor().isEmpty() ? List.of(shop.trade()) : List.of());

    public static final Kind<Business> KIND = Kind.of(Business.class)
            .listed()
            .selfRegistered()
            .with(BY_CHAMBER_NUMBER)
            .with(BY_IBAN)
            .with(BY_TRADE)
            .searchedBy(shop ->
                    List.of(shop.name(), shop.chamberNumber(), shop.address().street()));

    /** A shop without a successor. */
    public Business(String name, Address address, String chamberNumber, BankAccount account, Trade trade) {
        this(name, address, chamberNumber, account, trade, Optional.empty());
    }

    /** Returns a copy with the given successor account. */
    public Business succeededBy(AccountId next) {
        return new Business(name, address, chamberNumber, account, trade, Optional.of(next));
    }
}
