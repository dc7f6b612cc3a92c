package org.tallystick.spring;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.env.Environment;
import org.tallystick.api.AccountClient;
import org.tallystick.api.ContractRefs;
import org.tallystick.api.Ledger;
import org.tallystick.contract.Contract;
import org.tallystick.internal.common.runtime.SystemRuntime;
import org.tallystick.model.ContractCode;
import org.tallystick.model.LedgerException;
import org.tallystick.model.SafeText;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;
import org.tallystick.node.SettingException;
import org.tallystick.node.internal.DevelopmentReleases;
import org.tallystick.node.internal.ReleaseProposer;
import org.tallystick.node.internal.setup.ChangedContracts;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.support.BackgroundTask;
import org.tallystick.support.Backoff;
import org.tallystick.support.RetryPolicy;
import org.tallystick.support.TaskWarnings;
import org.tallystick.support.internal.Throwables;

/**
 * Releases new versions of contract beans on-chain.
 *
 * <ul>
 * <li>On a development ledger, startup waits until they are active, and fails if they cannot be activated.
 * <li>Otherwise, startup fails for {@linkplain ChangedContracts an edit without a new version number}.
 * <li>With {@link #PROPERTY}, a background thread proposes or approves them until the proposal passes. It
 *     begins when the application is ready.
 * </ul>
 */
final class ContractReleases implements SmartLifecycle {
    static final String PROPERTY = "tallystick.propose-releases";

    private static final ChangedContracts.Remedies REMEDIES =
            new ChangedContracts.Remedies("and start with " + PROPERTY + "=true", "remove its bean");
    private static final Duration INTERVAL = Duration.ofSeconds(2);
    private static final Duration INTERVAL_AFTER_FAILURE = Duration.ofSeconds(30);

    /** Lower than the listener and web server phases, since both use the contracts. */
    private static final int PHASE = DEFAULT_PHASE - 8_192;

    private final Ledger ledger;
    private final NodeSettings settings;
    private final List<Contract<?>> beans;
    private final ObjectProvider<AccountClient> account;
    private final LedgerActivation activation;
    private final boolean proposes;
    private volatile Optional<Run> run = Optional.empty();

    /** The proposer thread for one start/stop cycle. */
    private record Run(BackgroundTask task, NodeRuntime threads) {}

    ContractReleases(
            Ledger ledger,
            NodeSettings settings,
            List<Contract<?>> beans,
            ObjectProvider<AccountClient> account,
            LedgerActivation activation,
            Environment environment) {
        this.activation = activation;
        this.ledger = ledger;
        this.settings = settings;
        this.beans = beans;
        this.account = account;
        this.proposes = Binder.get(environment).bind(PROPERTY, Boolean.class).orElse(false);
    }

    @Override
    public void start() {
        if (isDevelopmentLedger()) {
            releaseNow();
            return;
        }
        ChangedContracts changed = new ChangedContracts(ledger, settings);
        changed.reject(ContractBeans.unwrap(beans), REMEDIES);
        changed.rejectInApplication();
        if (proposes) {
            if (ledger.genesis().governance().isEmpty()) {
                throw new SettingException("remove " + PROPERTY + ": this ledger has no governors");
            }
            ReleaseProposer proposer = new ReleaseProposer(ledger, account.getObject(), codes());
            run = Optional.of(stepUntilDecided(proposer));
        }
    }

    /** The setting alone is not enough: it may be left over in an application that has joined a real network. */
    private boolean isDevelopmentLedger() {
        return settings.flag(Setting.DEVELOPMENT)
                && ledger.genesis().network().equals(NodeSettings.DEVELOPMENT_NETWORK)
                && developmentReleases().obstacle().isEmpty();
    }

    private List<ContractCode> codes() {
        return ContractBeans.unwrap(beans).stream()
                .flatMap(contract -> ContractRefs.of(contract).code().stream())
                .toList();
    }

    private DevelopmentReleases developmentReleases() {
        return new DevelopmentReleases(ledger, account.getObject());
    }

    private void releaseNow() {
        try {
            developmentReleases().release(ContractBeans.unwrap(beans));
        } catch (LedgerException e) {
            throw new SettingException("fix the contract, as its release has failed: " + reasonOf(e)
                    + ". For an empty ledger instead, delete the directory " + settings.path(Setting.DIRECTORY)
                    + " and the ledger's SQL tables");
        }
    }

    private Run stepUntilDecided(ReleaseProposer proposer) {
        TaskWarnings warnings = ledger.operations().taskWarnings();
        NodeRuntime threads = new SystemRuntime("tallystick", warnings);
        RetryPolicy policy = RetryPolicy.of(
                Backoff.fixed(INTERVAL_AFTER_FAILURE),
                failure ->
                        "The release of this application's contracts is delayed: " + SafeText.line(reasonOf(failure)));
        BackgroundTask task = BackgroundTask.builder(policy, threads, threads.serial("releases"))
                .reportTo(warnings)
                .build(() -> ledger.health().isRunning() && proposer.step() ? BackgroundTask.UNTIL_WOKEN : INTERVAL);
        activation.whenReady(task::wake);
        return new Run(task, threads);
    }

    private static String reasonOf(Throwable failure) {
        Throwable cause = Throwables.unwrap(failure);
        return cause.getMessage() == null ? cause.toString() : cause.getMessage();
    }

    @Override
    public void stop() {
        run.ifPresent(last -> {
            last.task().close();
            last.threads().close();
        });
        run = Optional.empty();
    }

    @Override
    public boolean isRunning() {
        return run.isPresent();
    }

    @Override
    public int getPhase() {
        return PHASE;
    }
}
