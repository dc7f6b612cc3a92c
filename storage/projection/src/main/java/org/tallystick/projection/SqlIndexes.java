package org.tallystick.projection;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides which indexes a table has. An index is a list of columns: a list query reads only its page if it compares the first for
 * equality, and is sorted by the others.
 */
final class SqlIndexes {
    private static final String ROW_KEY = "row_key";

    /** The paths of further indexed fields by table id, for the holders, symbols and transfers of tokens. */
    private static final Map<String, List<String>> OF_TOKENS = Map.of(
            "token/balances", List.of("key.asset", "value"),
            "token/assets", List.of("value.symbol"),
            "token/Transferred", List.of("value.asset"),
            "token/Issued", List.of("value.asset"),
            "token/Burned", List.of("value.asset"));

    private SqlIndexes() {}

    /** @param id see {@link SqlTable.Source#id()} */
    static List<List<String>> of(String id, SqlTable table) {
        List<String> paths = OF_TOKENS.getOrDefault(id, List.of());
        List<List<String>> indexes = new ArrayList<>();
        for (SqlColumn field : table.fields()) {
            Optional<String> column = table.columnOf(field);
            if (column.isEmpty()) {
                continue;
            }
            if (paths.indexOf(field.path()) == 0) {
                List<String> columns = new ArrayList<>();
                for (String path : paths) {
                    table.fields().stream()
                            .filter(other -> other.path().equals(path))
                            .forEach(other -> table.columnOf(other).ifPresent(columns::add));
                }
                columns.add(ROW_KEY);
                indexes.add(columns);
            } else if (field.isIndexed()) {
                // An account's events have no bound, and are listed in the order of their keys.
                boolean isAccountOfEvent = table.log() && !field.equals(SqlColumn.TIME);
                indexes.add(isAccountOfEvent ? List.of(column.get(), ROW_KEY) : List.of(column.get()));
            }
        }
        return indexes;
    }
}
