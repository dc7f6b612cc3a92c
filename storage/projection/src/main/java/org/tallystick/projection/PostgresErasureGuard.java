package org.tallystick.projection;

import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.projection.DerivedRows.Reference;

/** The erasure guard for PostgreSQL. Like DELETE, it covers a table's partitions and child tables. */
final class PostgresErasureGuard implements ErasureGuard {
    private static final int COLUMN_HASH_DIGITS = 8;

    /** A CTE named {@code family}: the OIDs of the table given as the first parameter and all its descendants. */
    private static final String FAMILY = "with recursive family (id) as (select ?::regclass::oid"
            + " union select inhrelid from pg_inherits join family on inhparent = id) ";

    private final SqlSession sql;

    PostgresErasureGuard(SqlSession sql) {
        this.sql = sql;
    }

    @Override
    public String install(Reference reference) throws SQLException {
        String column = reference.column().toLowerCase(Locale.ROOT);
        String columnHash = Sha256.hash(Bytes.utf8(column)).toHex().substring(0, COLUMN_HASH_DIGITS);
        String stem = sql.prefixed("guard_" + columnHash + "_");
        Optional<String> existing = first(
                "select tgname from pg_trigger where tgrelid = ?::regclass and starts_with(tgname, ?) order by 1",
                reference.table(),
                stem);
        String name = existing.orElseGet(() -> stem + ErasureGuard.newId());
        if (existing.isEmpty()) {
            String erased = first(
                            "select relnamespace::regnamespace || '.' || relname from pg_class where oid = ?::regclass",
                            sql.prefixed(TABLE))
                    .orElseThrow();
            sql.execute(function(name, column, erased));
        }
        // One at a time, since partitions inherit the trigger from their parent.
        for (Optional<String> table = unguarded(reference, name);
                table.isPresent();
                table = unguarded(reference, name)) {
            sql.execute("create trigger " + name + " after insert or update of " + column + " on " + table.get()
                    + " for each row execute function " + name + "()");
        }
        requireEnabled(reference, name);
        // A copy of the database has the same trigger but a different name or OIDs. A standby matches in all three, so
        // it counts as the same location.
        String location = first("select current_database() || ', object ' || ?::regclass::oid", reference.table())
                .orElseThrow();
        return location + ", id " + name.substring(stem.length());
    }

    /** Builds the trigger function. It runs with its owner's privileges, so other users of the table need none on ours. */
    private static String function(String name, String column, String erased) {
        return String.format(Locale.ROOT, """
        create function %1$s() returns trigger language plpgsql security definer set search_path = pg_catalog, pg_temp as $$
        declare
            wanted text := lower(new.%2$s);
        begin
            if wanted is null or length(wanted) <> 64 then
                return null;
            elsif current_setting('transaction_isolation') = 'read committed' then
                if not exists (select 1 from %3$s where commitment = wanted collate "C") then
                    return null;
                end if;
            else
                begin
                    insert into %3$s values (wanted);
                    raise sqlstate 'TS002';
                exception
                    when sqlstate 'TS002' then return null;
                    when unique_violation then null;
                end;
            end if;
            raise check_violation using message = '%4$s';
        end $$""", name, column, erased, REJECTION);
    }

    /** Finds a table in the hierarchy that lacks the trigger. */
    private Optional<String> unguarded(Reference reference, String trigger) throws SQLException {
        return first(
                FAMILY + "select id::regclass::text from family"
                        + " where not exists (select 1 from pg_trigger where tgrelid = id and tgname = ?)",
                reference.table(),
                trigger);
    }

    private void requireEnabled(Reference reference, String trigger) throws SQLException {
        Optional<String> disabled = first(
                FAMILY + "select 1 from family join pg_trigger on tgrelid = id"
                        + " where tgname = ? and tgenabled not in ('O', 'A')",
                reference.table(),
                trigger);
        if (disabled.isPresent()) {
            throw new SQLException("enable the trigger " + trigger + " on " + reference.table(), SqlSession.MISMATCH);
        }
    }

    /** Preparing a transaction for two-phase commit changes its id, so its locks count as those of any transaction. */
    @Override
    public List<String> openWriters(Reference reference) throws SQLException {
        return sql.query(
                FAMILY + "select case when pid is null then ? else virtualtransaction end"
                        + " from pg_locks join family on relation = id"
                        + " where database = (select oid from pg_database where datname = current_database())"
                        + " and mode = 'RowExclusiveLock' and pid is distinct from pg_backend_pid()",
                row -> row.getString(1),
                reference.table(),
                PREPARED);
    }

    private Optional<String> first(String query, Object... values) throws SQLException {
        return sql.queryFirst(query, row -> row.getString(1), values);
    }
}
