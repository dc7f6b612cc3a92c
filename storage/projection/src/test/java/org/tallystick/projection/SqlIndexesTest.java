package org.tallystick.projection;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.api.Projection.Comparison;
import org.tallystick.api.Projection.Filter;
import org.tallystick.api.Projection.Selection;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.model.Hash;
import org.tallystick.schema.decoder.SchemaDecoder;

/** The lists that the block explorer shows of tokens read only their page in H2. */
class SqlIndexesTest {
    private static final String COMMON = Hash.ZERO.toHex();
    private static final String ID = "lpad(cast(x as varchar), 64, '0')";
    private static final String ROWS = "cast(x as binary(8)), X'00', 1 from system_range(1, 300)";

    private SqlSession sql;
    private Map<String, SqlTable> tables;

    @BeforeEach
    void fill(TestInfo test) throws SQLException {
        sql = new SqlSession(InMemoryH2.of(test).getConnection(), "ledger_", InMemoryH2.TIMEOUT_MS);
        tables = SqlCatalog.prepare(
                sql, List.of(new SchemaDecoder(new TokenContract().codec().schema())));
        String common = "'" + COMMON + "', ";
        insert("balances", "asset, account, amount", common + ID + ", mod(x, 3)");
        insert("assets", "id, symbol", ID + ", concat('S', x)");
        insert(
                "transferred_events",
                "asset, from_, to_, transaction_id, transaction_sender, block_time",
                common.repeat(5) + "current_timestamp");
    }

    private void insert(String table, String columns, String values) throws SQLException {
        sql.execute("insert into ledger_token_" + table + " (" + columns + ", row_key, row_value, block_height) select "
                + values + ", " + ROWS);
    }

    @AfterEach
    void dropDatabase() throws SQLException {
        sql.connection().close();
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
        balances,    key.asset,    COMMON, value,       true
        balances,    key.account,  RARE,   ,            false
        balances,    ,             ,       key.account, false
        assets,      value.symbol, S299,   ,            false
        Transferred, value.from,   COMMON, ,            true
        Transferred, value.to,     COMMON, ,            true
        Transferred, value.asset,  COMMON, ,            true
        Transferred, value.asset,  RARE,   ,            true
        """)
    void aListReadsOnlyItsPage(String name, String field, String value, String order, boolean descending)
            throws SQLException {
        List<Filter> where = field == null
                ? List.of()
                : List.of(new Filter(
                        field, Comparison.EQ, value.replace("COMMON", COMMON).replace("RARE", "0".repeat(63) + "7")));
        Selection selection = new Selection(
                TokenContract.ID, name, where, Optional.ofNullable(order), descending, Optional.empty(), 5);
        SqlSelect select = new SqlSelect(sql, tables.get("token/" + name), selection);

        String statement = select.statement(1);
        String plan = sql.query(
                        "explain analyze " + statement,
                        row -> row.getString(1),
                        select.parameters().toArray())
                .get(0);

        assertThat(Pattern.compile("scanCount: (\\d+)").matcher(plan).results())
                .as(plan)
                .isNotEmpty()
                .allMatch(count -> Integer.parseInt(count.group(1)) <= 10);
    }
}
