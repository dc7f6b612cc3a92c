package org.example.scribe;

import org.tallystick.contract.Call;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.store.LogContract;

/** Appends to a log that another account may own. */
public final class Scribe extends RecordContract {
    public record Note(String log) implements Call<Long> {}

    public Scribe() {
        super("scribe", 1);
        call(Note.class, (note, context) -> context.call(new LogContract.Append(note.log(), "noted")));
    }
}
