package org.tallystick.examples.municipality.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.examples.municipality.audit.SyntheticFacts.day;
import static org.tallystick.examples.municipality.audit.SyntheticFacts.rules;

import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.application.SqlTables;

class PagedAuditQueriesTest {
    /** A table of which only the number of rows matters. */
    private record Flood(int rows) implements SqlTables {
        @Override
        public <T> List<T> select(String sql, RowMapper<T> mapper, Object... arguments) {
            int offset = Integer.parseInt(sql.substring(sql.lastIndexOf(' ') + 1));
            return Collections.nCopies(Math.min(MAX_ROWS, rows - offset), null);
        }
    }

    private static List<AuditFinding> read(int rows) {
        return PagedAuditQueries.select(new Flood(rows), "select 1 order by 1", row -> null);
    }

    @Test
    void aListIsReadBeyondOnePage() {
        assertThat(read(2 * SqlTables.MAX_ROWS + 1)).hasSize(2 * SqlTables.MAX_ROWS + 1);
    }

    @Test
    void anEndlessListIsAFindingAndNoFault() {
        assertThat(rules(PagedAuditQueries.apply(() -> read(Integer.MAX_VALUE), day(1))))
                .containsExactly(FindingRule.RULES_NOT_APPLIED);
    }
}
