package org.tallystick.examples.municipality.harness;

import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.tallystick.application.SqlTables;
import org.tallystick.application.SqlTables.RowMapper;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;
import org.tallystick.projection.HarnessTables;

/** Runs the application's SQL against the harness's projection tables. */
record HarnessLists(TownHarnessLedger ledger) implements SqlTables {
    @Override
    public <T> List<T> select(String sql, RowMapper<T> mapper, Object... arguments) {
        ledger.race().step();
        return HarnessTables.read(ledger, sql, connection -> {
            try (PreparedStatement statement = connection.prepareStatement(sql)) {
                for (int i = 0; i < arguments.length; i++) {
                    statement.setObject(i + 1, column(arguments[i]));
                }
                List<T> rows = new ArrayList<>();
                try (ResultSet row = statement.executeQuery()) {
                    while (row.next()) {
                        rows.add(mapper.map(row));
                    }
                }
                return rows;
            }
        });
    }

    private static Object column(Object value) {
        if (value instanceof Hash || value instanceof AccountId || value instanceof Enum) {
            return value.toString();
        } else if (value instanceof Amount amount) {
            return amount.units();
        }
        return value instanceof Instant time ? time.atOffset(ZoneOffset.UTC) : value;
    }
}
