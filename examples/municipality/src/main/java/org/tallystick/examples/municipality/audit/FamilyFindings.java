package org.tallystick.examples.municipality.audit;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.examples.municipality.audit.AuditFacts.FamilyEvent;
import org.tallystick.examples.municipality.audit.AuditFacts.FamilyTrail;
import org.tallystick.examples.municipality.audit.AuditFacts.PayoutTrail;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/** Audit rules for family dossiers. The auditor cannot read them and sees only when they change. */
final class FamilyFindings {
    static final Duration BEFORE_ERASURE = Duration.ofDays(90);

    private FamilyFindings() {}

    static List<AuditFinding> of(List<FamilyTrail> families, List<PayoutTrail> payouts) {
        Map<AccountId, List<PayoutTrail>> byPayee = payouts.stream().collect(Collectors.groupingBy(PayoutTrail::payee));
        List<AuditFinding> found = new ArrayList<>();
        for (FamilyTrail family : families) {
            family.erasure().flatMap(erasure -> erasedSoon(family, erasure)).ifPresent(found::add);
            family.rights().stream()
                    .flatMap(right -> byPayee.getOrDefault(right, List.of()).stream())
                    .flatMap(payout -> changedAround(family, payout).stream())
                    .forEach(found::add);
        }
        return found;
    }

    private static Optional<AuditFinding> erasedSoon(FamilyTrail family, FamilyEvent erasure) {
        List<Hash> orders = orders(
                Stream.concat(family.means().stream(), family.changes().stream())
                        .toList(),
                event -> AuditFacts.isWithin(event.at(), erasure.at(), BEFORE_ERASURE));
        return orders.isEmpty()
                ? Optional.empty()
                : Optional.of(AuditFinding.of(FindingRule.ERASED_SOON, erasure.at())
                        .withAccounts(family.rights().stream())
                        .withOrders(Stream.concat(Stream.of(erasure.order()), orders.stream())));
    }

    private static Optional<AuditFinding> changedAround(FamilyTrail family, PayoutTrail payout) {
        Duration shortly = AccountFindings.CHANGE_WINDOW;
        List<Hash> before = orders(family.changes(), change -> AuditFacts.isWithin(change.at(), payout.at(), shortly));
        List<Hash> after = orders(
                family.changes(),
                change -> !before.contains(change.order()) && AuditFacts.isWithin(payout.at(), change.at(), shortly));
        return before.isEmpty() || after.isEmpty()
                ? Optional.empty()
                : Optional.of(AuditFinding.of(FindingRule.FAMILY_CHANGED_AROUND_PAYOUT, payout.at())
                        .withOrders(Stream.concat(before.stream(), after.stream()))
                        .withPayouts(List.of(payout)));
    }

    private static List<Hash> orders(List<FamilyEvent> events, Predicate<FamilyEvent> counts) {
        return events.stream().filter(counts).map(FamilyEvent::order).toList();
    }
}
