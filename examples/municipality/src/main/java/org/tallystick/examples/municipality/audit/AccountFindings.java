package org.tallystick.examples.municipality.audit;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.examples.municipality.BankAccount;
import org.tallystick.examples.municipality.audit.AuditFacts.PayoutTrail;
import org.tallystick.examples.municipality.audit.AuditFacts.ShopState;
import org.tallystick.examples.municipality.audit.AuditFacts.ShopTrail;
import org.tallystick.model.AccountId;

/** Audit rules for the destination accounts of payouts. */
final class AccountFindings {
    static final Duration CHANGE_WINDOW = Duration.ofDays(14);

    private AccountFindings() {}

    static List<AuditFinding> of(Map<AccountId, ShopTrail> shops, List<PayoutTrail> payouts) {
        List<AuditFinding> found = new ArrayList<>();
        Map<AccountId, List<PayoutTrail>> byPayee = payouts.stream().collect(Collectors.groupingBy(PayoutTrail::payee));
        shops.values().forEach(shop -> found.addAll(ofShop(shop, byPayee.getOrDefault(shop.account(), List.of()))));
        for (List<PayoutTrail> ofPayee : AuditFacts.groups(payouts, PayoutTrail::payee)) {
            if (ofPayee.get(0).isFamily()) {
                found.addAll(ofRight(ofPayee));
                continue;
            }
            Optional<ShopTrail> shop =
                    Optional.ofNullable(shops.get(ofPayee.get(0).payee()));
            ofPayee.stream()
                    .filter(payout ->
                            shop.flatMap(known -> known.accountOf(payout)).isEmpty())
                    .map(payout -> AuditFinding.of(FindingRule.PAID_TO_UNKNOWN_ACCOUNT, payout.at())
                            .withPayouts(List.of(payout)))
                    .forEach(found::add);
        }
        return found;
    }

    private static List<AuditFinding> ofShop(ShopTrail shop, List<PayoutTrail> payouts) {
        List<AuditFinding> found = new ArrayList<>();
        List<ShopState> accounts = shop.accounts();
        for (int i = 1; i < accounts.size(); i++) {
            ShopState change = accounts.get(i);
            ShopState before = accounts.get(i - 1);
            if (accounts.subList(0, i).stream()
                    .anyMatch(earlier -> earlier.iban().equals(change.iban()))) {
                found.add(AuditFinding.of(FindingRule.ACCOUNT_CHANGED_BACK, change.since())
                        .withAccounts(Stream.of(shop.account()))
                        .withOrders(Stream.concat(before.order().stream(), change.order().stream()))
                        .withPayouts(paidOn(shop, before, payouts)));
                continue;
            }
            List<PayoutTrail> soon = paidOn(shop, change, payouts).stream()
                    .filter(payout -> AuditFacts.isWithin(change.since(), payout.at(), CHANGE_WINDOW))
                    .toList();
            if (!soon.isEmpty()) {
                found.add(AuditFinding.of(
                                FindingRule.ACCOUNT_CHANGED_BEFORE_PAYOUT,
                                soon.get(0).at())
                        .withOrders(change.order().stream())
                        .withPayouts(soon));
            }
        }
        return found;
    }

    private static List<PayoutTrail> paidOn(ShopTrail shop, ShopState state, List<PayoutTrail> payouts) {
        return payouts.stream()
                .filter(payout -> !payout.at().isBefore(state.since()))
                .filter(payout -> shop.accountOf(payout).map(BankAccount::iban).equals(Optional.of(state.iban())))
                .toList();
    }

    /**
     * A family's account is private, but its commitment changes if and only if the account does. It must change after a
     * returned payout.
     */
    private static List<AuditFinding> ofRight(List<PayoutTrail> payouts) {
        List<AuditFinding> found = new ArrayList<>();
        for (int i = 1; i < payouts.size(); i++) {
            PayoutTrail before = payouts.get(i - 1);
            PayoutTrail payout = payouts.get(i);
            if (before.bankAccount().equals(payout.bankAccount())) {
                continue;
            }
            if (payouts.subList(0, i).stream()
                    .anyMatch(earlier -> earlier.bankAccount().equals(payout.bankAccount()))) {
                found.add(AuditFinding.of(FindingRule.ACCOUNT_CHANGED_BACK, payout.at())
                        .withPayouts(List.of(before)));
            } else if (!before.isOwedAgain()) {
                found.add(AuditFinding.of(FindingRule.ACCOUNT_CHANGED_BEFORE_PAYOUT, payout.at())
                        .withPayouts(List.of(payout)));
            }
        }
        return found;
    }
}
