package org.tallystick.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import java.util.Map;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.tallystick.model.Hash;

/** No pool here ever connects. */
class PoolSchemaTest {
    private static HikariDataSource pool(String database, String schema, String initSql) {
        HikariDataSource pool = new HikariDataSource();
        pool.setJdbcUrl("jdbc:" + database + "://127.0.0.1:1/none");
        pool.setAutoCommit(false);
        pool.setSchema(schema);
        pool.setConnectionInitSql(initSql);
        return pool;
    }

    @Test
    @Tag("slow")
    void listsInASchemaThatARollbackUndoesEndTheStart() {
        Hosts.inMemory()
                .withBean(DataSource.class, () -> pool("postgresql", "app", null))
                .run(context -> assertThat(context).getFailure().hasMessageContaining("connection-init-sql"));
    }

    @Test
    void listenersAreRejectedTooAlsoBehindAWrapper() {
        DataSource wrapped = new DelegatingDataSource(pool("postgresql", null, "SET SEARCH_PATH = app"));
        StaticListableBeanFactory beans = new StaticListableBeanFactory(Map.of("source", wrapped));

        assertThatThrownBy(() -> JdbcListenerPositions.of(beans, Hash.ZERO))
                .hasMessageContaining("connection-init-sql");
    }

    @ParameterizedTest
    @CsvSource({
        "postgresql, app, , true, false",
        "postgresql, , , false, false",
        "postgresql, app, COMMIT, false, false",
        "postgresql, , set search_path = app, false, true",
        "h2, app, , false, false"
    })
    void aPoolThatKeepsItsSchemaPasses(
            String database, String schema, String initSql, boolean autoCommit, boolean isolatesInitSql) {
        HikariDataSource pool = pool(database, schema, initSql);
        pool.setAutoCommit(autoCommit);
        pool.setIsolateInternalQueries(isolatesInitSql);

        assertThat(PoolSchema.requireStableSchema(pool)).isSameAs(pool);
    }
}
