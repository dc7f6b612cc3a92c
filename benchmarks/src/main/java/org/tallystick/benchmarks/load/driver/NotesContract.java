package org.tallystick.benchmarks.load.driver;

import java.util.List;
import org.tallystick.contract.Call;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.Event;
import org.tallystick.contract.Query;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateMap;
import org.tallystick.model.MaxBytes;

/** A small application contract: each call stores one row and emits one event. */
public final class NotesContract extends RecordContract {
    private static final int PAGE_SIZE = 100;

    /** Stores a note under its number, and returns that number. */
    public record Write(
            long number, @MaxBytes(RandomText.BYTES) String text) implements Call<Long> {}

    /** Returns a page of the notes after a number. */
    public record Read(long after) implements Query<List<Note>> {}

    /** A note was stored. */
    public record Written(long number) implements Event {}

    /** A stored note. */
    public record Note(
            long number, @MaxBytes(RandomText.BYTES) String text) {}

    private final StateMap<Long, Note> notes = table("notes", Long.class, Note.class);

    /** Registers the call and query handlers. */
    public NotesContract() {
        super("notes", 1);
        call(Write.class, this::write);
        query(
                Read.class,
                (read, state) -> notes.entries(state).after(read.after()).first(PAGE_SIZE).stream()
                        .map(StateMap.Entry::value)
                        .toList());
    }

    private long write(Write write, CallContext context) {
        notes.put(context, write.number(), new Note(write.number(), write.text()));
        context.emit(new Written(write.number()));
        return write.number();
    }
}
