package org.tallystick.projection;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tallystick.api.Projection.Row;
import org.tallystick.codec.MalformedException;
import org.tallystick.schema.decoder.SchemaDecoder;

/**
 * In-memory projection tables, populated by a test instead of a node. Defined in this package so that it uses the projection's
 * own names, columns and values. All tests in a JVM share one database, because creating the tables takes longer than many
 * tests.
 */
public final class HarnessTables {
    private static final String PREFIX = "ledger_";
    private static final Pattern TABLE = Pattern.compile(PREFIX + "([a-z]+)_\\w+");
    private static final Set<String> PREPARED_CONTRACTS = new HashSet<>();
    private static final Map<String, SourcedTable> TABLES = new HashMap<>();
    private static final Map<String, List<Row>> CONTENTS = new HashMap<>();
    private static SqlSession session;

    /** Where the rows come from. */
    public interface Origin {
        /** The schema of a contract. */
        SchemaDecoder schemaOf(String contract);

        /** The entries of a contract's table. */
        List<Row> entries(String contract, String table) throws MalformedException;

        /** A contract's events of one name. */
        List<Row> events(String contract, String name);

        /** The number of blocks that the logs lack. */
        long skippedBlocks();
    }

    /** Reads from the database. */
    public interface Reading<T> {
        /** Returns the result. */
        T from(Connection connection) throws SQLException;
    }

    private record SourcedTable(SqlTable.Source source, SqlTable table) {}

    private HarnessTables() {}

    /** Fills the tables that a statement names, and then reads. */
    public static synchronized <T> T read(Origin origin, String sql, Reading<T> reading) {
        try {
            if (session == null) {
                session = new SqlSession(DriverManager.getConnection("jdbc:h2:mem:"), PREFIX, 0);
            }
            if (sql.contains(PREFIX + SqlPosition.TABLE)) {
                prepare("access", origin); // any contract brings the projection's own tables
                session.execute(
                        "merge into " + PREFIX + SqlPosition.TABLE + " values (1, '', 0, '', 0, ?, false, 0, 0)",
                        origin.skippedBlocks());
                session.commit();
            }
            Matcher named = TABLE.matcher(sql);
            while (named.find()) {
                prepare(named.group(1), origin);
                fill(Objects.requireNonNull(TABLES.get(named.group()), named.group()), origin);
            }
            return reading.from(session.connection());
        } catch (SQLException | MalformedException e) {
            throw new IllegalStateException(sql, e);
        }
    }

    private static void prepare(String contract, Origin origin) throws SQLException {
        if (PREPARED_CONTRACTS.add(contract)) {
            SqlCatalog.prepare(session, List.of(origin.schemaOf(contract))).forEach((id, table) -> {
                if (id.startsWith(contract + "/")) {
                    SqlTable.Source source = new SqlTable.Source(contract, id.substring(contract.length() + 1));
                    TABLES.put(table.name(), new SourcedTable(source, table));
                }
            });
        }
    }

    private static void fill(SourcedTable sourced, Origin origin) throws SQLException, MalformedException {
        SqlTable table = sourced.table();
        SqlTable.Source source = sourced.source();
        List<Row> rows = table.log()
                ? origin.events(source.contract(), source.name())
                : origin.entries(source.contract(), source.name());
        if (rows.equals(CONTENTS.getOrDefault(table.name(), List.of()))) {
            return;
        }
        List<List<Object>> values = new ArrayList<>();
        for (Row row : rows) {
            values.add(table.values(source, row));
        }
        session.execute("delete from " + table.name());
        session.upsert(table.name(), table.columnNames(), values);
        session.commit();
        CONTENTS.put(table.name(), rows);
    }
}
