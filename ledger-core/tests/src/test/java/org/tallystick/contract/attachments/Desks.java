package org.tallystick.contract.attachments;

import org.example.desks.BillDesk;
import org.example.desks.NoteDesk;
import org.tallystick.contract.Attachment;
import org.tallystick.contract.Call;
import org.tallystick.contract.Deposit;

/** Contracts whose calls name attachments. There are two, as both have a record of the kind {@code Bill}. */
final class Desks {
    private Desks() {}

    /** Builds a call that references a deposit in a field of the given kind and class, regardless of the deposit's terms. */
    static Call<Void> naming(Deposit deposit, String kind, String className) {
        return switch (kind + " in " + className) {
            case "Bill in bills" -> new BillDesk.KeepBill(attached(new BillDesk.Bill(""), deposit));
            case "Bill in notes" -> new NoteDesk.KeepBill(attached(new NoteDesk.Bill(""), deposit));
            case "Letter in notes" -> new NoteDesk.KeepLetter(attached(new NoteDesk.Letter(""), deposit));
            default -> throw new IllegalArgumentException("no desk takes a " + kind + " in " + className);
        };
    }

    /** A call that its contract reverts. */
    static Call<Void> refused(Deposit note) {
        return new NoteDesk.Refuse(attached(new NoteDesk.Bill(""), note));
    }

    private static <T extends Record> Attachment<T> attached(T ofType, Deposit deposit) {
        Attachment<T> attachment = Attachment.of(ofType);
        attachment.deposited(deposit);
        return attachment;
    }
}
