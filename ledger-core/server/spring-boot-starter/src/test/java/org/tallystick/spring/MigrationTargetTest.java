package org.tallystick.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

class MigrationTargetTest {
    private static final String CREATE_SCHEMA = ";INIT=create schema if not exists town";
    private static final String SELECT_SCHEMA = CREATE_SCHEMA + "\\;set schema town";

    private static DataSource database(String nameAndOptions) {
        return new DriverManagerDataSource("jdbc:h2:mem:migration-place-" + nameAndOptions);
    }

    private static Optional<DataSource> ownerOf(DataSource application, DataSource migrations) throws SQLException {
        return new MigrationTarget(migrations, Optional.empty()).asOwnerOf(application);
    }

    @Test
    void migrationsOwnTheTablesOnlyInTheDatabaseAndSchemaOfTheApplication() throws SQLException {
        DataSource application = database("own");
        DataSource withOtherOptions = database("own;LOCK_TIMEOUT=5000");

        assertThat(ownerOf(application, withOtherOptions)).containsSame(withOtherOptions);
        assertThat(ownerOf(application, application)).isEmpty();
        assertThat(ownerOf(application, database("other"))).isEmpty();
        assertThat(ownerOf(application, database("own" + SELECT_SCHEMA))).isEmpty();
    }

    @Test
    void theSchemaThatTheirToolSelectsIsSelectedForTheTablesToo() throws SQLException {
        MigrationTarget place = new MigrationTarget(database("selected" + CREATE_SCHEMA), Optional.of("TOWN"));

        DataSource owner = place.asOwnerOf(database("selected" + SELECT_SCHEMA)).orElseThrow();

        try (Connection connection = owner.getConnection()) {
            assertThat(connection.getSchema()).isEqualTo("TOWN");
        }
    }
}
