package org.tallystick.examples.municipality.schemes;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.tallystick.application.Operation;
import org.tallystick.application.Orders.Content;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.Orders.Note;
import org.tallystick.application.Orders.OrderKind;
import org.tallystick.application.Orders.Step;
import org.tallystick.application.Secrets;
import org.tallystick.application.WriteRequest;
import org.tallystick.contracts.entitlement.SchemeRecords.AdmissionOf;
import org.tallystick.contracts.entitlement.SchemeRecords.FixedPrice;
import org.tallystick.contracts.entitlement.SchemeRecords.Limits;
import org.tallystick.contracts.entitlement.SchemeRecords.Payee;
import org.tallystick.contracts.entitlement.SchemeRecords.Product;
import org.tallystick.contracts.entitlement.SchemeRecords.ProductOf;
import org.tallystick.contracts.entitlement.SchemeRecords.ProductTerms;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.contracts.entitlement.SchemeRecords.SetLimits;
import org.tallystick.contracts.entitlement.SchemeRecords.SetPrice;
import org.tallystick.contracts.entitlement.SchemeRecords.ShopOf;
import org.tallystick.examples.municipality.Offer.Form;
import org.tallystick.examples.municipality.Offers;
import org.tallystick.examples.municipality.Offers.CatalogueItem;
import org.tallystick.examples.municipality.Offers.NameProduct;
import org.tallystick.examples.municipality.PassOffers;
import org.tallystick.examples.municipality.PassOffers.PassOffer;
import org.tallystick.examples.municipality.Schemes.SchemeView;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.TypedText;
import org.tallystick.examples.municipality.schemes.SchemesPart.AddPassOffer;
import org.tallystick.examples.municipality.schemes.SchemesPart.PassProvider;
import org.tallystick.examples.municipality.schemes.SchemesPart.WithdrawPassOffer;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

/** Lists the offers of passes, and prepares the orders that add and withdraw one. */
final class PassOfferOrders {
    private static final int MAX_TITLE_LENGTH = 40;
    private static final int MAX_TIMES_EACH = 366;
    private static final int PRODUCT_HEX_DIGITS = 16;

    private final Town town;
    private final PassOffers offers;
    private final OrderKind adding = Town.orderKind("add-pass-offer").notes(this::notesOfNew);
    private final OrderKind withdrawing = Town.orderKind("withdraw-pass-offer").notes(this::notesOfWithdrawal);

    PassOfferOrders(Town town) {
        this.town = town;
        this.offers = new PassOffers(town.kit());
    }

    List<OrderKind> kinds() {
        return List.of(adding, withdrawing);
    }

    /** Returns the participating shops of the running passes that are not suspended. */
    List<PassProvider> providers(boolean isForStaff) {
        return town.schemes().running().stream()
                .filter(view -> view.offer().form() == Form.PASS)
                .flatMap(view -> shopsOf(view.scheme()).stream()
                        .filter(shop -> takesPart(view.scheme(), shop)
                                && !town.kit()
                                        .query(new ShopOf(town.id(), shop))
                                        .suspended())
                        .flatMap(shop -> town.shop(shop).stream()
                                .map(business -> new PassProvider(
                                        view.scheme(),
                                        view.offer().title(),
                                        shop,
                                        business.value().name(),
                                        business.value().address(),
                                        offers.available(view.scheme(), shop).stream()
                                                .map(offer -> isForStaff ? offer : offer.withoutCount())
                                                .toList()))))
                .sorted(Comparator.comparing(PassProvider::name))
                .toList();
    }

    private List<AccountId> shopsOf(Scheme scheme) {
        String sql = "select account from ledger_entitlement_admissions where scheme_name = ?";
        return town.kit().lists().select(sql, row -> new AccountId(Hash.fromHex(row.getString(1))), scheme.name());
    }

    private boolean takesPart(Scheme scheme, AccountId shop) {
        return town.kit().query(new AdmissionOf(scheme, shop)).takesPart();
    }

