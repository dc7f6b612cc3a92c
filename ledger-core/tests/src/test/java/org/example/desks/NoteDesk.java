package org.example.desks;

import org.tallystick.contract.Attachment;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Personal;
import org.tallystick.contract.RecordContract;

/** Accepts two kinds of attachment in the retention class {@code notes}, or rejects one. */
public final class NoteDesk extends RecordContract {
    @Personal("notes")
    public record Bill(String text) {}

    @Personal("notes")
    public record Letter(String text) {}

    public record KeepBill(Attachment<Bill> bill) implements Call<Void> {}

    public record KeepLetter(Attachment<Letter> letter) implements Call<Void> {}

    public record Refuse(Attachment<Bill> bill) implements Call<Void> {}

    public NoteDesk() {
        super("note-desk", 1);
        voidCall(KeepBill.class, (call, context) -> {});
        voidCall(KeepLetter.class, (call, context) -> {});
        voidCall(Refuse.class, (call, context) -> {
            throw new ContractRevert("refused", "the desk does not want it");
        });
    }
}
