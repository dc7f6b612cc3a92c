package org.tallystick.projection;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.schema.ContractSchema;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.RecordType;
import org.tallystick.schema.SchemaDecoder;

/**
 * Creates the tables and columns that schemas need. The database remembers the name that each was given, so a later version of
 * a contract never renames one. Every name in a statement comes from here, and has only a-z, 0-9 and _.
 */
final class SqlCatalog {
    /** The log of events that no schema on this node describes. */
    static final RecordType OTHER_EVENT = new RecordType(
            "OtherEvent",
            Stream.of("contract", "name")
                    .map(name -> new RecordType.Field(name, new FieldType.Text(64), false, Optional.empty()))
                    .toList());

    private static final int MAX_NAME = 52; // PostgreSQL has 63; the rest is for numbers
    private static final int MAX_COLUMNS = 200;
    private static final List<SqlColumn> OF_EVENTS = List.of(
            new SqlColumn("time", FieldType.Basic.INSTANT),
            new SqlColumn("transaction", FieldType.Basic.HASH),
            new SqlColumn("sender", FieldType.Basic.ACCOUNT));

    /** Words that H2 or PostgreSQL does not take as the name of a column. */
    private static final Pattern RESERVED = Pattern.compile("""
        all|analy[sz]e|and|any|array|asc?|a?symmetric|authorization|between|binary|both|case|cast|check|collat(e|ion)|column
        |concurrently|constraint|create|cross|current_(catalog|date|path|role|schema|time|timestamp|user)|day|default|deferrable
        |desc|distinct|do|else|end|except|exists|false|fetch|for|foreign|freeze|from|full|grant|groups?|having|hour|if|i?like|in
        |initially|inner|intersect|interval|into|is|(is|not)?null|join|key|lateral|leading|left|limit|localtime(stamp)?|minus
        |minute|month|natural|not|offset|on|only|or|order|outer|over|overlaps|partition|placing|primary|qualify|range|references
        |regexp|returning|right|rows?|rownum|second|select|(session_|system_)?user|set|similar|some|table|tablesample|then|top?
        |trailing|true|uescape|union|unique|unknown|using|values?|variadic|verbose|when|where|window|with|year
        |[cx]m(in|ax)|ctid|tableoid|row_(key|value)""", Pattern.COMMENTS);

    private final Connection connection;
    private final String prefix;
    private final boolean postgres;
    private final Map<String, Map<String, String>> names =
            new HashMap<>(); // by table, where "" has the tables themselves

    /** Creates the projection's own tables if they are missing. The caller commits. */
    SqlCatalog(Connection connection, String prefix) throws SQLException {
        this.connection = connection;
        this.prefix = prefix;
        String product = connection.getMetaData().getDatabaseProductName();
        this.postgres = product.equals("PostgreSQL");
        if (!postgres && !product.equals("H2")) {
            throw new SQLException("a projection needs PostgreSQL or H2, not " + product, SqlWriter.MISMATCH);
        }
        execute("create table if not exists " + prefix
                + "position (id integer primary key, chain_id varchar(64) not null,"
                + " block_height bigint not null, block_hash varchar(64) not null, events_height bigint not null,"
                + " skipped_blocks bigint not null)");
        execute("create table if not exists " + prefix
                + "names (table_name varchar, field varchar, sql_name varchar not null,"
                + " primary key (table_name, field))");
    }

