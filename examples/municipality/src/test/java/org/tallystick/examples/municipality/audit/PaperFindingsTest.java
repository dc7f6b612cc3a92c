package org.tallystick.examples.municipality.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.examples.municipality.audit.SyntheticFacts.account;
import static org.tallystick.examples.municipality.audit.SyntheticFacts.day;
import static org.tallystick.examples.municipality.audit.SyntheticFacts.id;
import static org.tallystick.examples.municipality.audit.SyntheticFacts.rules;
import static org.tallystick.examples.municipality.audit.SyntheticFacts.shop;
import static org.tallystick.examples.municipality.audit.SyntheticFacts.state;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.tallystick.examples.municipality.audit.AuditFacts.MadePayment;
import org.tallystick.examples.municipality.audit.AuditFacts.ShopTrail;
import org.tallystick.model.AccountId;

class PaperFindingsTest {
    private static final Map<AccountId, ShopTrail> SHOPS =
            Map.of(account("old"), shop("old", state(1, "A")), account("new"), shop("new", state(100, "B")));

    private static MadePayment spent(int made, int day, String shop, long cents) {
        return new MadePayment(id("make " + made), day(made), account("right"), account(shop), cents, day(day), day(0));
    }

    private static List<FindingRule> of(long takings, MadePayment... payments) {
        return rules(
                PaperFindings.of(List.of(payments), SHOPS, Map.of(account("old"), takings, account("new"), takings)));
    }

    @Test
    void aCouponThatIsSpentImmediatelyAtANewShopIsFoundThreeTimes() {
        assertThat(of(30_000, spent(100, 100, "new", 30_000)))
                .containsExactly(
                        FindingRule.SPENT_AT_NEW_SHOP, FindingRule.SPENT_AT_ONCE, FindingRule.SHOP_LIVES_ON_PAPER);
    }

    @Test
    void waitingOrSplittingDoesNotHideAShopThatLivesOnPaper() {
        assertThat(of(8_000, spent(150, 160, "new", 4_000), spent(170, 180, "new", 4_000)))
                .containsExactly(FindingRule.SHOP_LIVES_ON_PAPER);
    }

    @Test
    void ordinaryUseIsNoFinding() {
        assertThat(of(900_000, spent(2, 2, "old", 9_999), spent(2, 5, "old", 20_000)))
                .isEmpty();
        assertThat(of(900_000, spent(90, 95, "old", 15_000), spent(90, 105, "new", 15_000)))
                .isEmpty();
        assertThat(of(4_999, spent(100, 100, "new", 4_999))).isEmpty();
    }

    @Test
    void aShopThatChargesACardAgainWithinAWeekIsFound() {
        MadePayment honest = spent(2, 10, "old", 9_000);
        assertThat(PaperFindings.ofCards(List.of(honest, spent(2, 10, "old", 2_500), spent(2, 16, "old", 2_500))))
                .singleElement()
                .matches(found -> found.rule() == FindingRule.CARD_CHARGED_AGAIN && found.cents() == 5_000);
        assertThat(PaperFindings.ofCards(List.of(
                        honest, spent(2, 11, "new", 9_000), spent(2, 17, "old", 9_000), spent(2, 18, "old", 4_999))))
                .isEmpty();
    }
}
