package org.tallystick.contract;

import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.internal.common.schema.Binding;
import org.tallystick.internal.common.schema.ProtocolAware;
import org.tallystick.internal.common.schema.ProtocolRule;
import org.tallystick.internal.common.schema.ValueCodec;
import org.tallystick.internal.common.text.CallLimit;
import org.tallystick.model.Bytes;
import org.tallystick.schema.ContractSchema;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.IndexedField;

/**
 * Secondary index over selected fields of a table. A {@link KeyIndex} stores a <em>position</em> for each entry: the encoded
 * fields, the entry's state key, and one byte with that key's length minus one.
 *
 * <p>Positions are derived only from the schema and the stored bytes, never from contract code, so they are stable across
 * versions.
 *
 * <p>An index added to a non-empty table is backfilled incrementally. The tree covers the entries up to a cursor stored in the
 * state. Each table write and each {@link IndexBackfill} step advances the cursor. Scans read the entries beyond it from the table,
 * or fail if those are too many, so a result is never partial. Immutable.
 */
final class FieldIndex {
    /** Number of entries backfilled per table write. */
    private static final int FILL_PER_WRITE = 4;

    /** Covers no state keys, since every key starts with its table number, which is at least 1. */
    private static final Bytes NONE_COVERED = Bytes.fromHex("00");

    /** Sentinel stored in place of the cursor once the backfill is complete. */
    private static final Bytes ALL_COVERED = Bytes.fromHex("0000");

    private final Bytes tablePrefix;
    private final KeyIndex tableKeys;
    private final KeyIndex positions;
    private final Bytes coveredKey;
    private final List<IndexedField> fields;
    private final List<KeyFieldEncoder> fieldCodecs;
    private final ValueCodec<Object> keys;
    private final ValueCodec<Object> values;

    /**
     * Creates an index.
     *
     * @param number the 1-based index number within the table
     */
    FieldIndex(ContractSchema.Table table, int tableNumber, int number, List<IndexedField> fields) {
        this.tablePrefix = new CanonicalWriter(1).u8(tableNumber).toBytes();
        this.tableKeys = new KeyIndex(tableNumber);
        this.positions = new KeyIndex(tableNumber, number);
        this.coveredKey = new CanonicalWriter(4)
                .u8(KeyIndex.LIBRARY_TABLE)
                .u8(tableNumber)
                .u8(number)
                .u8(0)
                .toBytes();
        this.fields = fields;
        this.fieldCodecs = fields.stream()
                .map(field -> KeyFieldEncoder.ofIndex(field.type(), Binding.GENERIC, "index of " + table.name()))
                .toList();
        this.keys = generic(table.key(), "key of " + table.name());
        this.values = generic(table.value(), "value of " + table.name());
    }

    @SuppressWarnings("unchecked")
    private static ValueCodec<Object> generic(FieldType type, String what) {
        return (ValueCodec<Object>) ValueCodec.of(type, Binding.GENERIC, what);
    }

    /** Applies a change that has already been written to the table and its key index. */
    void update(CallContext context, Bytes key, Optional<Bytes> before, Optional<Bytes> after) {
        Bytes covered = covered(context);
        if (covered.equals(ALL_COVERED) || key.compareTo(covered) <= 0) {
            Optional<Bytes> from = before.flatMap(value -> positionOf(key, value));
            Optional<Bytes> to = after.flatMap(value -> positionOf(key, value));
            if (!from.equals(to)) {
                from.ifPresent(position -> positions.remove(context, position));
                to.ifPresent(position -> positions.add(context, position));
            }
        }
        fill(context, covered, FILL_PER_WRITE, () -> true);
    }

    /** Backfills up to {@code max} entries, at least 1; returns whether the tree is complete. */
    boolean fill(CallContext context, int max) {
        return fill(context, max, () -> true) < max;
    }

    /** Backfills up to {@code max} entries, and returns their number. The condition is checked before each but the first. */
    int fill(CallContext context, int max, BooleanSupplier mayContinue) {
        return fill(context, covered(context), max, mayContinue);
    }

    private int fill(CallContext context, Bytes covered, int max, BooleanSupplier mayContinue) {
        if (covered.equals(ALL_COVERED)) {
            return 0;
        }
        List<Bytes> next = tableKeys.first(context, tablePrefix, Optional.of(covered), max);
        int filled = 0;
        while (filled < next.size() && (filled == 0 || mayContinue.getAsBoolean())) {
            storedPosition(context, next.get(filled++)).ifPresent(position -> positions.add(context, position));
        }
        boolean isComplete = filled == next.size() && filled < max;
        context.put(coveredKey, isComplete ? ALL_COVERED : next.get(filled - 1));
        return filled;
    }

