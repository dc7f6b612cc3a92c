package org.tallystick.projection;

import java.sql.SQLException;
import java.util.List;
import org.tallystick.internal.common.crypto.AesGcm;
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

    /** The rejection message. The SQL state is that of a check constraint violation. */
    String REJECTION = "the attachment has been erased, so no row may be derived from it";

    /** Used in {@link #openWriters} for a transaction prepared for two-phase commit, which no longer has its original id. */
    String PREPARED = "prepared";

    /** The size of {@link #newId}. */
    int ID_BYTES = 8;

    /** Returns the guard for a session's database. */
    static ErasureGuard of(SqlSession sql) {
        return sql.isPostgres() ? new PostgresErasureGuard(sql) : new H2ErasureGuard(sql);
    }

    /** Returns a random suffix for a trigger name, which distinguishes tables of the same name in different databases. */
    static String newId() {
        return Bytes.wrap(AesGcm.random(ID_BYTES)).toHex();
    }

    /**
     * Creates the trigger if it does not exist.
     *
     * @return an identifier that distinguishes this table from all others, including one that replaces it
     */
    String install(Reference reference) throws SQLException;

    /** Identifies open transactions that may have written to the table. Takes no lock, so it never blocks the application. */
    List<String> openWriters(Reference reference) throws SQLException;
}
