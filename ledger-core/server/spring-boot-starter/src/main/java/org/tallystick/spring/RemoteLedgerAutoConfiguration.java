package org.tallystick.spring;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.tallystick.api.AccountClient;
import org.tallystick.api.LedgerClient;
import org.tallystick.api.TrustFile;
import org.tallystick.client.RemoteLedger;
import org.tallystick.contract.Contract;
import org.tallystick.model.AccountId;
import org.tallystick.model.LedgerException;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;
import org.tallystick.node.SettingException;

/** With {@code tallystick.client.gateways}, provides a {@link RemoteLedger} instead of a node. */
@AutoConfiguration
@ConditionalOnProperty(name = "tallystick.enabled", matchIfMissing = true)
@Conditional(RemoteLedgerAutoConfiguration.HasGateways.class)
@Import({
    CallObservations.class,
    ContractBeans.class,
    BeanClasses.class,
    ListenerWarnings.class,
    LedgerMeters.OfClient.class
})
final class RemoteLedgerAutoConfiguration {
    private static final String PROPERTY = StarterProperties.PREFIX + StarterProperties.CLIENT_GATEWAYS.key();

    static final class HasGateways implements Condition {
        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            return !StarterProperties.list(context.getEnvironment(), StarterProperties.CLIENT_GATEWAYS)
                    .isEmpty();
        }
    }

    @Bean
    NodeSettings ledgerClientSettings(Environment environment) {
        for (Setting ofNode : List.of(Setting.TENANTS, StarterProperties.PROPOSE_RELEASES)) {
            if (Boolean.parseBoolean(StarterProperties.text(environment, ofNode))) {
                throw new SettingException("remove " + StarterProperties.PREFIX + ofNode.key() + ": with " + PROPERTY
                        + " there is no node");
            }
        }
        return LedgerAutoConfiguration.settingsIn(environment, Map.of());
    }

    /** A client without a key reads what the gateways make public. A key that is configured must exist. */
    @Bean
    @ConditionalOnMissingBean(LedgerClient.class)
    RemoteLedger remoteLedger(
            NodeSettings settings,
            List<Contract<?>> contracts,
            Environment environment,
            Optional<CallObservations> observations) {
        String[] gateways = StarterProperties.list(environment, StarterProperties.CLIENT_GATEWAYS)
                .toArray(String[]::new);
        RemoteLedger.Builder client = builder(settings, environment);
        checked(settings, StarterProperties.CLIENT_GATEWAYS, () -> client.gateways(gateways));
        ContractBeans.unwrap(contracts).forEach(contract -> contract.asRecords().ifPresent(client::contract));
        if (settings.given().containsKey(Setting.ACCOUNT) || settings.hasKey(Setting.ACCOUNT)) {
            settings.read(
                    Setting.ACCOUNT_ID,
                    id -> id.isEmpty()
                            ? client.signIn(settings.account())
                            : client.signIn(AccountId.fromHex(id), List.of(settings.account())));
        }
        observations.ifPresent(present -> client.accountDecorator(present::observe));
        if (StarterProperties.flag(environment, StarterProperties.CLIENT_ALLOW_STALE_READS)) {
            client.allowStaleReads();
        }
        if (StarterProperties.flag(environment, StarterProperties.CLIENT_UNVERIFIED_READS)) {
            client.unverifiedReads();
        }
        if (StarterProperties.flag(environment, StarterProperties.CLIENT_TRUST_GATEWAYS)) {
            client.trustGateways();
        }
        client.headers(StarterProperties.map(environment, StarterProperties.CLIENT_HEADERS));
        return checked(settings, StarterProperties.CLIENT_HEADERS, client::connect); // it validates them
    }

    private static RemoteLedger.Builder builder(NodeSettings settings, Environment environment) {
        String file = StarterProperties.text(environment, StarterProperties.CLIENT_TRUST_FILE);
        String chainId = StarterProperties.text(environment, StarterProperties.CLIENT_CHAIN_ID);
        if (file.isEmpty() && chainId.isEmpty()) {
            throw settings.wrong(
                    StarterProperties.CLIENT_TRUST_FILE,
                    "a client needs a copy of " + TrustFile.NAME + " from the directory of a member's node");
        } else if (file.isEmpty()) {
            return checked(settings, StarterProperties.CLIENT_CHAIN_ID, () -> RemoteLedger.builder(chainId));
        } else if (!chainId.isEmpty()) {
            throw new SettingException("remove " + StarterProperties.PREFIX + StarterProperties.CLIENT_CHAIN_ID.key()
                    + ": the trust file names the ledger");
        }
        try {
            return RemoteLedger.builder(TrustFile.load(Path.of(file)));
        } catch (LedgerException | InvalidPathException e) {
            throw settings.wrong(StarterProperties.CLIENT_TRUST_FILE, e.getMessage());
        }
    }

    private static <T> T checked(NodeSettings settings, Setting property, Supplier<T> use) {
        try {
            return use.get();
        } catch (IllegalArgumentException e) {
            throw settings.wrong(property, e.getMessage());
        }
    }

    /** Is observed even if the application declares the {@link RemoteLedger} itself. */
    @Bean
    @Lazy
    @ConditionalOnMissingBean
    AccountClient remoteLedgerAccount(
            LedgerClient ledger, NodeSettings settings, Optional<CallObservations> observations) {
        AccountClient account = settings.client(ledger);
        return observations.map(present -> present.observe(ledger, account)).orElse(account);
    }

    @Bean
    LedgerListeners ledgerListeners(
            ConfigurableListableBeanFactory beans,
            LedgerClient ledger,
            ListenerWarnings warnings,
            BeanClasses classes) {
        return new LedgerListeners(beans, ledger, warnings, classes);
    }
}
