package org.tallystick.examples.municipality.paper;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.tallystick.application.Operation;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.Orders.OrderKind;
import org.tallystick.application.Orders.Step;
import org.tallystick.application.WriteRequest;
import org.tallystick.contract.Call;
import org.tallystick.contract.Signed;
import org.tallystick.contracts.entitlement.PaymentRecords.Payment;
import org.tallystick.contracts.entitlement.PaymentRecords.PaymentId;
import org.tallystick.contracts.entitlement.PaymentRecords.PaymentOf;
import org.tallystick.contracts.entitlement.PayoutRecords.Refund;
import org.tallystick.contracts.entitlement.RightRecords.BlockCard;
import org.tallystick.contracts.entitlement.RightRecords.Card;
import org.tallystick.contracts.entitlement.RightRecords.CardOf;
import org.tallystick.contracts.entitlement.RightRecords.CardState;
import org.tallystick.contracts.entitlement.RightRecords.IssueCard;
import org.tallystick.contracts.entitlement.RightRecords.IssueCoupon;
import org.tallystick.contracts.entitlement.RightRecords.Medium;
import org.tallystick.contracts.entitlement.RightRecords.Possession;
import org.tallystick.contracts.entitlement.RightRecords.Right;
import org.tallystick.contracts.entitlement.RightRecords.TopUp;
import org.tallystick.contracts.entitlement.SchemeRecords.Quantity;
import org.tallystick.contracts.entitlement.SchemeRecords.Terms;
import org.tallystick.examples.municipality.Households.Beneficiary;
import org.tallystick.examples.municipality.Schemes.SchemeView;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.paper.PaperOperations.BlockPaper;
import org.tallystick.examples.municipality.paper.PaperOperations.CardShare;
import org.tallystick.examples.municipality.paper.PaperOperations.IssueCoupons;
import org.tallystick.examples.municipality.paper.PaperOperations.IssuePinCard;
import org.tallystick.examples.municipality.paper.PaperOperations.ReverseCoupon;
import org.tallystick.examples.municipality.paper.PaperOperations.TopUpCard;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;

/**
 * Prepares card and coupon orders, and blocks cards and coupons. The contract enforces the available balance; the checks here
 * only avoid orders that would fail and printouts that would never work.
 */
final class PaperOrders {
    private final Town town;
    private final PaperRegister register;
    private final OrderKind coupons;
    private final OrderKind cards;
    private final OrderKind topUps;
    private final OrderKind reversals;

    PaperOrders(Town town) {
        this.town = town;
        this.register = new PaperRegister(town);
        coupons = kind("issue-coupons", town);
        cards = kind("issue-card", town);
        topUps = kind("top-up-card", town);
        reversals = kind("reverse-coupon", town);
    }

    private static OrderKind kind(String name, Town town) {
        return Town.orderKind(name).openFor(PaperOperations.ORDER_LIFETIME).notes(new PaperNotes(town)::of);
    }

    List<OrderKind> kinds() {
        return List.of(coupons, cards, topUps, reversals);
    }

    Draft issueCoupons(IssueCoupons operation, WriteRequest request) {
        Operation.require(!operation.keys().isEmpty(), "NothingToDo");
        requireFresh(operation.keys(), Medium.COUPON);
        AccountId right = operation.keys().get(0).statement().right();
        Operation.require(
                operation.keys().stream()
                        .allMatch(key -> key.statement().right().equals(right)),
                "BadPaperKey");
        requireFree(right, centsOf(right, operation.value()) * operation.keys().size(), 0);
        List<Call<?>> calls = new ArrayList<>();
        operation.keys().forEach(key -> calls.add(new IssueCoupon(key, operation.value())));
        return request.prepare(coupons, new Step(calls));
    }

    Draft issueCard(IssuePinCard operation, WriteRequest request) {
        Operation.require(!operation.shares().isEmpty(), "NothingToDo");
        requireFresh(operation.shares().stream().map(CardShare::key).toList(), Medium.CARD);
        List<AccountId> rights = operation.shares().stream()
                .map(share -> share.key().statement().right())
                .toList();
        Beneficiary whose = town.households().byRight(rights.get(0)).orElseThrow(() -> Operation.rejection("NoRight"));
        Operation.require(
                whose.member().rights().containsAll(rights)
                        && Set.copyOf(rights).size() == rights.size(),
                "BadPaperKey");
        requireNoCardAwaited(whose.member().rights());
        Map<AccountId, Card> earlier = register.workingPinCards(whose.member().rights());
        List<Call<?>> calls = new ArrayList<>();
        earlier.keySet().forEach(card -> calls.add(new BlockCard(card)));
        for (CardShare share : operation.shares()) {
            AccountId right = share.key().statement().right();
            long freed = earlier.values().stream()
                    .filter(card -> card.right().equals(right))
                    .mapToLong(card -> card.holds().units())
                    .sum();
            centsOf(right, share.daily());
            requireFree(right, centsOf(right, share.value()), freed);
            calls.add(new IssueCard(share.key(), share.value(), share.daily(), new PinService(town).account()));
        }
        return request.prepare(cards, new Step(calls));
    }

