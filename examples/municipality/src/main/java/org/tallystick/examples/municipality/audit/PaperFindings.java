package org.tallystick.examples.municipality.audit;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.tallystick.examples.municipality.audit.AuditFacts.MadePayment;
import org.tallystick.examples.municipality.audit.AuditFacts.ShopTrail;
import org.tallystick.model.AccountId;

/** Audit rules for cards, coupons and new letters, which officers issue and could try to intercept. */
final class PaperFindings {
    static final Duration QUICK_SPEND_WINDOW = Duration.ofDays(1);
    static final long QUICK_SPEND_THRESHOLD_CENTS = 10_000;
    static final long THRESHOLD_CENTS = 5_000;

    /** How long a shop counts as new. */
    static final Duration NEW_SHOP_PERIOD = Duration.ofDays(30);

    /** Shops admitted within this time after a scheme starts never count as new in it. */
    static final Duration LAUNCH_PERIOD = Duration.ofDays(7);

    /** A shop that charges a card again sooner than this may have kept its code and PIN. */
    static final Duration REPEAT_CHARGE_WINDOW = Duration.ofDays(7);

    private PaperFindings() {}

    /** Returns one finding per card and shop, listing payments made in quick succession. The input must be sorted oldest first. */
    static List<AuditFinding> ofCards(List<MadePayment> payments) {
        return AuditFacts.groups(payments, payment -> List.of(payment.order(), payment.right(), payment.shop()))
                .stream()
                .map(same -> IntStream.range(1, same.size())
                        .filter(i ->
                                same.get(i).at().isBefore(same.get(i - 1).at().plus(REPEAT_CHARGE_WINDOW)))
                        .mapToObj(same::get)
                        .toList())
                .filter(again -> sum(again) >= THRESHOLD_CENTS)
                .map(again -> finding(FindingRule.CARD_CHARGED_AGAIN, again))
                .toList();
    }

    /** {@code takings} holds each shop's total payments over the same period, in cents. */
    static List<AuditFinding> of(
            List<MadePayment> payments, Map<AccountId, ShopTrail> shops, Map<AccountId, Long> takings) {
        List<AuditFinding> found = new ArrayList<>();
        for (List<MadePayment> ofOrder : AuditFacts.groups(payments, MadePayment::order)) {
            List<MadePayment> atNew = ofOrder.stream()
                    .filter(payment -> isNew(shops.get(payment.shop()), payment))
                    .toList();
            AuditFacts.groups(atNew, MadePayment::shop).stream()
                    .filter(atShop -> isMostOf(atShop, sum(ofOrder)))
                    .forEach(atShop -> found.add(finding(FindingRule.SPENT_AT_NEW_SHOP, atShop)));
            List<MadePayment> soon = ofOrder.stream()
                    .filter(payment -> payment.at().isBefore(payment.madeAt().plus(QUICK_SPEND_WINDOW)))
                    .toList();
            if (sum(soon) >= QUICK_SPEND_THRESHOLD_CENTS) {
                found.add(finding(FindingRule.SPENT_AT_ONCE, soon));
            }
        }
        AuditFacts.groups(payments, MadePayment::shop).stream()
                .filter(atShop ->
                        isMostOf(atShop, takings.getOrDefault(atShop.get(0).shop(), 0L)))
                .forEach(atShop -> found.add(finding(FindingRule.SHOP_LIVES_ON_PAPER, atShop)));
        return found;
    }

    /** A shop without a dossier counts as new. */
    private static boolean isNew(ShopTrail shop, MadePayment payment) {
        if (shop == null) {
            return true;
        }
        Instant since = shop.first().since();
        return since.isAfter(payment.schemeStart().plus(LAUNCH_PERIOD))
                && payment.at().isBefore(since.plus(NEW_SHOP_PERIOD));
    }

    private static boolean isMostOf(List<MadePayment> part, long whole) {
        return sum(part) >= THRESHOLD_CENTS && 2 * sum(part) > whole;
    }

    private static long sum(List<MadePayment> payments) {
        return payments.stream().mapToLong(MadePayment::cents).sum();
    }

    private static AuditFinding finding(FindingRule rule, List<MadePayment> payments) {
        return AuditFinding.of(rule, AuditFacts.latest(payments, MadePayment::at))
                .withAmount(sum(payments), payments.size())
                .withAccounts(payments.stream().map(MadePayment::shop))
                .withAccounts(payments.stream().map(MadePayment::right))
                .withOrders(payments.stream().map(MadePayment::order));
    }
}
