package org.tallystick.projection;

import java.sql.SQLException;
import java.util.List;
import org.tallystick.internal.crypto.AesGcm;
import org.tallystick.model.Bytes;
import org.tallystick.projection.DerivedRows.Reference;

/**
 * A trigger on an application table that rejects the commitments listed in {@link #TABLE}. A transaction with an older snapshot
 * cannot see a new row of that table but does collide with its primary key, so in that case the trigger attempts an insert and
 * undoes it. Not thread-safe.
 */
interface ErasureGuard {
    /** The table of erased commitments, without the prefix. */
    String TABLE = "erased";

    /** The message of a rejection. Its SQL state is that of a check constraint. */
    String REJECTION = "the attachment has been erased, so no row may be derived from it";

    /** In {@link #openWriters}: a transaction that awaits its commit in two phases, and no longer has its earlier id. */
    String PREPARED = "prepared";

    /** The size of {@link #newId}. */
    int ID_BYTES = 8;

    /** The guard for the database of a session. */
    static ErasureGuard of(SqlSession sql) {
        return sql.isPostgres() ? new PostgresErasureGuard(sql) : new H2ErasureGuard(sql);
    }

    /** Returns a random suffix for a trigger name, which distinguishes tables of the same name in different databases. */
    static String newId() {
        return Bytes.wrap(AesGcm.random(ID_BYTES)).toHex();
    }

    /**
     * Creates the trigger unless the table has it.
     *
     * @return a text that differs for any other table, also one that has replaced this one
     */
    String install(Reference reference) throws SQLException;

    /** Identifies the open transactions that may have written into the table. Takes no lock, so the host never waits. */
    List<String> openWriters(Reference reference) throws SQLException;
}