    Draft add(AddPassOffer offer, WriteRequest request) {
        SchemeView view = town.schemes().get(offer.scheme());
        Operation.require(
                view.offer().form() == Form.PASS && takesPart(offer.scheme(), offer.shop()), "NotAPassProvider");
        Operation.require(!view.hasEnded(), "SchemeEnded");
        long budget = view.plan().terms().budget().units();
        long credit = Math.max(
                view.offer().amount().units().units(),
                view.offer().olderAmount().units().units());
        boolean isPrice =
                offer.cents() >= view.plan().terms().rules().smallest().units() && offer.cents() <= credit;
        Operation.require(isPrice, "BadOfferPrice", "max", credit);
        boolean areLimits = offer.timesEach() >= 1
                && offer.timesEach() <= MAX_TIMES_EACH
                && offer.timesInAll().orElse(1) >= 1;
        Operation.require(areLimits, "BadOfferLimit");
        Operation.require(offers.of(offer.scheme(), offer.shop()).size() < Offers.MAX_PRODUCTS, "CatalogueFull");

        Product product = new Product(Secrets.random().toHex().substring(0, PRODUCT_HEX_DIGITS));
        long inAll = offer.timesInAll().map(times -> times * offer.cents()).orElse(budget);
        CatalogueItem item = new CatalogueItem(product, TypedText.required(offer.title(), MAX_TITLE_LENGTH));
        return request.prepare(
                adding,
                Step.of(
                        new NameProduct(new Payee(offer.scheme(), offer.shop()), item),
                        new SetLimits(
                                offer.scheme(),
                                product,
                                new Limits(Amount.of(inAll), Amount.of(offer.timesEach() * offer.cents()))),
                        new SetPrice(offer.scheme(), product, new FixedPrice(offer.shop(), Amount.of(offer.cents())))));
    }

    Draft withdraw(WithdrawPassOffer withdrawal, WriteRequest request) {
        Scheme scheme = town.schemes().get(withdrawal.scheme()).scheme();
        Operation.require(find(scheme, withdrawal.product()).isPresent(), "NotFound");
        return request.prepare(withdrawing, Step.of(soldOut(scheme, withdrawal.product())));
    }

    /** Returns the call after which a product cannot be sold. */
    static SetLimits soldOut(Scheme scheme, Product product) {
        return new SetLimits(scheme, product, new Limits(Amount.ZERO, Amount.ZERO));
    }

    private Optional<PassOffer> find(Scheme scheme, Product product) {
        return town.kit()
                .query(new ProductOf(scheme, product))
                .flatMap(ProductTerms::fixedPrice)
                .flatMap(fixed -> offers.of(scheme, fixed.shop()).stream()
                        .filter(offer -> offer.product().equals(product))
                        .findFirst());
    }

    private List<Note> notesOfNew(Content order) {
        List<Note> notes = new ArrayList<>();
        for (SetPrice call : order.calls(SetPrice.class)) {
            long cents = Math.max(1, call.fixedPrice().price().units());
            order.calls(NameProduct.class).stream()
                    .filter(named -> named.item().product().equals(call.product()))
                    .forEach(named -> order.calls(SetLimits.class).stream()
                            .filter(limited -> limited.product().equals(call.product()))
                            .forEach(limited -> notes.add(Note.of(
                                    "schemes.newOffer",
                                    "shop",
                                    town.shop(call.fixedPrice().shop())
                                            .map(shop -> shop.value().name())
                                            .orElse("?"),
                                    "title",
                                    named.item().title(),
                                    "priceCents",
                                    cents,
                                    "each",
                                    limited.limits().each().units() / cents,
                                    "all",
                                    limited.limits().all().units() / cents))));
        }
        return notes;
    }

    private List<Note> notesOfWithdrawal(Content order) {
        return order.calls(SetLimits.class).stream()
                .flatMap(call -> find(call.scheme(), call.product()).stream())
                .map(offer -> Note.of("schemes.withdrawsOffer", "title", offer.title()))
                .toList();
    }
}