    /** Returns the state keys of the first entries that are not backfilled yet. */
    List<Bytes> uncoveredKeys(StateReader state, int max) {
        Bytes covered = covered(state);
        return covered.equals(ALL_COVERED) ? List.of() : tableKeys.first(state, tablePrefix, Optional.of(covered), max);
    }

    /** Returns the state keys of all entries that a scan must read from the table; throws if they are too many. */
    private List<Bytes> scannableUncoveredKeys(StateReader state) {
        boolean isPast = state instanceof ProtocolAware aware && aware.isPastState(); // which no keeper can index
        if (isPast || !ProtocolAware.applies(ProtocolRule.BUILT_INDEXES, state)) {
            return uncoveredKeys(state, Integer.MAX_VALUE);
        }
        List<Bytes> uncovered = uncoveredKeys(state, IndexBackfill.MAX_UNINDEXED + 1);
        if (uncovered.size() > IndexBackfill.MAX_UNINDEXED) {
            throw CallLimit.INDEX_NOT_READY.reached(CallLimit.INDEX_NOT_READY.message());
        }
        return uncovered;
    }

    /** Returns the state keys of the first entries of a range of positions, in its direction. */
    List<Bytes> first(StateReader state, ScanRange range, int max) {
        NavigableSet<Bytes> found = uncoveredIn(state, range);
        found.addAll(positions.first(state, range, max));
        return found.stream().limit(max).map(FieldIndex::keyIn).toList();
    }

    /** Visits the positions of a range in its direction, until the visitor declines. */
    void scan(StateReader state, ScanRange range, KeyIndex.Visitor visitor) {
        MergingVisitor merging = new MergingVisitor(uncoveredIn(state, range), visitor);
        positions.scan(state, range, merging);
        merging.finish();
    }

    /** Returns the tree of the positions. */
    KeyIndex tree() {
        return positions;
    }

    /** Returns the positions of a range that are not backfilled yet, in its direction. */
    private NavigableSet<Bytes> uncoveredIn(StateReader state, ScanRange range) {
        NavigableSet<Bytes> found = uncovered(state, range.prefix(), range.after());
        found.removeIf(range::isAbove);
        return range.isDescending() ? found.descendingSet() : found;
    }

    /** Returns the matching positions that are not backfilled yet. */
    private NavigableSet<Bytes> uncovered(StateReader state, Bytes prefix, Optional<Bytes> after) {
        NavigableSet<Bytes> found = new TreeSet<>();
        for (Bytes key : scannableUncoveredKeys(state)) {
            storedPosition(state, key)
                    .filter(position -> KeyIndex.startsWith(position, prefix) && isAfter(position, after))
                    .ifPresent(found::add);
        }
        return found;
    }

    private static boolean isAfter(Bytes position, Optional<Bytes> after) {
        return after.isEmpty() || position.compareTo(after.get()) > 0;
    }

    private Bytes covered(StateReader state) {
        return state.get(coveredKey).orElse(NONE_COVERED);
    }

    private Optional<Bytes> storedPosition(StateReader state, Bytes key) {
        return positionOf(key, StateMap.listedValue(state, key));
    }

    /** Returns an entry's index position; empty if an indexed field is absent. */
    private Optional<Bytes> positionOf(Bytes key, Bytes value) {
        Object decodedKey = StateMap.decode(keys, key.slice(1, key.size() - 1));
        Object decodedValue = StateMap.decode(values, value);
        CanonicalWriter out = new CanonicalWriter(128);
        for (int i = 0; i < fields.size(); i++) {
            IndexedField field = fields.get(i);
            Optional<Object> part = field.valueIn(field.isOfKey() ? decodedKey : decodedValue);
            if (part.isEmpty()) {
                return Optional.empty();
            }
            fieldCodecs.get(i).write(part.get(), out);
        }
        return Optional.of(position(out, key));
    }

    /** Appends the key to the already encoded fields to form an index position. */
    static Bytes position(CanonicalWriter fields, Bytes key) {
        return fields.raw(key).u8(key.size() - 1).toBytes();
    }

    /** Returns the state key within a position. */
    static Bytes keyIn(Bytes position) {
        int end = position.size() - 1;
        int length = Byte.toUnsignedInt(position.get(end)) + 1;
        return position.slice(end - length, length);
    }
}
