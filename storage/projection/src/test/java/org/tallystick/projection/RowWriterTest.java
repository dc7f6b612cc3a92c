package org.tallystick.projection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.h2.api.Trigger;
import org.junit.jupiter.api.Test;
import org.tallystick.api.LedgerClosedException;
import org.tallystick.model.Bytes;
import org.tallystick.model.LedgerException;

class RowWriterTest extends ShelterTables {
    private static final String TABLE = "ledger_shelter_animals";

    private List<Long> ids() throws SQLException {
        return sql.query("select id from " + TABLE + " order by id", row -> row.getLong(1));
    }

    private void rejectIdsFrom(long first) throws SQLException {
        sql.execute("alter table " + TABLE + " add constraint small check (id < " + first + ")");
    }

    @Test
    void retriesGoRoundAllRejectedRowsSoThatNoneWaitsBehindHopelessOnes() throws Exception {
        int moreThanOneRetry = 70;
        rejectIdsFrom(0);
        for (int id = 0; id < moreThanOneRetry; id++) {
            put(id, DOG);
        }
        rows.flush();
        assertThat(rejected.counts()).isEqualTo(Map.of(TABLE, (long) moreThanOneRetry));
        sql.execute("alter table " + TABLE + " drop constraint small");
        sql.execute("alter table " + TABLE + " add constraint last check (id = 69)");

        rows.retryRejected();
        assertThat(ids()).isEmpty();
        rows.retryRejected();

        assertThat(ids()).containsExactly(69L);
    }

    @Test
    void anOldRowStaysWhileItsReplacementIsRejected() throws Exception {
        put(1, DOG);
        put(2, DOG);
        rows.flush();
        sql.execute("alter table " + TABLE + " add constraint dogs check (record_type = 'Dog')");
        put(2, new Shelter.Cat(Instant.EPOCH, Bytes.EMPTY));

        rows.removeObsolete(table(ANIMALS), Bytes.EMPTY, height -> true);

        assertThat(ids()).containsExactly(2L);
    }

    @Test
    void aRejectedRowWaitsForItsSchemaAndGoesWithItsTable() throws Exception {
        rejectIdsFrom(0);
        put(1, DOG);
        rows.flush();
        sql.execute("alter table " + TABLE + " drop constraint small");

        retryWithoutTheSchema();
        assertThat(rejected.counts()).containsOnlyKeys(TABLE);

        sql.execute("drop table " + TABLE);
        retryWithoutTheSchema();
        assertThat(rejected.counts()).isEmpty();
    }

    private void retryWithoutTheSchema() throws SQLException {
        sql.commit();
        new RowWriter(sql, SqlCatalog.prepare(sql, List.of()), rejected, () -> false).retryRejected();
    }

    /** Rejects the animal 2 with the state of a missing right. */
    public static final class Doorkeeper implements Trigger {
        @Override
        public void fire(Connection connection, Object[] before, Object[] after) throws SQLException {
            if (Arrays.asList(after).contains(2L)) {
                throw new SQLException("not this one", "42501");
            }
        }
    }

    @Test
    void aStateOfRightsIsBlamedOnARowIfTheStatementWorksWithoutRows() throws Exception {
        sql.execute("create trigger door before insert on " + TABLE + " for each row call '"
                + Doorkeeper.class.getName() + "'");
        put(2, DOG);
        put(3, DOG);

        rows.flush();

        assertThat(ids()).containsExactly(3L);
        assertThat(rejected.counts()).isEqualTo(Map.of(TABLE, 1L));
    }

    @Test
    void aTextOnWhichTheHostsPatternOverflowsTheStackStopsNoOtherRow() throws Exception {
        sql.execute("alter table " + TABLE + " add check (regexp_like(repeat(story, 100), '^([a-z]| )*$'))");
        put(1, new Shelter.Dog(List.of(), " ".repeat(2_000)));
        put(2, DOG);

        rows.flush();

        assertThat(ids()).containsExactly(2L);
        assertThat(rejected.counts()).isEqualTo(Map.of(TABLE, 1L));
    }

    @Test
    void aFailureOfTheDatabaseIsNotBlamedOnARow() throws Exception {
        sql.execute("drop table " + TABLE);
        put(1, DOG);

        assertThatThrownBy(rows::flush).isInstanceOf(LedgerException.class).hasCauseInstanceOf(SQLException.class);
        assertThat(rejected.counts()).isEmpty();
    }

    @Test
    void aCancelledWriterSendsNothing() throws Exception {
        rows = new RowWriter(sql, tables, rejected, () -> true);
        put(1, DOG);

        assertThatThrownBy(rows::flush).isInstanceOf(LedgerClosedException.class);
        assertThat(ids()).isEmpty();
    }
}
