package org.tallystick.examples.municipality.payouts;

import org.tallystick.examples.municipality.payouts.PayoutOperations.Creditor;
import org.tallystick.examples.municipality.payouts.PayoutOperations.Owed;
import org.tallystick.examples.municipality.payouts.PayoutOperations.OwnMoney;
import org.tallystick.examples.municipality.payouts.PayoutOperations.OwnPayout;
import org.tallystick.examples.municipality.payouts.PayoutOperations.PayoutRow;

/** Masks the family's account for the second parent, who may live apart: only the last digits are shown, and no account holder. */
final class MaskedAccounts {
    private MaskedAccounts() {}

    static OwnMoney in(OwnMoney money) {
        return new OwnMoney(
                masked(money.creditor()),
                money.changed(),
                money.owed().stream().map(MaskedAccounts::masked).toList(),
                money.payouts().stream()
                        .map(own -> new OwnPayout(masked(own.payout()), own.closed(), own.isReported()))
                        .toList());
    }

    private static Owed masked(Owed owed) {
        return new Owed(
                owed.payee(), owed.title(), masked(owed.creditor()), owed.payable(), owed.repayable(), owed.hold());
    }

    private static PayoutRow masked(PayoutRow row) {
        return new PayoutRow(
                row.id(),
                row.title(),
                row.reference(),
                masked(row.creditor()),
                row.cents(),
                row.settlement(),
                row.order(),
                row.cautions());
    }

    private static Creditor masked(Creditor creditor) {
        return new Creditor(creditor.isShop(), "", creditor.iban().replaceAll(".(?=.{4})", "•"), "");
    }
}
