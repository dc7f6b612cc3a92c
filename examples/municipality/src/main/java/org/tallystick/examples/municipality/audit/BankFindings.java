package org.tallystick.examples.municipality.audit;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.tallystick.contracts.entitlement.PayoutRecords.Settlement;
import org.tallystick.examples.municipality.audit.AuditFacts.PayoutTrail;
import org.tallystick.examples.municipality.audit.AuditOperations.BankStep;
import org.tallystick.examples.municipality.payouts.DebitEvidence.DebitReport;
import org.tallystick.model.AccountId;

/** Audit rules for reported bank activity. The ledger cannot verify it; the auditor must check with the bank. */
final class BankFindings {
    static final Duration DEBIT_DUE = Duration.ofDays(14);

    private record Settled(PayoutTrail payout, BankStep step) {}

    private BankFindings() {}

    static List<AuditFinding> of(List<PayoutTrail> payouts, Instant now) {
        List<AuditFinding> found = new ArrayList<>();
        List<Settled> byOrders = payouts.stream()
                .flatMap(payout -> payout.steps().stream().map(step -> new Settled(payout, step)))
                .filter(settled -> settled.step().order().isPresent())
                .toList();
        Map<AccountId, List<PayoutTrail>> byPayee = payouts.stream().collect(Collectors.groupingBy(PayoutTrail::payee));
        for (List<Settled> group :
                AuditFacts.groups(byOrders, settled -> List.of(settled.step().order(), isDebit(settled)))) {
            List<PayoutTrail> again = group.stream()
                    .filter(settled -> !isDebit(settled))
                    .flatMap(settled ->
                            repetition(settled, byPayee.get(settled.payout().payee())).stream())
                    .toList();
            FindingRule undone = again.isEmpty() ? FindingRule.PAYOUT_RETURNED : FindingRule.PAID_AGAIN;
            Instant settledAt =
                    AuditFacts.latest(group, settled -> settled.step().at());
            found.add(AuditFinding.of(
                            isDebit(group.get(0)) ? FindingRule.SETTLED_BY_HAND : undone,
                            again.isEmpty() ? settledAt : AuditFacts.latest(again, PayoutTrail::at))
                    .withOrders(group.get(0).step().order().stream())
                    .withPayouts(again)
                    .withPayouts(group.stream().map(Settled::payout).toList()));
        }
        List<PayoutTrail> overdue = payouts.stream()
                .filter(payout -> payout.settlement() == Settlement.ORDERED)
                .filter(payout -> payout.at().plus(DEBIT_DUE).isBefore(now))
                .toList();
        for (List<PayoutTrail> ofPeriod : AuditFacts.groups(overdue, PayoutTrail::period)) {
            found.add(AuditFinding.of(
                            FindingRule.PAYOUT_NOT_DEBITED, ofPeriod.get(0).at())
                    .withPayouts(ofPeriod));
        }
        return found;
    }

    /** Returns one finding per officer who is the only source for debits of a period. */
    static List<AuditFinding> unconfirmed(long period, List<DebitReport> debits) {
        return AuditFacts.groups(debits, DebitReport::person).stream()
                .map(own -> new AuditFinding(
                        FindingRule.DEBIT_UNCONFIRMED,
                        AuditFacts.latest(own, DebitReport::at),
                        /* cents= */ 0,
                        own.size(),
                        List.of(),
                        List.of(),
                        List.of(own.get(0).person()),
                        List.of(period)))
                .toList();
    }

    private static boolean isDebit(Settled settled) {
        return settled.step().settlement() == Settlement.DEBITED;
    }

    /** Returns the first payout that could include the amount again. */
    private static Optional<PayoutTrail> repetition(Settled undone, List<PayoutTrail> ofPayee) {
        return ofPayee.stream()
                .filter(later -> later.scheme().equals(undone.payout().scheme()))
                .filter(later -> later.period() > undone.payout().period())
                .filter(later -> !later.at().isBefore(undone.step().at()))
                .findFirst();
    }
}
