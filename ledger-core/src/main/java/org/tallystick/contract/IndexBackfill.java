package org.tallystick.contract;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.model.Bytes;
import org.tallystick.support.Experimental;

/**
 * Indexes the rows that a table had when a release added an index, and reads how far that has come. It runs no contract code.
 * Only for the library's own use. Immutable.
 */
@Experimental
public final class IndexBackfill {
    /**
     * The most rows that a scan reads from the table because they are not indexed yet, from protocol 3. They fit a proof together
     * with the longest page.
     */
    public static final int MAX_UNINDEXED = 100;

    private final String table;
    private final int number;
    private final List<String> fields;
    private final FieldIndex index;
    private final Bytes countKey;

    private IndexBackfill(StateMap<?, ?> table, int number, List<String> fields) {
        this.table = table.name();
        this.number = number;
        this.fields = fields;
        this.index = table.fieldIndexes().get(number - 1);
        this.countKey = new CanonicalWriter(4)
                .u8(KeyIndex.LIBRARY_TABLE)
                .u8(table.number())
                .u8(number)
                .u8(1)
                .toBytes();
    }

    /** Returns one for each index of a contract, complete or not, in the order of its schema. */
    public static List<IndexBackfill> of(Contract<?> contract) {
        List<IndexBackfill> all = new ArrayList<>();
        contract.asRecords().ifPresent(records -> {
            for (StateMap<?, ?> table : records.ownTables()) {
                List<List<String>> indexes = records.codec()
                        .schema()
                        .tables()
                        .get(table.number() - 1)
                        .indexes();
                for (int i = 0; i < indexes.size(); i++) {
                    all.add(new IndexBackfill(table, i + 1, indexes.get(i)));
                }
            }
        });
        return all;
    }

    /** The name of the table. */
    public String table() {
        return table;
    }

    /** The one-based number of the index within its table. */
    public int number() {
        return number;
    }

    /** The paths of the indexed fields. */
    public List<String> fields() {
        return fields;
    }

    /** Counts the rows that are not indexed yet, up to a maximum. Costs one read if the index is complete. */
    public int unindexedRows(StateReader state, int max) {
        return index.uncoveredKeys(state, max).size();
    }

    /** Returns the number of rows that all {@linkplain #step steps} have indexed. */
    public long indexedRows(StateReader state) {
        return state.get(countKey).map(count -> count.toBuffer().getLong()).orElse(0L);
    }

    /**
     * Indexes the next rows, and returns their number; 0 if none was left.
     *
     * @param max at least 1
     * @param mayContinue asked before each row but the first
     */
    public int step(CallContext context, int max, BooleanSupplier mayContinue) {
        int rows = index.fill(context, max, mayContinue);
        if (rows > 0) {
            long count = indexedRows(context) + rows;
            context.put(countKey, new CanonicalWriter(Long.BYTES).u64(count).toBytes());
        }
        return rows;
    }
}
