package org.tallystick.contract.state;

import java.util.List;
import java.util.Optional;
import org.tallystick.contract.Call;
import org.tallystick.contract.Query;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateMap;
import org.tallystick.model.MaxBytes;

/** A contract whose calls change one table. */
public final class Notes extends RecordContract {
    /** Owner and number. */
    public record Key(@MaxBytes(20) String owner, int number) {}

    /** Sets a value. */
    public record Put(Key key, long value) implements Call<Void> {}

    /** Removes a value. */
    public record Remove(Key key) implements Call<Void> {}

    /** Entries after a key. */
    public record Some(Optional<Key> after, int max) implements Query<List<StateMap.Entry<Key, Long>>> {}

    /** Entries of an owner. */
    public record Of(@MaxBytes(20) String owner) implements Query<List<StateMap.Entry<Key, Long>>> {}

    /** The last key of an owner. */
    public record Last(@MaxBytes(20) String owner) implements Query<Optional<Key>> {}

    private final StateMap<Key, Long> notes = table("notes", Key.class, Long.class);

    /** The rules. */
    public Notes() {
        super("notes", 1);
        voidCall(Put.class, (put, context) -> notes.put(context, put.key(), put.value()));
        voidCall(Remove.class, (remove, context) -> notes.remove(context, remove.key()));
        query(
                Some.class,
                (some, state) -> some.after().isEmpty()
                        ? notes.entries(state).first(some.max())
                        : notes.entries(state).after(some.after().get()).first(some.max()));
        query(Of.class, (of, state) -> notes.entries(state).under(of.owner()).first(StateMap.MAX_LIST));
        query(
                Last.class,
                (of, state) -> notes.entries(state).under(of.owner()).last().map(StateMap.Entry::key));
    }
}
