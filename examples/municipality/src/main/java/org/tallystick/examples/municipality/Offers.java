package org.tallystick.examples.municipality;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tallystick.contract.Call;
import org.tallystick.contract.Event;
import org.tallystick.contract.Published;
import org.tallystick.contract.Query;
import org.tallystick.contract.Reason;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.StateReader;
import org.tallystick.contracts.entitlement.Entitlement;
import org.tallystick.contracts.entitlement.SchemeRecords.Payee;
import org.tallystick.contracts.entitlement.SchemeRecords.Product;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.model.Amount;
import org.tallystick.model.MaxBytes;
import org.tallystick.model.MaxItems;

/** Smart contract that stores each scheme's {@link Offer}. The scheme's money is in {@link Entitlement}. */
public final class Offers extends RecordContract {
    /** The maximum number of products of one shop in one scheme. */
    public static final int MAX_PRODUCTS = 32;

    private static final String ENGLISH = """
            Describe = Give {scheme.name} its rules, as “{offer.title}”.
            Described = {scheme.name} has got its rules, as “{offer.title}”.
            OfferOf = The rules of {scheme.name}.
            NameProduct = Name the product {item.product.name} of {seller.account} “{item.title}”.
            CatalogueOf = The offers of {seller.account} in {seller.scheme.name}.
            CatalogueFull = This shop has the maximum number of offers in this scheme, or has this one already.
            AlreadyDescribed = This scheme has its rules already, and they never change.
            """;

    private static final String DUTCH = """
            Describe = Geef {scheme.name} de regels van ‘{offer.title}’.
            Described = {scheme.name} heeft de regels van ‘{offer.title}’ gekregen.
            OfferOf = De regels van {scheme.name}.
            NameProduct = Noem het product {item.product.name} van {seller.account} ‘{item.title}’.
            CatalogueOf = Het aanbod van {seller.account} in {seller.scheme.name}.
            CatalogueFull = Deze winkel heeft het maximale aanbod in deze regeling, of heeft dit aanbod al.
            AlreadyDescribed = Deze regeling heeft al regels, en die veranderen niet.
            describe = regels vastleggen
            described = regels vastgelegd
            offers = regels
            nameProduct = aanbod een naam geven
            catalogues = aanbod
            seller = aanbieder
            account = account
            item = aanbod
            items = aanbod
            product = product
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
            Form.PASS = een pas met aanbod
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

    /** A product of a pass, and the title under which residents and cashiers see it. */
    public record CatalogueItem(
            Product product, @Published @MaxBytes(160) String title) {}

    /** The products of one shop in one scheme. */
    public record Catalogue(@MaxItems(MAX_PRODUCTS) List<CatalogueItem> items) {}

    /** Adds a product to a shop's catalogue, for good. Requires an order from the issuer. */
    public record NameProduct(Payee seller, CatalogueItem item) implements Call<Void> {}

    /** The catalogue of a shop in a scheme, which may be empty. */
    public record CatalogueOf(Payee seller) implements Query<Catalogue> {}

    /** The catalogue has {@link #MAX_PRODUCTS} products, or this one already. */
    public record CatalogueFull() implements Reason {}

    private final StateMap<Scheme, Offer> offers = unorderedTable("offers", Scheme.class, Offer.class);

    private final StateMap<Payee, Catalogue> catalogues = unorderedTable("catalogues", Payee.class, Catalogue.class);

    /** Version 1. */
    public Offers() {
        super("offers", 1);
        labels("en", ENGLISH);
        labels("nl", DUTCH);
        voidCall(Describe.class, (call, context) -> {
            context.requireRole(Entitlement.ISSUER, call.scheme().name(), Amount.ZERO);
            context.approvals().requireApproval();
            require(offers.get(context, call.scheme()).isEmpty(), new AlreadyDescribed());
            offers.put(context, call.scheme(), call.offer());
            context.emit(new Described(call.scheme(), call.offer()));
        });
        query(OfferOf.class, (query, context) -> offers.get(context, query.scheme()));
        voidCall(NameProduct.class, (call, context) -> {
            context.requireRole(Entitlement.ISSUER, call.seller().scheme().name(), Amount.ZERO);
            context.approvals().requireApproval();
            List<CatalogueItem> items =
                    new ArrayList<>(catalogueOf(context, call.seller()).items());
            boolean isNew = items.stream()
                    .noneMatch(item -> item.product().equals(call.item().product()));
            require(isNew && items.size() < MAX_PRODUCTS, new CatalogueFull());
            items.add(call.item());
            catalogues.put(context, call.seller(), new Catalogue(List.copyOf(items)));
        });
        query(CatalogueOf.class, (query, context) -> catalogueOf(context, query.seller()));
    }

    private Catalogue catalogueOf(StateReader state, Payee seller) {
        return catalogues.get(state, seller).orElse(new Catalogue(List.of()));
    }
}
