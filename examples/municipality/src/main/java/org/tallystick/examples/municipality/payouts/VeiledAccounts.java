package org.tallystick.examples.municipality.payouts;

import org.tallystick.examples.municipality.payouts.PayoutOperations.Creditor;
import org.tallystick.examples.municipality.payouts.PayoutOperations.Owed;
import org.tallystick.examples.municipality.payouts.PayoutOperations.OwnMoney;
import org.tallystick.examples.municipality.payouts.PayoutOperations.OwnPayout;
import org.tallystick.examples.municipality.payouts.PayoutOperations.PayoutRow;

/** The second parent may live apart, and so learns of the family's account only how its number ends, and not whose it is. */
final class VeiledAccounts {
    private VeiledAccounts() {}

    static OwnMoney in(OwnMoney money) {
        return new OwnMoney(
                veiled(money.creditor()),
                money.changed(),
                money.owed().stream().map(VeiledAccounts::veiled).toList(),
                money.payouts().stream()
                        .map(own -> new OwnPayout(veiled(own.payout()), own.closed(), own.isReported()))
                        .toList());
    }

    private static Owed veiled(Owed owed) {
        return new Owed(
                owed.payee(), owed.title(), veiled(owed.creditor()), owed.payable(), owed.repayable(), owed.hold());
    }

    private static PayoutRow veiled(PayoutRow row) {
        return new PayoutRow(
                row.id(),
                row.title(),
                row.reference(),
                veiled(row.creditor()),
                row.cents(),
                row.settlement(),
                row.order(),
                row.cautions());
    }

    private static Creditor veiled(Creditor creditor) {
        return new Creditor(creditor.isShop(), "", creditor.iban().replaceAll(".(?=.{4})", "•"), "");
    }
}
