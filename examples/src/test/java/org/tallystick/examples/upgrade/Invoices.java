package org.tallystick.examples.upgrade;

import org.tallystick.contract.Attachment;
import org.tallystick.contract.Call;
import org.tallystick.contract.Personal;
import org.tallystick.contract.Query;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateMap;
import org.tallystick.model.Hash;

/** An application's contract, which both versions can run. It counts calls, so that a lost or doubled one shows. */
public final class Invoices extends RecordContract {
    @Personal("debtors")
    public record Debtor(String name) {}

    public record Book(String office) implements Call<Long> {}

    public record Register(Attachment<Debtor> debtor) implements Call<Hash> {}

    public record Booked(String office) implements Query<Long> {}

    private final StateMap<String, Long> booked = table("booked", String.class, Long.class);

    public Invoices() {
        super("invoices", 1);
        call(Book.class, (book, context) -> booked.update(context, book.office(), 0L, count -> count + 1));
        call(Register.class, (register, context) -> register.debtor().commitment());
        query(Booked.class, (query, state) -> booked.get(state, query.office()).orElse(0L));
    }
}
