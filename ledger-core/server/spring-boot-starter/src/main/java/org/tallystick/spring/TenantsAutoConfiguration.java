package org.tallystick.spring;

import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.tallystick.contract.Contract;
import org.tallystick.node.NodeHost;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;
import org.tallystick.node.SettingException;

/** With {@code tallystick.tenants=true}, opens a {@link NodeHost} instead of the single-ledger beans. */
@AutoConfiguration
@ConditionalOnProperty(name = "tallystick.enabled", matchIfMissing = true)
@Conditional(TenantsAutoConfiguration.HasTenants.class)
@Import({
    CallObservations.class,
    ContractBeans.class,
    ControlSockets.OfHost.class,
    LedgerActivation.class,
    LedgerHealth.OfHostForBoot3.class,
    LedgerHealth.OfHostForBoot4.class,
    LedgerMeters.OfHost.class
})
final class TenantsAutoConfiguration {
    private static final String PROPERTY = "tallystick.tenants";

    static final class HasTenants implements Condition {
        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            return context.getEnvironment().getProperty(PROPERTY, Boolean.class, false)
                    && !new RemoteLedgerAutoConfiguration.HasGateways().matches(context, metadata);
        }
    }

    static final class IsSingleLedger implements Condition {
        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            return !new HasTenants().matches(context, metadata)
                    && !new RemoteLedgerAutoConfiguration.HasGateways().matches(context, metadata);
        }
    }

    /** As for a single ledger, the SQL projection is off by default if the application has no database. */
    @Bean
    NodeSettings hostSettings(Environment environment, List<DataSource> databases) {
        if (environment.getProperty(ContractReleases.PROPERTY, Boolean.class, false)) {
            throw new SettingException("remove " + ContractReleases.PROPERTY + ": with " + PROPERTY
                    + " the governors of each ledger propose its releases");
        }
        return LedgerAutoConfiguration.settingsIn(
                environment, Map.of(Setting.PROJECTION, Boolean.toString(!databases.isEmpty())));
    }

    /** Declared before {@link #nodeHost}, so that it applies only together with that bean. */
    @Bean
    @ConditionalOnMissingBean(NodeHost.class)
    @ConditionalOnClass(name = {"jakarta.transaction.UserTransaction", "org.springframework.jdbc.core.JdbcTemplate"})
    SmartInitializingSingleton hostListsOutsideJta(
            NodeSettings settings, ObjectProvider<DataSource> databases, BeanFactory beans) {
        return () -> {
            if (settings.flag(Setting.PROJECTION)) {
                databases.ifUnique(lists ->
                        TransactionManagers.requirePlainPool(lists, beans, "make a plain pool the primary DataSource"));
            }
        };
    }

    /** Depends on all databases through its settings, so Spring closes them after it. Never lazy, as it might have no dependants. */
    @Bean
    @Lazy(false)
    @ConditionalOnMissingBean
    @DependsOnDatabaseInitialization
    NodeHost nodeHost(
            NodeSettings settings,
            List<Contract<?>> contracts,
            ObjectProvider<DataSource> databases,
            LedgerActivation activation,
            List<LedgerCustomizer> customizers) {
        NodeHost.Builder host = NodeHost.builder(settings);
        ContractBeans.unwrap(contracts).forEach(host::contract);
        customizers.forEach(customizer -> host.customize(customizer::customize));
        if (!settings.flag(Setting.DEVELOPMENT)) {
            host.customize((tenant, node) -> activation.holdUntilStarted(node));
        }
        if (settings.flag(Setting.PROJECTION) && databases.stream().findAny().isPresent()) {
            host.database(HostBeans.withoutInnerTransactionProxy(databases.getIfUnique(() -> {
                throw settings.wrong(Setting.PROJECTION, "it needs one DataSource, or a primary one");
            })));
        }
        return host.open();
    }

    /** A listener does not specify a tenant, so it would never be called. */
    @Bean
    static BeanPostProcessor noLedgerEventListeners() {
        return LedgerListeners.rejectingAll(
                "with " + PROPERTY + ", subscribe in a LedgerService that a LedgerCustomizer adds to each tenant");
    }
}
