package org.tallystick.examples.municipality.audit;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.application.Lists;
import org.tallystick.application.Lists.RowMapper;

/** Keeps a flood of rows from blinding the auditor: long lists are read in pages, and one that fails takes no other rules along. */
final class LongLists {
    static final int MAX_PAGES = 10;

    private static final System.Logger LOG = System.getLogger(LongLists.class.getName());

    private LongLists() {}

    /**
     * All rows of a query that ends with its order.
     *
     * @throws IllegalStateException if they fill {@link #MAX_PAGES}
     */
    static <T> List<T> select(Lists lists, String sql, RowMapper<T> mapper, Object... arguments) {
        List<T> rows = new ArrayList<>();
        for (int page = 0; page < MAX_PAGES; page++) {
            List<T> more = lists.select(sql + " limit " + Lists.MAX_ROWS + " offset " + rows.size(), mapper, arguments);
            rows.addAll(more);
            if (more.size() < Lists.MAX_ROWS) {
                return rows;
            }
        }
        throw new IllegalStateException("a list has " + rows.size() + " rows or more");
    }

    /** What some rules find, or else the finding that they could not be applied. */
    static List<AuditFinding> apply(Supplier<List<AuditFinding>> rules, Instant at) {
        try {
            return rules.get();
        } catch (LedgerBusyException e) {
            throw e;
        } catch (RuntimeException e) { // the audited service files the dossiers, and may make one that fits nothing
            LOG.log(System.Logger.Level.WARNING, "some of the auditor's rules cannot be applied", e);
            return List.of(AuditFinding.of(FindingRule.RULES_NOT_APPLIED, at));
        }
    }
}
