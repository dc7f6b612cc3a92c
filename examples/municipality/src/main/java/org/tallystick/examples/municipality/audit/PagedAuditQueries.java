package org.tallystick.examples.municipality.audit;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.application.SqlTables;
import org.tallystick.application.SqlTables.RowMapper;

/** Keeps the audit working under a flood of rows: large results are paginated, and a failing rule does not affect the others. */
final class PagedAuditQueries {
    static final int MAX_PAGES = 10;

    private static final System.Logger LOG = System.getLogger(PagedAuditQueries.class.getName());

    private PagedAuditQueries() {}

    /**
     * Returns all rows of a query, which must end with an {@code order by} clause.
     *
     * @throws IllegalStateException if they fill {@link #MAX_PAGES}
     */
    static <T> List<T> select(SqlTables lists, String sql, RowMapper<T> mapper, Object... arguments) {
        List<T> rows = new ArrayList<>();
        for (int page = 0; page < MAX_PAGES; page++) {
            List<T> more =
                    lists.select(sql + " limit " + SqlTables.MAX_ROWS + " offset " + rows.size(), mapper, arguments);
            rows.addAll(more);
            if (more.size() < SqlTables.MAX_ROWS) {
                return rows;
            }
        }
        throw new IllegalStateException("a list has " + rows.size() + " rows or more");
    }

    /** Returns the rules' findings or, on failure, a finding that they could not be applied. */
    static List<AuditFinding> apply(Supplier<List<AuditFinding>> rules, Instant at) {
        try {
            return rules.get();
        } catch (LedgerBusyException e) {
            throw e;
        } catch (RuntimeException e) { // the audited service files the dossiers, and could file an inconsistent one
            LOG.log(System.Logger.Level.WARNING, "some of the auditor's rules cannot be applied", e);
            return List.of(AuditFinding.of(FindingRule.RULES_NOT_APPLIED, at));
        }
    }
}
