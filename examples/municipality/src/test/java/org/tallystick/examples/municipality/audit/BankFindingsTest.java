package org.tallystick.examples.municipality.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.tallystick.examples.municipality.audit.SyntheticFacts.byOrder;
import static org.tallystick.examples.municipality.audit.SyntheticFacts.day;
import static org.tallystick.examples.municipality.audit.SyntheticFacts.debit;
import static org.tallystick.examples.municipality.audit.SyntheticFacts.id;
import static org.tallystick.examples.municipality.audit.SyntheticFacts.payout;
import static org.tallystick.examples.municipality.audit.SyntheticFacts.rules;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.contracts.entitlement.PayoutRecords.Settlement;
import org.tallystick.examples.municipality.audit.AuditFacts.PayoutTrail;

class BankFindingsTest {
    private static List<AuditFinding> of(PayoutTrail... payouts) {
        return BankFindings.of(List.of(payouts), day(40));
    }

    @Test
    void payoutsThatAStatementDebitsAreNoFindings() {
        assertThat(of(payout("shop", 1, "A", debit(2)), payout("shop", 26, "A")))
                .isEmpty();
    }

    @Test
    void thoseWithoutADebitAreOneFindingForTheirPeriod() {
        assertThat(of(payout("shop", 25, "A"), payout("other", 25, "B")))
                .extracting(AuditFinding::rule, AuditFinding::count)
                .containsExactly(tuple(FindingRule.PAYOUT_NOT_DEBITED, 2));
    }

    @Test
    void aDebitByAnOrderWasSettledByHand() {
        assertThat(rules(of(payout("shop", 1, "A", byOrder(Settlement.DEBITED, 2)))))
                .containsExactly(FindingRule.SETTLED_BY_HAND);
    }

    @Test
    void aReturnBecomesGraverWhenItIsPaidAgain() {
        PayoutTrail returned = payout("shop", 1, "A", debit(2), byOrder(Settlement.RETURNED, 10));
        assertThat(rules(of(returned, payout("shop", 5, "A", debit(6))))).containsExactly(FindingRule.PAYOUT_RETURNED);
        assertThat(of(returned, payout("shop", 30, "A"))).singleElement().satisfies(finding -> {
            assertThat(finding.rule()).isEqualTo(FindingRule.PAID_AGAIN);
            assertThat(finding.cents()).isEqualTo(SyntheticFacts.CENTS);
            assertThat(finding.periods()).containsExactlyInAnyOrder(1L, 30L);
            assertThat(finding.orders()).startsWith(id("settle 10"));
        });
    }
}
