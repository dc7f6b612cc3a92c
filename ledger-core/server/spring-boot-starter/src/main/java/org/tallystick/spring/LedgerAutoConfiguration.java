package org.tallystick.spring;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.boot.context.properties.source.UnboundElementsSourceFilter;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.api.bootstrap.LedgerBuilder;
import org.tallystick.contract.Contract;
import org.tallystick.node.ExtensionRegistry;
import org.tallystick.node.NodeApplication;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;
import org.tallystick.node.SettingException;
import org.tallystick.node.internal.JoiningNode;
import org.tallystick.node.internal.ReadinessService;
import org.tallystick.projection.SqlProjection;
import org.tallystick.support.Experimental;

/**
 * Auto-configuration for an embedded node, driven by the {@code tallystick.*} properties. Every {@link Contract} bean registers
 * a typed client and the node's consent to exactly that code.
 */
@AutoConfiguration
@ConditionalOnProperty(name = "tallystick.enabled", matchIfMissing = true)
@Conditional(TenantsAutoConfiguration.IsSingleLedger.class)
@Import({
    CallObservations.class,
    ContractBeans.class,
    ContractReleases.class,
    ControlSockets.OfLedger.class,
    LedgerActivation.class,
    BeanClasses.class,
    LedgerTables.class,
    MigrationHooks.class,
    ListenerWarnings.class,
    LedgerHealth.ForBoot3.class,
    LedgerHealth.ForBoot4.class,
    LedgerMeters.OfLedger.class
})
@Experimental
public final class LedgerAutoConfiguration {
    private static final String PREFIX = StarterProperties.PREFIX;

    @Bean
    NodeSettings ledgerSettings(Environment environment) {
        return settingsIn(environment, Map.of());
    }

    /** Binds the properties to settings, with the given defaults replacing the built-in ones. */
    static NodeSettings settingsIn(Environment environment, Map<Setting, String> defaults) {
        ExtensionRegistry extensions = ExtensionRegistry.discover();
        Binder binder = Binder.get(environment);
        extensions.requireExtensionsFor(
                PREFIX,
                key -> binder.bind(PREFIX + key, Bindable.listOf(String.class)).isBound());
        List<Setting> all = extensions.settings().stream()
                .filter(setting -> !setting.is(Setting.Trait.CLI_ONLY))
                .toList();
        List<String> known = Stream.concat(all.stream(), StarterProperties.ALL.stream())
                .map(Setting::key)
                .map(PREFIX::concat)
                .collect(Collectors.toCollection(ArrayList::new));
        Map<Setting, String> given = new HashMap<>(defaults);
        for (Setting setting : all) {
            binder.bind(PREFIX + setting.key(), Bindable.listOf(String.class))
                    .ifBound(items -> given.put(setting, String.join(",", items)));
        }
        Map<String, String> ofApplication = new HashMap<>();
        for (NodeApplication.Option option :
                new NodeSettings(PREFIX, given, Map.of(), extensions).applicationOptions()) {
            String name = PREFIX + Setting.APPLICATION.key() + "." + option.key();
            known.add(name);
            binder.bind(name, Bindable.listOf(String.class))
                    .ifBound(items -> ofApplication.put(option.key(), String.join(",", items)));
        }
        rejectUnknownProperties(environment, known);
        return new NodeSettings(PREFIX, given, ofApplication, extensions);
    }

    /** Like Spring, ignores environment variables and system properties, which other programs also set. */
    private static void rejectUnknownProperties(Environment environment, List<String> known) {
        ConfigurationPropertyName root = ConfigurationPropertyName.of("tallystick");
        for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
            boolean isOfApplication = new UnboundElementsSourceFilter().apply(source);
            if (isOfApplication && source instanceof IterableConfigurationPropertySource names) {
                names.filter(root::isAncestorOf).forEach(name -> requireKnown(name, known));
            }
        }
    }

    private static void requireKnown(ConfigurationPropertyName name, List<String> known) {
        ConfigurationPropertyName withoutIndex =
                name.isLastElementIndexed() ? name.getParent() : name; // as in peers[0]
        boolean isHeader = ConfigurationPropertyName.of(PREFIX + StarterProperties.CLIENT_HEADERS.key())
                .isAncestorOf(name);
        if (!isHeader && known.stream().map(ConfigurationPropertyName::of).noneMatch(withoutIndex::equals)) {
            throw SettingException.unknown(name.toString(), known);
        }
    }

    @Bean
    @Lazy
    @ConditionalOnMissingBean
    LedgerBuilder ledgerBuilder(
            NodeSettings settings, List<Contract<?>> contracts, ObjectProvider<ControlSockets.Factory> control) {
        LedgerBuilder builder = settings.builder(ContractBeans.unwrap(contracts));
        control.ifAvailable(socket -> builder.service(socket.create(settings)));
        return builder;
    }

    /**
     * Opens after migrations, which may set up its database. Depends on all data sources, so that Spring closes them after the
     * node. It stays in standby until the application has started.
     */
    @Bean
    @ConditionalOnMissingBean
    @DependsOnDatabaseInitialization
    Ledger ledger(
            LedgerBuilder builder,
            NodeSettings settings,
            List<DataSource> databases,
            LedgerTables tables,
            ListenerWarnings listeners,
            LedgerActivation activation,
            List<LedgerCustomizer> customizers) {
        settings.addServices(
                builder.service(listeners)
                        .service(new ReadinessService(
                                new JoiningNode(settings::file, settings::identity, settings::client))),
                tables.projection());
        customizers.forEach(customizer -> customizer.customize(builder));
        activation.holdUntilStarted(builder);
        Ledger ledger = builder.open();
        if (isPrivateToDeveloper(ledger)) {
            ledger.operations().activate();
        }
        return ledger;
    }

    /** Such a node's votes concern nobody else, and the release of its edited contracts precedes the web server's start. */
    private static boolean isPrivateToDeveloper(Ledger ledger) {
        return ledger.genesis().network().equals(NodeSettings.DEVELOPMENT_NETWORK)
                && ledger.config().validators().size() == 1
                && ledger.config()
                        .governance()
                        .filter(governance -> governance.governors().size() > 1)
                        .isEmpty();
    }

    /** Runs last, since a transaction manager can depend on any bean. */
    @Bean
    @ConditionalOnClass(name = {"jakarta.transaction.UserTransaction", "org.springframework.jdbc.core.JdbcTemplate"})
    SmartInitializingSingleton ledgerListsOutsideJta(Ledger ledger, LedgerTables tables, BeanFactory beans) {
        return () -> ledger.service(SqlProjection.class)
                .map(projection -> projection.schema().isEmpty()
                        ? projection.dataSource()
                        : tables.database().orElse(projection.dataSource())) // its schema may not exist yet
                .ifPresent(database -> TransactionManagers.requirePlainPool(
                        database, beans, "declare a SqlProjection bean with a plain pool"));
    }

    @Bean
    @Lazy
    @ConditionalOnMissingBean
    AccountClient ledgerAccount(Ledger ledger, NodeSettings settings) {
        return settings.client(ledger);
    }

    @Bean
    LedgerListeners ledgerListeners(
            ConfigurableListableBeanFactory beans, Ledger ledger, ListenerWarnings warnings, BeanClasses classes) {
        return new LedgerListeners(beans, ledger, warnings, classes);
    }
}
