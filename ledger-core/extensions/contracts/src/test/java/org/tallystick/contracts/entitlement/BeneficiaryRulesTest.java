package org.tallystick.contracts.entitlement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.Signed;
import org.tallystick.contract.StatementRejected;
import org.tallystick.contracts.entitlement.HolderRecords.Activate;
import org.tallystick.contracts.entitlement.HolderRecords.Claim;
import org.tallystick.contracts.entitlement.HolderRecords.Collect;
import org.tallystick.contracts.entitlement.HolderRecords.Decline;
import org.tallystick.contracts.entitlement.HolderRecords.Instruction;
import org.tallystick.contracts.entitlement.HolderRecords.Move;
import org.tallystick.contracts.entitlement.HolderRecords.Relay;
import org.tallystick.contracts.entitlement.HolderRecords.ReportLost;
import org.tallystick.contracts.entitlement.HolderRecords.Withdraw;
import org.tallystick.contracts.entitlement.PaymentRecords.Mode;
import org.tallystick.contracts.entitlement.PaymentRecords.NoPayment;
import org.tallystick.contracts.entitlement.PaymentRecords.Pass;
import org.tallystick.contracts.entitlement.PaymentRecords.PaymentId;
import org.tallystick.contracts.entitlement.RightRecords.Activated;
import org.tallystick.contracts.entitlement.RightRecords.CardState;
import org.tallystick.contracts.entitlement.RightRecords.CardUnusable;
import org.tallystick.contracts.entitlement.RightRecords.Issue;
import org.tallystick.contracts.entitlement.RightRecords.Medium;
import org.tallystick.contracts.entitlement.RightRecords.NoRight;
import org.tallystick.contracts.entitlement.RightRecords.Parent;
import org.tallystick.contracts.entitlement.RightRecords.WrongLetter;
import org.tallystick.contracts.entitlement.RightRecords.WrongMedium;
import org.tallystick.contracts.entitlement.SchemeRecords.Product;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;

class BeneficiaryRulesTest extends EntitlementFixture {
    @Test
    void aLetterActivatesOnceAndNeverPays() throws Exception {
        assertThat(harness.events()).containsExactly(new Activated(SCHEME, child, Parent.FIRST, phone));
        assertReverts(
                new WrongLetter(), () -> instruct(letter, new Activate(possession(thirdParty, child, Medium.PHONE))));
        assertReverts(new NoRight(), () -> pay(letter, shop, Mode.EXACT, Product.ANY, 100));
    }

    @Test
    void theServiceActivatesNothingWithItsOwnKey() throws Exception {
        AccountId other = harness.account("other");
        order(new Issue(SCHEME, other, cents(100), List.of(harness.account("other letter"))));
        assertReverts(
                new WrongLetter(), () -> instruct(clerk, new Activate(possession(thirdParty, other, Medium.PHONE))));
    }

    @Test
    void aCodeActivatesNothingWithoutTheService() throws Exception {
        AccountId other = harness.account("other");
        order(new Issue(SCHEME, other, cents(100), List.of(letter)));
        Activate activate = new Activate(possession(thirdParty, other, Medium.PHONE));
        Relay relay = new Relay(harness.sign(letter, new Instruction(activate, nextNumber(), soon())));
        assertNeedsRole(Entitlement.CLERK, () -> harness.call(shop, relay));
        harness.call(clerk, relay);
    }

    @Test
    void aPhoneThatHasMovedStopsWorking() throws Exception {
        AccountId next = harness.account("next phone");
        instruct(letter, new Move(possession(next, child, Medium.PHONE)));
        assertReverts(new CardUnusable(CardState.MOVED), () -> pay(100));
        assertReverts(new CardUnusable(CardState.MOVED), () -> instruct(phone, new ReportLost(next)));
        pay(next, shop, Mode.EXACT, Product.ANY, 100);
    }

    @Test
    void aMoveNeedsTheLetterAndTheServiceAndNeverUndoesABlock() throws Exception {
        Move move = new Move(possession(thirdParty, child, Medium.PHONE));
        assertReverts(new WrongLetter(), () -> instruct(phone, move));
        assertReverts(new WrongLetter(), () -> instruct(clerk, move));
        Relay relay = new Relay(harness.sign(letter, new Instruction(move, nextNumber(), soon())));
        assertNeedsRole(Entitlement.CLERK, () -> harness.call(shop, relay));
        instruct(phone, new ReportLost(phone));
        assertReverts(new CardUnusable(CardState.BLOCKED), () -> harness.call(clerk, relay));
    }

    @Test
    void aPhoneActsOnlyOnItsOwnRight() throws Exception {
        AccountId neighbour = beneficiary("neighbour", SCHEME, cents(100));
        AccountId coupon = coupon("coupon", 100);
        PaymentId reserved = reserve(100);
        assertReverts(
                new WrongLetter(), () -> instruct(neighbour, new Move(possession(thirdParty, child, Medium.PHONE))));
        assertReverts(new NoRight(), () -> instruct(neighbour, new ReportLost(coupon)));
        assertReverts(new NoPayment(), () -> instruct(neighbour, new Collect(reserved)));
        assertReverts(new NoPayment(), () -> instruct(neighbour, new Withdraw(reserved)));
        instruct(phone, new ReportLost(coupon));
        assertThat(right().onPaper()).isEqualTo(Amount.ZERO);
    }

    @Test
    void aParentCannotEndTheOtherParentsPhoneThroughAnyRelay() throws Exception {
        AccountId right = harness.account("child of two");
        List<AccountId> letters = List.of(harness.account("mother's letter"), harness.account("father's letter"));
        AccountId mother = harness.account("mother");
        AccountId father = harness.account("father");
        order(new Issue(SCHEME, right, cents(100), letters));
        instruct(letters.get(0), new Activate(possession(mother, right, Medium.PHONE)));
        instruct(letters.get(1), new Activate(possession(father, right, Medium.PHONE)));

        assertReverts(new WrongMedium(), () -> instruct(father, new ReportLost(mother)));
        instruct(father, new ReportLost(father));
        pay(mother, shop, Mode.EXACT, Product.ANY, 100);
    }

    @Test
    void theKeysOnPaperGiveNoInstructions() throws Exception {
        PaymentId reserved = reserve(100);
        for (AccountId paper : List.of(coupon("coupon", 100), pinCard(100, 100))) {
            assertReverts(new WrongMedium(), () -> instruct(paper, new Collect(reserved)));
            assertReverts(new WrongMedium(), () -> instruct(paper, new Claim(hash("bill"), Product.ANY, cents(100))));
        }
    }

    @Test
    void theParentDeclinesEightyEurosAndTheShopCannotTypeFifty() throws Exception {
        Signed<Pass> shown = pass(phone, Mode.UP_TO, cents(8_000));
        Instruction decline = new Instruction(new Decline(), shown.statement().number(), soon());
        harness.call(clerk, new Relay(harness.sign(phone, decline)));
        assertReverts(
                new StatementRejected(StatementRejected.Cause.ALREADY_USED),
                () -> harness.call(shop, sale(shown, 5_000)));
    }
}