    /**
     * An order blocks only the cards that exist when it is prepared, so a second pending order would leave a person with two
     * cards.
     */
    private void requireNoCardAwaited(List<AccountId> rights) {
        boolean isAwaited = town.kit().orders().open(cards).stream()
                .flatMap(order -> register.loadsOf(order).stream())
                .anyMatch(load -> rights.contains(load.right()));
        Operation.require(!isAwaited, "CardAwaited");
    }

    Draft topUp(TopUpCard operation, WriteRequest request) {
        Card card = register.card(operation.card());
        Operation.require(card.isActive() && card.medium() == Medium.CARD, "NoWorkingCard");
        requireFree(card.right(), centsOf(card.right(), operation.amount()), 0);
        return request.prepare(topUps, Step.of(new TopUp(operation.card(), operation.amount())));
    }

    Draft reverse(ReverseCoupon operation, WriteRequest request) {
        Card coupon = register.card(operation.coupon());
        Operation.require(coupon.state() == CardState.SPENT, "NothingToReverse");
        PaymentId id = register.lastPayments(operation.coupon()).get(0);
        Payment payment = town.kit().query(new PaymentOf(id)).orElseThrow();
        Amount rest = payment.sale().amount().minus(payment.refunded());
        Operation.require(!rest.isZero(), "NothingToReverse");
        return request.prepare(reversals, Step.of(new Refund(id, register.quantity(coupon.right(), rest))));
    }

    void block(BlockPaper operation, WriteRequest request) {
        boolean isOfficer = Town.OFFICERS.accepts(town.kit(), request.caller());
        List<AccountId> own = isOfficer ? List.of() : town.beneficiary(request).rights();
        Set<AccountId> keys = new LinkedHashSet<>();
        for (AccountId account : operation.cards()) {
            Card card = register.card(account);
            Operation.require(isOfficer || own.contains(card.right()), "NotFound");
            if (card.isActive()) {
                keys.add(account);
            }
            if (card.isActive() && card.medium() == Medium.CARD) {
                town.kit().orders().find(card.order()).stream()
                        .flatMap(order -> order.executedCalls(IssueCard.class).stream())
                        .forEach(call -> keys.add(call.key().signer()));
            }
        }
        request.callEach(keys.stream().map(BlockCard::new).toList());
    }

    private void requireFresh(List<Signed<Possession>> keys, Medium medium) {
        Instant lastRun = town.kit().now().plus(PaperOperations.ORDER_LIFETIME);
        boolean areFresh = keys.stream()
                .allMatch(key -> key.statement().medium() == medium
                        && key.statement().validUntil().isAfter(lastRun)
                        && town.kit().isSigned(key, IssueCoupon.class)
                        && town.kit().query(new CardOf(key.signer())).isEmpty());
        Operation.require(
                areFresh && keys.stream().map(Signed::signer).distinct().count() == keys.size(), "BadPaperKey");
    }

    /** Checks that a point of sale could charge the amount to the entitlement, and returns it in cents. */
    private long centsOf(AccountId id, Quantity amount) {
        Right right = town.right(id);
        SchemeView scheme = town.schemes().get(right.scheme());
        Operation.require(scheme.offer().form().atTill() && !scheme.hasEnded() && !right.blocked(), "NotForPaper");
        Terms terms = scheme.plan().terms();
        long price = terms.rules().price().units();
        long units = amount.units().units();
        Operation.require(units <= terms.each().units() / price, "NotThatMuchFree");
        Operation.require(
                amount.measure() == terms.rules().measure()
                        && units * price >= terms.rules().smallest().units(),
                "BadPaperAmount");
        return units * price;
    }

    /** Amounts awaiting approval count as reserved. */
    private void requireFree(AccountId right, long cents, long freed) {
        Beneficiary whose = town.households().byRight(right).orElseThrow(() -> Operation.rejection("NoRight"));
        Operation.require(!town.households().isBeingErased(whose.household()), "BeingErased");
        long free = town.right(right).free().units() + freed;
        Operation.require(cents <= free, "NotThatMuchFree");
        long awaited = Stream.of(coupons, cards, topUps)
                .flatMap(kind -> town.kit().orders().open(kind).stream())
                .flatMap(order -> register.loadsOf(order).stream())
                .filter(load -> load.right().equals(right))
                .mapToLong(load -> centsOf(right, load.amount()))
                .sum();
        Operation.require(cents + awaited <= free, "PaperAwaited");
    }
}
