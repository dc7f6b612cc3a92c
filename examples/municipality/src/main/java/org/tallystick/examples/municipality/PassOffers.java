package org.tallystick.examples.municipality;

import java.util.List;
import java.util.Optional;
import org.tallystick.application.Kit;
import org.tallystick.contracts.entitlement.SchemeRecords.Payee;
import org.tallystick.contracts.entitlement.SchemeRecords.Product;
import org.tallystick.contracts.entitlement.SchemeRecords.ProductOf;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.examples.municipality.Offers.CatalogueItem;
import org.tallystick.examples.municipality.Offers.CatalogueOf;
import org.tallystick.model.AccountId;

/** Looks up the offers of a {@linkplain Offer.Form#PASS pass}. Needs no database. Thread-safe; methods block. */
public record PassOffers(Kit kit) {
    /**
     * Something that one shop offers to the holders of a pass. Each can use it once a day.
     *
     * @param cents its price, which is taken from the pass and paid to the shop
     * @param timesEach how often one person can use it
     * @param timesLeft how often it can still be used by all holders together; 0 if it is sold out or withdrawn. Only for
     *     staff, since it shows when and where a pass is used.
     */
    public record PassOffer(Product product, String title, long cents, long timesEach, Optional<Long> timesLeft) {
        /** Returns what residents, shops and the public may see. */
        public PassOffer withoutCount() {
            return new PassOffer(product, title, cents, timesEach, Optional.empty());
        }
    }

    /** Returns all offers of a shop in a scheme, oldest first, with their counts. */
    public List<PassOffer> of(Scheme scheme, AccountId shop) {
        return kit.query(new CatalogueOf(new Payee(scheme, shop))).items().stream()
                .flatMap(item -> offerOf(scheme, item).stream())
                .toList();
    }

    /** Returns those that are neither sold out nor withdrawn. */
    public List<PassOffer> available(Scheme scheme, AccountId shop) {
        return of(scheme, shop).stream()
                .filter(offer -> offer.timesLeft().orElseThrow() > 0)
                .toList();
    }

    private Optional<PassOffer> offerOf(Scheme scheme, CatalogueItem item) {
        return kit.query(new ProductOf(scheme, item.product()))
                .flatMap(terms -> terms.fixedPrice().map(fixed -> {
                    long cents = fixed.price().units();
                    long left = Math.max(
                            0, terms.limits().all().units() - terms.sold().units());
                    return new PassOffer(
                            item.product(),
                            item.title(),
                            cents,
                            terms.limits().each().units() / cents,
                            Optional.of(left / cents));
                }));
    }
}
