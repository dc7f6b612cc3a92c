package org.tallystick.projection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import javax.sql.DataSource;
import javax.sql.XADataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;

class DataSourceViewTest {
    private final JdbcDataSource database = new JdbcDataSource();
    private final DataSource view = SchemaView.ofTenant(database, "delft");

    /** A connection of the other data source would lack the tenant's schema. */
    @Test
    void noCallerConnectsPastTheView() throws SQLException {
        assertThat(view.unwrap(DataSource.class)).isSameAs(view);
        assertThat(view.isWrapperFor(JdbcDataSource.class)).isFalse();
        assertThatThrownBy(() -> view.unwrap(JdbcDataSource.class)).isInstanceOf(SQLException.class);
        assertThatThrownBy(() -> view.unwrap(XADataSource.class)).isInstanceOf(SQLException.class);
        assertThatThrownBy(view::createConnectionBuilder).isInstanceOf(SQLFeatureNotSupportedException.class);
    }

    @Test
    void theLoginTimeoutIsThatOfTheDatabase() throws SQLException {
        view.setLoginTimeout(7);

        assertThat(database.getLoginTimeout()).isEqualTo(7);
        assertThat(view.getLoginTimeout()).isEqualTo(7);
    }
}
