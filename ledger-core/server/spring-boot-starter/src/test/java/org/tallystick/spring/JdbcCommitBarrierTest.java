package org.tallystick.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.nio.file.Files;
import java.nio.file.Path;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

class JdbcCommitBarrierTest {
    @TempDir
    private Path directory;

    @Test
    void theH2FileHasEveryEarlierCommit() throws Exception {
        DataSource database = connect("jdbc:h2:FILE;DB_CLOSE_DELAY=-1;WRITE_DELAY=600000", "SA");
        JdbcTemplate sql = new JdbcTemplate(database);
        try {
            sql.execute("create table sale as select 7 as id");

            assertThat(flush(database)).isTrue();

            Files.copy(directory.resolve("app.mv.db"), directory.resolve("app-copy.mv.db"));
        } finally {
            sql.execute("shutdown");
        }
        assertThat(new JdbcTemplate(connect("jdbc:h2:FILE-copy", "SA")).queryForList("select id from sale", Long.class))
                .containsExactly(7L);
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"jdbc:h2:FILE", "jdbc:hsqldb:file:FILE;shutdown=true"})
    void aUserWhoMayNotFlushIsToldWhatToGrant(String url) {
        JdbcTemplate administrator = new JdbcTemplate(connect(url, "SA"));
        administrator.execute("create user SHOP password 'secret'");

        Throwable refusal = catchThrowable(() -> flush(connect(url, "SHOP")));

        assertThat(refusal).hasMessageContaining("the outbox sends nothing");
        administrator.execute(refusal.getMessage().replaceFirst(".*run: ", ""));
        assertThat(flush(connect(url, "SHOP"))).isTrue();
    }

    @Test
    void aDatabaseInMemoryNeedsNoAdministrator() {
        String url = "jdbc:h2:mem:" + directory.getFileName();
        JdbcTemplate administrator = new JdbcTemplate(connect(url + ";DB_CLOSE_DELAY=-1", "SA"));
        administrator.execute("create user SHOP password 'secret'");

        assertThat(flush(connect(url, "SHOP"))).isTrue();

        administrator.execute("shutdown");
    }

    private DataSource connect(String url, String user) {
        return new DriverManagerDataSource(
                url.replace("FILE", directory.resolve("app").toString()), user, "secret");
    }

    private static boolean flush(DataSource database) {
        return new JdbcCommitBarrier(database, () -> new DataSourceTransactionManager(database), () -> {})
                .flush()
                .getAsBoolean();
    }
}
