package org.tallystick.contracts.entitlement;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.approvals.ApprovalsContract;
import org.tallystick.contracts.entitlement.PaymentRecords.PaymentId;
import org.tallystick.contracts.entitlement.PayoutRecords.AboveTotal;
import org.tallystick.contracts.entitlement.PayoutRecords.ClosePeriod;
import org.tallystick.contracts.entitlement.PayoutRecords.EntryUsed;
import org.tallystick.contracts.entitlement.PayoutRecords.NoPayout;
import org.tallystick.contracts.entitlement.PayoutRecords.NotOpen;
import org.tallystick.contracts.entitlement.PayoutRecords.NoteDebit;
import org.tallystick.contracts.entitlement.PayoutRecords.PayOut;
import org.tallystick.contracts.entitlement.PayoutRecords.Payout;
import org.tallystick.contracts.entitlement.PayoutRecords.PayoutId;
import org.tallystick.contracts.entitlement.PayoutRecords.PayoutOf;
import org.tallystick.contracts.entitlement.PayoutRecords.PeriodClosed;
import org.tallystick.contracts.entitlement.PayoutRecords.Refund;
import org.tallystick.contracts.entitlement.PayoutRecords.Settle;
import org.tallystick.contracts.entitlement.PayoutRecords.Settlement;
import org.tallystick.contracts.entitlement.PayoutRecords.WrongPeriod;
import org.tallystick.contracts.entitlement.PayoutRecords.WrongSettlement;
import org.tallystick.model.Amount;

class PayoutRulesTest extends EntitlementFixture {
    private void settle(PayoutId id, Settlement settlement, String entry) throws ContractRevert {
        harness.order(PAYERS, new Settle(id, settlement, hash(entry)));
    }

    @Test
    void aShopIsPaidWhatItHasEarnedOnceToTheAccountThatWasApproved() throws Exception {
        pay(20_000);
        assertReverts(new NotOpen(Amount.of(20_000)), () -> payOut(payee, 20_001));
        PayoutId id = new PayoutId(1, payee);
        harness.order(PAYERS, new PayOut(id, Amount.of(15_000), BANK_ACCOUNT));
        PayOut diverted = new PayOut(id, Amount.of(5_000), hash("another account"));
        assertReverts(new WrongSettlement(Settlement.ORDERED), () -> harness.order(PAYERS, diverted));
        harness.order(PAYERS, new ClosePeriod(DELFT, 1, Amount.of(15_000)));
        assertReverts(new WrongPeriod(2), () -> harness.order(PAYERS, diverted));
        harness.call(clerk, new NoteDebit(id, hash("debit")));

        Payout payout = harness.query(new PayoutOf(id)).orElseThrow();
        assertThat(payout.bankAccount()).isEqualTo(BANK_ACCOUNT);
        assertThat(harness.query(new ApprovalsContract.OrderOf(payout.order()))).isPresent();
        assertThat(balance()).isEqualTo(balance(5_000, 0, 15_000, 0));
    }

    @Test
    void aPeriodClosesOnceAndWithinItsTotal() throws Exception {
        pay(1_000);
        PayoutId id = new PayoutId(1, payee);
        assertReverts(new NoPayout(), () -> harness.order(PAYERS, new ClosePeriod(DELFT, 1, Amount.ZERO)));
        harness.order(PAYERS, new PayOut(id, Amount.of(1_000), BANK_ACCOUNT));
        assertReverts(new WrongPeriod(1), () -> harness.call(clerk, new NoteDebit(id, hash("debit"))));
        assertReverts(
                new AboveTotal(Amount.of(1_000)),
                () -> harness.order(PAYERS, new ClosePeriod(DELFT, 1, Amount.of(999))));
        ClosePeriod close = new ClosePeriod(DELFT, 1, Amount.of(1_000));
        harness.order(PAYERS, close);
        assertThat(harness.events()).contains(new PeriodClosed(DELFT, 1, 1, Amount.of(1_000)));
        assertReverts(new WrongPeriod(2), () -> harness.order(PAYERS, close));
    }

    @Test
    void aHandwrittenReturnNeedsAnOrderADebitAndAnEntryOfItsOwn() throws Exception {
        pay(25_090);
        PayoutId id = payOut(payee, 25_090);
        assertReverts(new WrongSettlement(Settlement.ORDERED), () -> settle(id, Settlement.RETURNED, "return"));
        harness.call(clerk, new NoteDebit(id, hash("debit")));
        assertNeedsRole(
                Entitlement.PAYER, () -> harness.call(clerk, new Settle(id, Settlement.RETURNED, hash("return"))));
        assertReverts(new WrongSettlement(Settlement.DEBITED), () -> settle(id, Settlement.REJECTED, "return"));
        assertReverts(new EntryUsed(), () -> settle(id, Settlement.RETURNED, "debit"));
        settle(id, Settlement.RETURNED, "return");
        assertReverts(new WrongSettlement(Settlement.RETURNED), () -> settle(id, Settlement.RETURNED, "again"));

        PayoutId again = payOut(payee, 25_090);
        settle(again, Settlement.DEBITED, "by hand");
        assertReverts(new EntryUsed(), () -> settle(again, Settlement.RETURNED, "return"));
        assertThat(balance()).isEqualTo(balance(0, 0, 25_090, 0));
    }

    @Test
    void whatTheBankRejectsCoversCounterClaimsAndJoinsANewPeriod() throws Exception {
        PaymentId paid = pay(1_000);
        PayoutId id = payOut(payee, 1_000);
        harness.call(shop, new Refund(paid, cents(300)));
        settle(id, Settlement.REJECTED, "rejection");
        assertReverts(
                new WrongSettlement(Settlement.REJECTED), () -> harness.call(clerk, new NoteDebit(id, hash("debit"))));
        assertThat(budget()).isEqualTo(budget(30_000, 0, 1_000, 300));
        assertThat(payOut(payee, 700).period()).isEqualTo(2);
    }

    @Test
    void aDebitAfterARejectionComesOutOfWhatIsOwed() throws Exception {
        pay(1_000);
        PayoutId first = payOut(payee, 1_000);
        settle(first, Settlement.REJECTED, "rejection");
        PayoutId second = payOut(payee, 1_000);
        assertReverts(new NotOpen(Amount.ZERO), () -> settle(first, Settlement.DEBITED, "late"));
        settle(second, Settlement.REJECTED, "withdrawn");
        settle(first, Settlement.DEBITED, "late");
        assertReverts(new WrongSettlement(Settlement.DEBITED), () -> settle(first, Settlement.DEBITED, "again"));
        assertReverts(new NotOpen(Amount.ZERO), () -> payOut(payee, 1));
    }
}
