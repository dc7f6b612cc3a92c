package org.tallystick.examples.municipality.demo;

import java.time.LocalDate;
import java.util.List;
import org.tallystick.contracts.entitlement.SchemeRecords.Quantity;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.examples.municipality.Offer;
import org.tallystick.examples.municipality.Offer.Form;
import org.tallystick.examples.municipality.Trade;
import org.tallystick.examples.municipality.schemes.SchemesPart.CreateScheme;

/** HTTP client that simulates the officer's scheme screens. */
public final class SchemeDesk {
    /** The price per use, in cents, of schemes created by {@link #create}. */
    public static final long PRICE = 450;

    private static final long BUDGET = 100_000_000;
    private static final int MAX_AGE = 120;
    private static final int FULL_INCOME = 120;

    private SchemeDesk() {}

    /** An offer of €300 for all ages and trades, up to an income of 120%. */
    public static Offer budget(String title) {
        return offer(title, Form.BUDGET, Quantity.cents(30_000));
    }

    /** Like {@link #budget}, but for 10 visits. */
    public static Offer uses(String title) {
        return offer(title, Form.USES, Quantity.uses(10));
    }

    /** Like {@link #budget}, but reimburses €300 of school bills. */
    public static Offer bills(String title) {
        return offer(title, Form.BILLS, Quantity.cents(30_000));
    }

    /** Like {@link #budget}, but with the given form and amount. */
    public static Offer offer(String title, Form form, Quantity amount) {
        List<Trade> trades = form.atTill() ? List.of(Trade.values()) : List.of();
        return new Offer(title, form, amount, amount, 0, MAX_AGE, FULL_INCOME, FULL_INCOME, trades);
    }

    /** Has two officers start a one-year scheme today, with a million euros, no shops and no minimum interval between payments. */
    public static Scheme create(DemoTown town, Offer offer) {
        LocalDate today = town.today();
        return town.carryOut(new CreateScheme(offer, today, today.plusYears(1), BUDGET, PRICE, false, false))
                .scheme();
    }
}
