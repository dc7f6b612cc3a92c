package org.tallystick.spring;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Optional;
import java.util.stream.Stream;
import org.flywaydb.core.api.callback.Callback;
import org.flywaydb.core.api.callback.Context;
import org.flywaydb.core.api.callback.Event;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.tallystick.api.Ledger;

/** Creates the ledger's tables before migrations, SQL scripts and JPA validation run. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnMissingBean(Ledger.class)
final class MigrationHooks {
    private static final String LIQUIBASE = "liquibase.integration.spring.SpringLiquibase";
    private static final String JPA = "org.springframework.orm.jpa.AbstractEntityManagerFactoryBean";
    private static final String SCRIPTS = "org.springframework.boot.sql.init.AbstractScriptDatabaseInitializer";

    @Bean
    static BeanPostProcessor ledgerTablesBeforeInitializers(ApplicationContext context) {
        return new BeanPostProcessor() {
            @Override
            public Object postProcessBeforeInitialization(Object bean, String name) {
                if (migrates(bean, context)) {
                    context.getBean(LedgerTables.class).create(targetOf(bean));
                } else if (HostBeans.isA(bean, JPA)) {
                    context.getBean(LedgerTables.class).create(Optional.empty());
                }
                return bean;
            }

            @Override
            public Object postProcessAfterInitialization(Object bean, String name) {
                if (migrates(bean, context)) {
                    context.getBean(LedgerTables.class).afterMigrations(targetOf(bean));
                }
                return bean;
            }
        };
    }

    private static Optional<MigrationTarget> targetOf(Object bean) {
        return HostBeans.dataSourceOf(bean).map(source -> new MigrationTarget(source, HostBeans.defaultSchemaOf(bean)));
    }

    private static boolean migrates(Object bean, ApplicationContext context) {
        return HostBeans.isA(bean, LIQUIBASE) || (HostBeans.isA(bean, SCRIPTS) && runsScripts(context));
    }

    private static boolean runsScripts(ApplicationContext context) {
        String mode = Binder.get(context.getEnvironment())
                .bind("spring.sql.init.mode", String.class)
                .orElse("embedded");
        return !mode.equalsIgnoreCase("never") && (hasScript("schema", context) || hasScript("data", context));
    }

    /** Every JDBC application has the script initialiser bean; one without scripts can start while its database is unavailable. */
    private static boolean hasScript(String kind, ApplicationContext context) {
        Binder properties = Binder.get(context.getEnvironment());
        String platform =
                properties.bind("spring.sql.init.platform", String.class).orElse("all");
        return context.getResource("classpath:" + kind + ".sql").exists()
                || context.getResource("classpath:" + kind + "-" + platform + ".sql")
                        .exists()
                || properties
                        .bind("spring.sql.init." + kind + "-locations", Bindable.listOf(String.class))
                        .isBound();
    }

    /** Flyway rejects a non-empty schema on its first run, so the tables are created just after that check. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.flywaydb.core.api.callback.Callback")
    @ConditionalOnMissingBean(Ledger.class)
    static class ForFlyway {
        @Bean
        Callback ledgerTablesCallback(LedgerTables tables) {
            return new AroundMigrate(tables).as(Callback.class);
        }
    }

    /**
     * The Flyway callback, dispatched by method name. Spring Boot 4's Flyway declares the event parameter as a type variable,
     * so no compiled class is compatible with both versions.
     */
    record AroundMigrate(LedgerTables tables) implements InvocationHandler {
        <T> T as(Class<T> callbackType) {
            return callbackType.cast(
                    Proxy.newProxyInstance(callbackType.getClassLoader(), new Class<?>[] {callbackType}, this));
        }

        @Override
        public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
            return switch (method.getName()) {
                case "supports" -> arguments[0] == Event.BEFORE_MIGRATE || arguments[0] == Event.AFTER_MIGRATE;
                case "canHandleInTransaction" -> true;
                case "handle" -> {
                    handle((Event) arguments[0], (Context) arguments[1]);
                    yield null;
                }
                case "getCallbackName", "toString" -> "tallystick";
                case "equals" -> proxy == arguments[0];
                case "hashCode" -> System.identityHashCode(proxy);
                default -> InvocationHandler.invokeDefault(proxy, method, arguments);
            };
        }

        private void handle(Event event, Context context) {
            var configuration = context.getConfiguration();
            Optional<String> schema = Optional.ofNullable(configuration.getDefaultSchema())
                    .or(() -> Stream.of(configuration.getSchemas()).findFirst());
            Optional<MigrationTarget> migrations = Optional.ofNullable(configuration.getDataSource())
                    .map(source -> new MigrationTarget(source, schema));
            if (event == Event.BEFORE_MIGRATE) {
                tables.create(migrations);
            } else {
                tables.afterMigrations(migrations);
            }
        }
    }
}
