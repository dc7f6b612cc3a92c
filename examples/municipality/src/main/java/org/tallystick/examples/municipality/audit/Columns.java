package org.tallystick.examples.municipality.audit;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Optional;
import org.tallystick.examples.municipality.Town;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/** Reads the ledger's values from a row of the projection. */
final class Columns {
    private Columns() {}

    static Hash hash(ResultSet row, int column) throws SQLException {
        return Hash.fromHex(row.getString(column));
    }

    static Optional<Hash> hashIfAny(ResultSet row, int column) throws SQLException {
        return Optional.ofNullable(row.getString(column)).map(Hash::fromHex);
    }

    static AccountId account(ResultSet row, int column) throws SQLException {
        return new AccountId(hash(row, column));
    }

    static Instant time(ResultSet row, int column) throws SQLException {
        return timeIfAny(row, column).orElseThrow();
    }

    static Optional<Instant> timeIfAny(ResultSet row, int column) throws SQLException {
        return Optional.ofNullable(row.getObject(column, OffsetDateTime.class)).map(OffsetDateTime::toInstant);
    }

    /** Returns the {@code like} pattern that matches a town's scheme names. */
    static String schemesOf(Town town) {
        return town.id().name().replace("_", "\\_") + "/%";
    }
}