    /** The tables of all contracts, by {@code contract/name}. */
    Map<String, SqlTable> tables(Collection<SchemaDecoder> schemas) throws SQLException {
        names.clear();
        try (PreparedStatement select =
                        connection.prepareStatement("select table_name, field, sql_name from " + prefix + "names");
                ResultSet rows = select.executeQuery()) {
            while (rows.next()) {
                namesIn(rows.getString(1)).put(rows.getString(2), snake(rows.getString(3)));
            }
        }
        Map<String, SqlTable> all = new TreeMap<>();
        all.put("", table("", "other_events", true, SqlColumn.of("value", OTHER_EVENT)));
        for (SchemaDecoder decoder : schemas) {
            String contract = decoder.schema().contract().name();
            for (ContractSchema.Table table : decoder.schema().tables()) {
                String id = contract + "/" + table.name();
                all.put(
                        id,
                        table(
                                id,
                                id,
                                false,
                                Stream.concat(SqlColumn.of("key", table.key()), SqlColumn.of("value", table.value()))));
            }
            for (RecordType event : decoder.schema().events()) {
                String id = contract + "/" + event.name();
                all.put(id, table(id, id + "_events", true, SqlColumn.of("value", event)));
            }
        }
        return all;
    }

    private SqlTable table(String id, String wish, boolean log, Stream<SqlColumn> fields) throws SQLException {
        Map<String, SqlColumn> wanted = new LinkedHashMap<>();
        Stream.concat(Stream.concat(Stream.of(SqlTable.HEIGHT), log ? OF_EVENTS.stream() : Stream.empty()), fields)
                .forEach(column -> wanted.putIfAbsent(column.id(), column));
        boolean isNew = !namesIn("").containsKey(id);
        String table = name("", id, prefix + wish);
        Map<String, SqlColumn> columns = new LinkedHashMap<>();
        Map<String, SqlColumn> added = new LinkedHashMap<>();
        for (SqlColumn column : wanted.values()) {
            boolean known = namesIn(table).containsKey(column.id());
            if (known || namesIn(table).size() < MAX_COLUMNS) {
                String name = name(table, column.id(), column.wish());
                columns.put(name, column);
                if (!known) {
                    added.put(name, column);
                }
            }
        }
        // H2 commits each of these by itself, so they can be repeated, and names are recorded after them.
        if (isNew) {
            execute("create table if not exists " + table + " ("
                    + columns.entrySet().stream().map(this::definition).collect(Collectors.joining(", "))
                    + ", row_key bytea primary key, row_value bytea not null)");
            remember("", id);
        }
        for (Map.Entry<String, SqlColumn> column : added.entrySet()) {
            if (!isNew) {
                execute("alter table " + table + " add column if not exists " + definition(column));
            }
            if (column.getValue().isIndexed()) {
                String index = table + "_"
                        + Sha256.hash(Bytes.utf8(column.getKey())).toHex().substring(0, 6);
                execute("create index if not exists " + index + " on " + table + " (" + column.getKey() + ")");
            }
            remember(table, column.getValue().id());
        }
        return new SqlTable(table, columns, log, postgres);
    }

    private String definition(Map.Entry<String, SqlColumn> column) {
        String type = column.getValue().sqlType();
        return column.getKey() + " " + type + (postgres && type.equals("varchar(64)") ? " collate \"C\"" : "");
    }

    private Map<String, String> namesIn(String table) {
        return names.computeIfAbsent(table, unused -> new HashMap<>());
    }

    private String name(String table, String id, String wish) {
        Map<String, String> taken = namesIn(table);
        if (!taken.containsKey(id)) {
            String plain = snake(wish).substring(0, Math.min(snake(wish).length(), MAX_NAME));
            String name = RESERVED.matcher(plain).matches() ? plain + "_" : plain;
            for (int number = 2; taken.containsValue(name); number++) {
                name = plain + "_" + number;
            }
            taken.put(id, name);
        }
        return taken.get(id);
    }

    private static String snake(String name) {
        return name.replaceAll("([a-z0-9])([A-Z])", "$1_$2")
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^a-z0-9]", "_");
    }

    private void remember(String table, String id) throws SQLException {
        execute(
                "insert into " + prefix + "names values (?, ?, ?)",
                table,
                id,
                namesIn(table).get(id));
    }

    void execute(String sql, Object... values) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            SqlTable.bind(statement, Arrays.asList(values));
            statement.execute();
        }
    }
}
