package org.tallystick.examples.municipality;

import java.util.Optional;
import org.tallystick.contract.Call;
import org.tallystick.contract.Event;
import org.tallystick.contract.Query;
import org.tallystick.contract.Reason;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateMap;
import org.tallystick.contracts.entitlement.Entitlement;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.model.Amount;

/** Smart contract that stores each scheme's {@link Offer}. The scheme's money is in {@link Entitlement}. */
public final class Offers extends RecordContract {
    private static final String ENGLISH = """
            Describe = Give {scheme.name} its rules, as “{offer.title}”.
            Described = {scheme.name} has got its rules, as “{offer.title}”.
            OfferOf = The rules of {scheme.name}.
            AlreadyDescribed = This scheme has its rules already, and they never change.
            """;

    private static final String DUTCH = """
            Describe = Geef {scheme.name} de regels van ‘{offer.title}’.
            Described = {scheme.name} heeft de regels van ‘{offer.title}’ gekregen.
            OfferOf = De regels van {scheme.name}.
            AlreadyDescribed = Deze regeling heeft al regels, en die veranderen niet.
            describe = regels vastleggen
            described = regels vastgelegd
            offers = regels
            offer = regels
            scheme = regeling
            name = naam
            title = titel
            form = soort
            amount = bedrag
            olderAmount = bedrag vanaf 12 jaar
            minAge = vanaf leeftijd
            maxAge = tot en met leeftijd
            fullIncome = volledig tot inkomen (%)
            maxIncome = deels tot inkomen (%)
            trades = branches
            measure = eenheid
            units = hoeveelheid
            uses = keer
            Measure.MONEY = geld
            Measure.USES = keren
            Form.BUDGET = euro’s voor in de winkel
            Form.USES = een aantal keer toegang
            Form.BILLS = schoolkosten, met rekening
            Form.ON_REQUEST = schoolkosten, met steekproef
            Trade.CLOTHES = kleding
            Trade.TOYS = speelgoed
            Trade.BICYCLES = fietsen
            Trade.SPORT = sport
            Trade.CULTURE = cultuur
            Trade.SCHOOL = school
            """;

    /** Sets a scheme's offer, which can be done only once. Requires an order from the issuer. */
    public record Describe(Scheme scheme, Offer offer) implements Call<Void> {}

    /** The offer of a scheme. */
    public record OfferOf(Scheme scheme) implements Query<Optional<Offer>> {}

    /** Emitted when a scheme's offer is set. */
    public record Described(Scheme scheme, Offer offer) implements Event {}

    /** The scheme already has an offer. */
    public record AlreadyDescribed() implements Reason {}

    private final StateMap<Scheme, Offer> offers = lookup("offers", Scheme.class, Offer.class);

    /** Version 1. */
    public Offers() {
        super("offers", 1);
        labels("en", ENGLISH);
        labels("nl", DUTCH);
        act(Describe.class, (call, context) -> {
            context.requireRole(Entitlement.ISSUER, call.scheme().name(), Amount.ZERO);
            context.requireApproval();
            require(offers.get(context, call.scheme()).isEmpty(), new AlreadyDescribed());
            offers.put(context, call.scheme(), call.offer());
            context.emit(new Described(call.scheme(), call.offer()));
        });
        query(OfferOf.class, (query, context) -> offers.get(context, query.scheme()));
    }
}
