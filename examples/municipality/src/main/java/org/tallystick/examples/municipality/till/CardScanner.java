package org.tallystick.examples.municipality.till;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.tallystick.api.RevertedException;
import org.tallystick.application.Operation;
import org.tallystick.contracts.entitlement.PaymentRecords.AtTill;
import org.tallystick.contracts.entitlement.PaymentRecords.ScanOf;
import org.tallystick.contracts.entitlement.RightRecords.Card;
import org.tallystick.contracts.entitlement.RightRecords.CardOf;
import org.tallystick.contracts.entitlement.RightRecords.Medium;
import org.tallystick.contracts.entitlement.SchemeRecords.AdmissionOf;
import org.tallystick.contracts.entitlement.SchemeRecords.Rules;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.contracts.entitlement.SchemeRecords.ShopOf;
import org.tallystick.contracts.entitlement.SchemeRecords.State;
import org.tallystick.examples.municipality.Offer.Form;
import org.tallystick.examples.municipality.PassOffers;
import org.tallystick.examples.municipality.PassOffers.PassOffer;
import org.tallystick.examples.municipality.Schemes.SchemeView;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.till.CheckoutOperations.CardList;
import org.tallystick.examples.municipality.till.CheckoutOperations.UsableCard;
import org.tallystick.model.AccountId;

/** Determines which cards can pay at a shop. Responses never depend on a beneficiary's balance. Methods block. */
record CardScanner(Town town) {
    private static final int LISTED_DIGITS = 20;

    /** The least informative reasons, so any other card's reason takes precedence. */
    private static final List<String> VAGUE_REASONS = List.of("NotAdmitted", "NoRight");

    /** Returns at least one card, or rejects the operation with the contract's reason. */
    List<UsableCard> scan(AccountId shop, List<AccountId> cards) {
        town.accessRefresher().refreshCards(cards);
        List<UsableCard> usable = new ArrayList<>();
        List<String> reasons = new ArrayList<>();
        for (AccountId card : cards.stream().distinct().toList()) {
            try {
                AtTill found =
                        town.kit().query(new ScanOf(card, shop, town.kit().now()));
                SchemeView view = town.schemes().get(found.scheme());
                Rules rules = view.plan().terms().rules();
                List<PassOffer> offers = offersOf(view, shop);
                if (view.offer().form() == Form.PASS && offers.isEmpty()) {
                    reasons.add("NoPassOffers");
                    continue;
                }
                usable.add(new UsableCard(
                        card,
                        view.scheme(),
                        view.offer().title(),
                        rules.measure(),
                        rules.price().units(),
                        found.value(),
                        offers));
            } catch (RevertedException e) {
                reasons.add(e.code());
            }
        }
        Operation.require(
                !usable.isEmpty(),
                reasons.stream()
                        .min(Comparator.comparing(VAGUE_REASONS::indexOf))
                        .orElse("NotACodeForPaying"));
        return usable;
    }

    CardList schemeOfCoupon(AccountId shop, AccountId coupon) {
        town.accessRefresher().refreshCards(List.of(coupon));
        Card card = town.kit()
                .query(new CardOf(coupon))
                .filter(found -> found.medium() == Medium.COUPON)
                .orElseThrow(() -> Operation.rejection("NotACodeForPaying"));
        return listOf(town.schemes().get(town.right(card.right()).scheme()), shop, List.of());
    }

    List<CardList> workingCards(AccountId shop) {
        if (town.kit().query(new ShopOf(town.id(), shop)).suspended()) {
            return List.of();
        }
        return town.schemes().running().stream()
                .filter(view ->
                        view.plan().state() == State.ACTIVE && !town.today().isBefore(view.first()))
                .filter(view ->
                        town.kit().query(new AdmissionOf(view.scheme(), shop)).takesPart())
                .filter(view -> view.offer().form() != Form.PASS
                        || !offersOf(view, shop).isEmpty())
                .map(view -> listOf(view, shop, cardsOf(view.scheme())))
                .toList();
    }

    private List<String> cardsOf(Scheme scheme) {
        String sql = """
                select c.account from ledger_entitlement_rights r join ledger_entitlement_cards c on c.right_ = r.account
                where r.scheme_name = ? and not r.blocked and c.state = 'ACTIVE' and c.medium <> 'CARD'
                and not exists (select 1 from ledger_entitlement_recovery_keys k where k.replaced
                  and k.town_name = c.recovery_key_town_name and k.account = c.recovery_key_account)
                order by c.account""";
        return town.kit().lists().select(sql, row -> row.getString(1).substring(0, LISTED_DIGITS), scheme.name());
    }

    private List<PassOffer> offersOf(SchemeView view, AccountId shop) {
        return view.offer().form() == Form.PASS
                ? new PassOffers(town.kit())
                        .available(view.scheme(), shop).stream()
                                .map(PassOffer::withoutCount)
                                .toList()
                : List.of();
    }

    private CardList listOf(SchemeView view, AccountId shop, List<String> cards) {
        Rules rules = view.plan().terms().rules();
        return new CardList(
                view.scheme(),
                view.offer().title(),
                rules.measure(),
                rules.price().units(),
                cards,
                offersOf(view, shop));
    }
}
