package org.tallystick.examples.municipality.demo.story;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.application.Secrets;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.examples.municipality.SharedTown;
import org.tallystick.examples.municipality.Trade;
import org.tallystick.examples.municipality.audit.FindingRule;
import org.tallystick.examples.municipality.demo.DemoTown;
import org.tallystick.examples.municipality.demo.SchemeDesk;
import org.tallystick.examples.municipality.demo.Shopkeepers;
import org.tallystick.examples.municipality.demo.story.FraudAttempt.FraudVerdict;
import org.tallystick.examples.municipality.shops.ShopOperations.ChangeShop;
import org.tallystick.examples.municipality.shops.ShopOperations.ShopDetails;
import org.tallystick.model.AccountId;

/** The scenario's "seen" must not be what the auditor's node says of any shop. */
@Timeout(300)
class AuditorsViewIT {
    @Test
    void aTheftThatTheAuditorsPagesDoNotShowIsUnseen() {
        DemoTown town = SharedTown.get();
        AuditorsView auditor = new AuditorsView(town);
        Scheme scheme = SchemeDesk.create(town, SchemeDesk.budget("Ongezien"));
        ShopDetails details = Shopkeepers.details("Ongezien en Zonen", Trade.TOYS);
        AccountId shop =
                town.client(Shopkeepers.admitted(town, details, scheme)).account();
        String other = Shopkeepers.iban("6660000002");
        FraudJudge judge = new FraudJudge(() -> 0);

        judge.newAttempt("one-way", "Change an account, and leave it so")
                .mustBeDetected(
                        () -> town.carryOut(new ChangeShop(shop, details.withIban(other))),
                        order -> auditor.finding(FindingRule.ACCOUNT_CHANGED_BACK, shop));
        judge.newAttempt("back", "Change it back")
                .mustBeDetected(
                        () -> town.carryOut(new ChangeShop(shop, details)),
                        order -> auditor.finding(FindingRule.ACCOUNT_CHANGED_BACK, shop));

        assertThat(judge.attempts())
                .extracting(FraudAttempt::verdict)
                .containsExactly(FraudVerdict.UNSEEN, FraudVerdict.SEEN);
        assertThat(auditor.accountChange(shop, Shopkeepers.iban("6660000003"))).isEmpty();
        assertThat(auditor.complaintOf(Secrets.random())).isEmpty();
    }
}
