package org.tallystick.examples.municipality;

import java.util.List;
import org.tallystick.application.Dossiers.Index;
import org.tallystick.application.Dossiers.Kind;

/**
 * The dossier of a shop, pool or school. Its id is the hash of the shop's account. The auditor reads it, and it counts only once an
 * order has adopted it.
 *
 * @param chamberNumber the eight digits of the chamber of commerce; branches of one firm share them
 */
public record Business(String name, Address address, String chamberNumber, BankAccount account, Trade trade) {
    /** Finds shops by their number at the chamber of commerce. */
    public static final Index<Business> BY_CHAMBER_NUMBER =
            Index.of(Business.class, "chamber-number", shop -> List.of(shop.chamberNumber()));

    /** Finds shops by their IBAN. */
    public static final Index<Business> BY_IBAN =
            Index.of(Business.class, "iban", shop -> List.of(shop.account().iban()));

    /** Finds shops by their trade. */
    public static final Index<Business> BY_TRADE = Index.of(Business.class, "trade", shop -> List.of(shop.trade()));

    static final Kind<Business> KIND = Kind.of(Business.class)
            .listed()
            .selfRegistered()
            .with(BY_CHAMBER_NUMBER)
            .with(BY_IBAN)
            .with(BY_TRADE)
            .searchedBy(shop ->
                    List.of(shop.name(), shop.chamberNumber(), shop.address().street()));
}
