package org.tallystick.internal.execution;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.tallystick.contract.StateReader;
import org.tallystick.internal.execution.state.StateReads;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;

/**
 * Memoizes a value derived from a few rows of one contract. It is recomputed only when one of those rows changes, so a lookup
 * costs their reads but no decoding. Thread-safe.
 */
final class StateMemo<T> {
    private record Row(Bytes key, Optional<Bytes> value) {}

    private record Derived<T>(List<Row> rows, T value) {}

    private final ContractId contract;
    private final Function<StateReader, T> derive;
    private volatile Derived<T> last; // null until the first lookup

    /** @param derive must depend only on the rows it reads by key */
    StateMemo(ContractId contract, Function<StateReader, T> derive) {
        this.contract = contract;
        this.derive = derive;
    }

    /** Returns the value in the given state, which may be older than that of the previous lookup. */
    T in(StateReads state) {
        StateReader reader = state.of(contract);
        Derived<T> known = last;
        if (known == null || !isCurrent(known.rows(), reader)) {
            List<Row> rows = new ArrayList<>();
            T value = derive.apply(key -> {
                Optional<Bytes> found = reader.get(key);
                rows.add(new Row(key, found));
                return found;
            });
            known = new Derived<>(rows, value);
            last = known;
        }
        return known.value();
    }

    private static boolean isCurrent(List<Row> rows, StateReader reader) {
        return rows.stream().allMatch(row -> reader.get(row.key()).equals(row.value()));
    }
}
