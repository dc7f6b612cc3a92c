package org.example.desks;

import org.tallystick.contract.Attachment;
import org.tallystick.contract.Call;
import org.tallystick.contract.Personal;
import org.tallystick.contract.RecordContract;

/** Takes every attachment of the class {@code bills}. */
public final class BillDesk extends RecordContract {
    @Personal("bills")
    public record Bill(String text) {}

    public record KeepBill(Attachment<Bill> bill) implements Call<Void> {}

    public BillDesk() {
        super("bill-desk", 1);
        voidCall(KeepBill.class, (call, context) -> {});
    }
}
