package org.tallystick.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.flywaydb.core.api.callback.Callback;
import org.flywaydb.core.api.callback.Context;
import org.flywaydb.core.api.callback.Event;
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

    /** How the Flyway of Spring Boot 4 declares it. */
    interface GenericCallback<E> {
        boolean supports(E event, Context context);
    }

    @Test
    void theCallbackFitsBothVersionsOfFlyway() {
        MigrationHooks.AroundMigrate around = new MigrationHooks.AroundMigrate(null);
        @SuppressWarnings("unchecked")
        GenericCallback<Event> newer = around.as(GenericCallback.class);

        assertThat(newer.supports(Event.BEFORE_MIGRATE, null)).isTrue();
        assertThat(newer.supports(Event.BEFORE_CLEAN, null)).isFalse();
        assertThat(around.as(Callback.class).supports(Event.AFTER_MIGRATE, null))
                .isTrue();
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
