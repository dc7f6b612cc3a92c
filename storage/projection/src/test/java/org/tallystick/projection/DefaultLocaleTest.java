package org.tallystick.projection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.fixtures.Grants;
import org.tallystick.model.Hash;
import org.tallystick.projection.DerivedRows.Reference;

/** H2's functions follow the default locale: in Turkish, the lower case of I is not i. Other locales have their own digits. */
@Isolated
class DefaultLocaleTest {
    private final Locale original = Locale.getDefault();

    @AfterEach
    void restoreLocale() {
        Locale.setDefault(original);
    }

    @ParameterizedTest
    @ValueSource(strings = {"tr-TR", "ar-EG", "th-TH-u-ca-buddhist-nu-thai"})
    void tablesAreFoundAgainAndGuarded(String locale, TestInfo test) throws SQLException {
        Locale.setDefault(Locale.forLanguageTag(locale));
        DataSource source = InMemoryH2.of(test);
        Reference bills = new Reference("clinic.children", "bill");
        String erased = "'" + "ab".repeat(Hash.SIZE) + "'";
        try (Connection connection = source.getConnection();
                SqlSession sql = new SqlSession(connection, "ledger_", InMemoryH2.TIMEOUT_MS)) {
            sql.execute("create schema clinic; create table clinic.children (bill varchar)");

            for (int start = 0; start < 2; start++) {
                SqlProjection.into(source).schema("lists").createTables(List.of(new Grants()));
                DerivedRows.prepare(sql, List.of(bills));
            }

            sql.execute("insert into ledger_erased values (" + erased + ")");
            assertThatThrownBy(() -> sql.execute("insert into clinic.children values (" + erased + ")"))
                    .hasMessageContaining(ErasureGuard.REJECTION);
            assertThat(sql.hasTable("Lists.Ledger_Position")).isTrue();
        }
    }
}
