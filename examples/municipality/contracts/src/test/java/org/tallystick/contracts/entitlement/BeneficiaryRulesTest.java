package org.tallystick.contracts.entitlement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Signed;
import org.tallystick.contract.StatementRejected;
import org.tallystick.contracts.entitlement.HolderRecords.Activate;
import org.tallystick.contracts.entitlement.HolderRecords.Claim;
import org.tallystick.contracts.entitlement.HolderRecords.Collect;
import org.tallystick.contracts.entitlement.HolderRecords.Decline;
import org.tallystick.contracts.entitlement.HolderRecords.Instruction;
import org.tallystick.contracts.entitlement.HolderRecords.Relay;
import org.tallystick.contracts.entitlement.HolderRecords.ReportLost;
import org.tallystick.contracts.entitlement.HolderRecords.SetRecoveryKey;
import org.tallystick.contracts.entitlement.HolderRecords.Withdraw;
import org.tallystick.contracts.entitlement.PaymentRecords.Mode;
import org.tallystick.contracts.entitlement.PaymentRecords.NoPayment;
import org.tallystick.contracts.entitlement.PaymentRecords.Pass;
import org.tallystick.contracts.entitlement.PaymentRecords.PaymentId;
import org.tallystick.contracts.entitlement.RightRecords.Activated;
import org.tallystick.contracts.entitlement.RightRecords.CardState;
import org.tallystick.contracts.entitlement.RightRecords.CardUnusable;
import org.tallystick.contracts.entitlement.RightRecords.Issue;
import org.tallystick.contracts.entitlement.RightRecords.LetterOf;
import org.tallystick.contracts.entitlement.RightRecords.Medium;
import org.tallystick.contracts.entitlement.RightRecords.NoRight;
import org.tallystick.contracts.entitlement.RightRecords.Parent;
import org.tallystick.contracts.entitlement.RightRecords.WrongLetter;
import org.tallystick.contracts.entitlement.RightRecords.WrongMedium;
import org.tallystick.contracts.entitlement.SchemeRecords.AccountInUse;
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

    private AccountId activate(AccountId key, AccountId right, String name) throws ContractRevert {
        AccountId card = harness.account(name);
        instruct(key, new Activate(possession(card, right, Medium.PHONE)));
        return card;
    }

    @Test
    void aUsedLetterIsWorthlessEvenWithTheServiceAndForALaterRight() throws Exception {
        AccountId recoveryKey = replaceKey(letter, "recovery key");
        AccountId later = harness.account("later right");
        order(new Issue(SCHEME, later, cents(100), List.of(letter)));

        assertReverts(new WrongLetter(), () -> replaceKey(letter, "thief's recovery key"));
        assertReverts(new WrongLetter(), () -> activate(letter, later, "thief"));
        pay(activate(recoveryKey, later, "own key"), shop, Mode.EXACT, Product.ANY, 100);
    }

    @Test
    void aLetterThatHasActivatedAPhoneItselfCannotTakeTheRightBack() throws Exception {
        AccountId thief = replaceKey(letter, "thief's recovery key");

        assertReverts(new WrongLetter(), () -> activate(thief, child, "thief"));
        pay(100);
    }

    @Test
    void aRecoveryKeyWorksOnceAndEndsAllItsPhonesInOneCall() throws Exception {
        AccountId first = newRecoveryKey();
        AccountId sibling = harness.account("sibling");
        AccountId letterKey =
                harness.query(new LetterOf(child, Parent.FIRST)).orElseThrow().key();
        order(new Issue(SCHEME, sibling, cents(100), List.of(letterKey)));
        List<AccountId> oldKeys = List.of(activate(first, child, "old key"), activate(first, sibling, "other old key"));
        assertReverts(new WrongLetter(), () -> activate(first, child, "clone"));

        AccountId second = replaceKey(first, "second recovery key");

        for (AccountId old : oldKeys) {
            assertReverts(new CardUnusable(CardState.MOVED), () -> pay(old, shop, Mode.EXACT, Product.ANY, 100));
            assertReverts(new CardUnusable(CardState.MOVED), () -> instruct(old, new Decline()));
        }
        assertReverts(new WrongLetter(), () -> replaceKey(first, "thief's recovery key"));
        assertReverts(new WrongLetter(), () -> activate(first, child, "thief"));
        for (AccountId earlier : List.of(letterKey, first, second)) {
            assertReverts(
                    new AccountInUse(earlier), () -> instruct(second, new SetRecoveryKey(SCHEME.town(), earlier)));
        }
        pay(activate(second, child, "new key"), shop, Mode.EXACT, Product.ANY, 100);
    }

    @Test
    void aRecoveryNeedsTheTownsServiceAndNeverUndoesABlock() throws Exception {
        AccountId first = newRecoveryKey();
        AccountId own = activate(first, child, "own key");
        Relay relay = new Relay(harness.sign(
                first, new Instruction(new SetRecoveryKey(SCHEME.town(), thirdParty), nextNumber(), soon())));
        AccountId foreign = harness.grant(harness.account("another service"), Entitlement.CLERK, "elders");
        assertNeedsRole(Entitlement.CLERK, () -> harness.call(foreign, relay));

        instruct(own, new ReportLost(own));
        harness.call(clerk, relay);

        assertReverts(new WrongLetter(), () -> activate(thirdParty, child, "next key"));
    }

    @Test
    void aPhoneActsOnlyOnItsOwnRight() throws Exception {
        AccountId neighbour = beneficiary("neighbour", SCHEME, cents(100));
        AccountId coupon = coupon("coupon", 100);
        PaymentId reserved = reserve(100);
        assertReverts(
                new WrongLetter(),
                () -> instruct(neighbour, new Activate(possession(thirdParty, child, Medium.PHONE))));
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
