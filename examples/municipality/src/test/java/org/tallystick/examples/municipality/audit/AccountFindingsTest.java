package org.tallystick.examples.municipality.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.examples.municipality.audit.SyntheticFacts.byOrder;
import static org.tallystick.examples.municipality.audit.SyntheticFacts.debit;
import static org.tallystick.examples.municipality.audit.SyntheticFacts.id;
import static org.tallystick.examples.municipality.audit.SyntheticFacts.payout;
import static org.tallystick.examples.municipality.audit.SyntheticFacts.rules;
import static org.tallystick.examples.municipality.audit.SyntheticFacts.shop;
import static org.tallystick.examples.municipality.audit.SyntheticFacts.state;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.tallystick.contracts.entitlement.PayoutRecords.Settlement;
import org.tallystick.examples.municipality.audit.AuditFacts.PayoutTrail;
import org.tallystick.examples.municipality.audit.AuditFacts.ShopTrail;

class AccountFindingsTest {
    private static List<AuditFinding> of(ShopTrail shop, PayoutTrail... payouts) {
        return AccountFindings.of(Map.of(shop.account(), shop), List.of(payouts));
    }

    private static List<FindingRule> ofFamily(PayoutTrail... payouts) {
        return rules(AccountFindings.of(Map.of(), List.of(payouts)));
    }

    @Test
    void anAccountThatIsChangedForOnePayoutIsFoundWithAllThreeOrders() {
        ShopTrail shop = shop("shop", state(0, "A"), state(29, "B"), state(31, "A"));
        List<AuditFinding> found = of(shop, payout("shop", 10, "A"), payout("shop", 30, "B"), payout("shop", 40, "A"));
        assertThat(rules(found))
                .containsExactly(FindingRule.ACCOUNT_CHANGED_BEFORE_PAYOUT, FindingRule.ACCOUNT_CHANGED_BACK);
        assertThat(found.get(1).cents()).isEqualTo(SyntheticFacts.CENTS);
        assertThat(found.get(1).orders()).containsExactly(id("adopt 29"), id("adopt 31"), id("pay 30"));
        assertThat(found.get(1).periods()).containsExactly(30L);
    }

    @Test
    void aChangeLongBeforeAPayoutAndANewNameAreNoFindings() {
        ShopTrail shop = shop("shop", state(0, "A"), state(15, "B"), state(29, "Other name", "1", "B"));
        assertThat(of(shop, payout("shop", 1, "A"), payout("shop", 30, "B"))).isEmpty();
        assertThat(of(shop, payout("shop", 29, "B"))).hasSize(1);
    }

    @Test
    void aPayoutMustNameTheAccountThatTheDossierHadThen() {
        ShopTrail shop = shop("shop", state(0, "A"), state(5, "B"));
        assertThat(rules(of(shop, payout("shop", 30, "A"), payout("shop", 60, "C"), payout("stranger", 60, "B"))))
                .hasSize(3)
                .containsOnly(FindingRule.PAID_TO_UNKNOWN_ACCOUNT);
    }

    @Test
    void aFamilysAccountIsFollowedByItsCommitment() {
        assertThat(ofFamily(payout("family", 1, "A"), payout("family", 30, "A")))
                .isEmpty();
        assertThat(ofFamily(payout("family", 1, "A"), payout("family", 30, "B"), payout("family", 60, "A")))
                .containsExactly(FindingRule.ACCOUNT_CHANGED_BEFORE_PAYOUT, FindingRule.ACCOUNT_CHANGED_BACK);
        assertThat(ofFamily(
                        payout("family", 1, "A", debit(2), byOrder(Settlement.RETURNED, 3)), payout("family", 30, "B")))
                .isEmpty();
    }
}
