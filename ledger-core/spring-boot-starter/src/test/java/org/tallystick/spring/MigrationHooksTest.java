package org.tallystick.spring;

import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.springframework.boot.jdbc.init.DataSourceScriptDatabaseInitializer;
import org.springframework.boot.sql.init.DatabaseInitializationSettings;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

class MigrationHooksTest {
    @Test
    void scriptsThatAreSwitchedOffAskForNoTables() {
        assertThatThrownBy(() -> prepareWithoutTables("always")).hasMessageContaining("LedgerTables");
        assertThatNoException().isThrownBy(() -> prepareWithoutTables("never"));
    }

    private static void prepareWithoutTables(String mode) {
        try (GenericApplicationContext context = new GenericApplicationContext()) {
            TestPropertyValues.of("spring.sql.init.mode=" + mode, "spring.sql.init.data-locations=rows.sql")
                    .applyTo(context);
            context.refresh();
            Object scripts = new DataSourceScriptDatabaseInitializer(
                    new DriverManagerDataSource(), new DatabaseInitializationSettings());
            MigrationHooks.ledgerTablesBeforeInitializers(context).postProcessBeforeInitialization(scripts, "scripts");
        }
    }
}
