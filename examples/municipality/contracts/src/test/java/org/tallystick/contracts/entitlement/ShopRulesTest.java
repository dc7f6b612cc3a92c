package org.tallystick.contracts.entitlement;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.Call;
import org.tallystick.contracts.entitlement.PaymentRecords.Mode;
import org.tallystick.contracts.entitlement.PaymentRecords.PaymentId;
import org.tallystick.contracts.entitlement.PayoutRecords.Refund;
import org.tallystick.contracts.entitlement.RightRecords.Issue;
import org.tallystick.contracts.entitlement.SchemeRecords.AccountInUse;
import org.tallystick.contracts.entitlement.SchemeRecords.Admit;
import org.tallystick.contracts.entitlement.SchemeRecords.Dismiss;
import org.tallystick.contracts.entitlement.SchemeRecords.Join;
import org.tallystick.contracts.entitlement.SchemeRecords.Leave;
import org.tallystick.contracts.entitlement.SchemeRecords.NotAdmitted;
import org.tallystick.contracts.entitlement.SchemeRecords.Product;
import org.tallystick.contracts.entitlement.SchemeRecords.Reinstate;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.contracts.entitlement.SchemeRecords.Suspend;
import org.tallystick.contracts.entitlement.SchemeRecords.Suspended;
import org.tallystick.model.AccountId;

class ShopRulesTest extends EntitlementFixture {
    @Test
    void aSuspendedShopIsNotPaidWhateverItSends() throws Exception {
        PaymentId paid = pay(20_000);
        harness.call(clerk, new Suspend(DELFT, shop));
        for (Call<?> trick : List.<Call<?>>of(new Leave(SCHEME), new Join(SCHEME))) {
            harness.call(shop, trick);
            assertReverts(new Suspended(), () -> payOut(payee, 20_000));
            assertReverts(new Suspended(), () -> pay(100));
            assertReverts(new Suspended(), () -> harness.call(shop, new Refund(paid, cents(100))));
        }
        order(new Reinstate(DELFT, shop));
        payOut(payee, 20_000);
    }

    @Test
    void aSuspensionHoldsInASchemeThatAdmitsTheShopLater() throws Exception {
        harness.call(clerk, new Suspend(DELFT, shop));
        Scheme next = new Scheme("delft/next");
        start(next, terms);
        AccountId other = beneficiary("other", next, cents(100));
        assertReverts(new Suspended(), () -> pay(other, shop, Mode.EXACT, Product.ANY, 100));
    }

    @Test
    void aShopTakesPartOnlyWhileBothWantIt() throws Exception {
        pay(100);
        harness.call(thirdParty, new Join(SCHEME));
        assertReverts(new NotAdmitted(), () -> pay(phone, thirdParty, Mode.EXACT, Product.ANY, 100));
        harness.call(shop, new Leave(SCHEME));
        order(new Admit(SCHEME, shop, List.of()));
        assertReverts(new NotAdmitted(), () -> pay(100));
        order(new Dismiss(SCHEME, shop));
        harness.call(shop, new Join(SCHEME));
        assertReverts(new NotAdmitted(), () -> pay(100));
        payOut(payee, 100);
    }

    @Test
    void aCardOrARightIsNeverAShop() {
        assertReverts(new AccountInUse(phone), () -> order(new Admit(SCHEME, phone, List.of())));
        assertReverts(new AccountInUse(phone), () -> harness.call(phone, new Join(SCHEME)));
        assertReverts(new AccountInUse(child), () -> order(new Admit(SCHEME, child, List.of())));
        assertReverts(new AccountInUse(shop), () -> order(new Issue(SCHEME, shop, cents(100), List.of())));
        assertReverts(new NotAdmitted(), () -> harness.call(clerk, new Suspend(DELFT, child)));
    }
}
