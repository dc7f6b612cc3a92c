package org.tallystick.node;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.api.Metrics;
import org.tallystick.api.TrustFile;
import org.tallystick.api.bootstrap.LedgerBuilder;
import org.tallystick.contract.Contract;
import org.tallystick.gateway.bootstrap.HttpPort;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.node.internal.JoinCheckpoint;
import org.tallystick.node.internal.tenant.HostExecutors;
import org.tallystick.node.internal.tenant.HostLink;
import org.tallystick.node.internal.tenant.HostRef;
import org.tallystick.node.internal.tenant.HostTls;
import org.tallystick.node.internal.tenant.TenantFiles;
import org.tallystick.node.internal.tenant.TenantNames;
import org.tallystick.node.internal.tenant.TenantRecord;
import org.tallystick.node.internal.tenant.TenantRecord.Stage;
import org.tallystick.node.internal.tenant.TenantRegistry;
import org.tallystick.support.Experimental;
import org.tallystick.support.TaskWarnings;
import org.tallystick.support.ThrottledLogger;

/**
 * Multi-tenant host: runs many ledgers of one organisation, its <i>tenants</i>, in one process.
 *
 * <p>Tenants share the host's keys, one peer-to-peer port, one HTTP port, and one thread and memory budget. Each has a
 * directory {@code tenants/NAME} with its own settings.
 *
 * <p>Thread-safe. Methods that change a tenant block, are serialised per name, and throw {@link LedgerException} on failure.
 * Changes are atomic, even if the process is killed. Unfinished work and tenants that fail to open are retried in the
 * background; {@link #tenants()} reports the error.
 *
 * <p>A name has 1 to 40 characters (a-z, 0-9 and single inner dashes) and starts with a letter. Any other name causes an
 * {@link IllegalArgumentException}.
 */
public final class NodeHost implements AutoCloseable {
    /** Lifecycle state of a tenant. */
    public enum State {
        /** The ledger is open and reports its own health. */
        OPEN,
        /** Opening, or waiting to retry after a failure to open. */
        OPENING,
        /** Closed by the operator. */
        SUSPENDED,
        /** Closed here and migrating to another host. */
        MOVING,
        /** Permanently closed; deletion is not yet complete. */
        DESTROYING
    }

    /** Snapshot of a tenant's status. Immutable. */
    public static final class Tenant {
        private final String name;
        private final Hash chainId;
        private final State state;
        private final Optional<Health> health;
        private final Optional<String> problem;

        private Tenant(String name, Hash chainId, State state, Optional<Health> health, Optional<String> problem) {
            this.name = name;
            this.chainId = chainId;
            this.state = state;
            this.health = health;
            this.problem = problem;
        }

        /** The tenant's name on this host. */
        public String name() {
            return name;
        }

        /** The id of its ledger. */
        public Hash chainId() {
            return chainId;
        }

        /** Where it is in its life cycle. */
        public State state() {
            return state;
        }

        /** Present while its ledger is open. */
        public Optional<Health> health() {
            return health;
        }

        /** Why the last attempt to open, move or destroy it has failed. */
        public Optional<String> problem() {
            return problem;
        }

        /** Returns whether the tenant has an error, or cannot finalise calls although it is not suspended. */
        public boolean needsAttention() {
            return problem.isPresent()
                    || !(state == State.SUSPENDED
                            || health.filter(Health::isRunning).isPresent());
        }

        /** Returns a one-line summary for operators. */
        public String describe() {
            String doing =
                    health.map(Health::describe).orElse("It is " + state.name().toLowerCase(Locale.ROOT) + ".");
            return doing + problem.map(text -> " Last attempt: " + text).orElse("");
        }
    }

    /** Builder for a host. Not thread-safe. */
    public static final class Builder {
        private final NodeSettings settings;
        private final List<Contract<?>> contracts = new ArrayList<>();
        private final List<BiConsumer<String, LedgerBuilder>> customizers = new ArrayList<>();
        private Optional<DataSource> database = Optional.empty();
        private Supplier<List<Metrics.Series>> extraMetrics = List::of;

        private Builder(NodeSettings settings) {
            this.settings = Objects.requireNonNull(settings, "settings");
        }

        /** Registers a contract's typed client and consents to its code for every tenant; see {@link LedgerBuilder#contract}. */
        public Builder contract(Contract<?> value) {
            contracts.add(Objects.requireNonNull(value, "contract"));
            return this;
        }

        /**
         * Sets the SQL projection database, with a schema {@code ledger_NAME} per tenant. By default, each tenant uses H2 in
         * its directory.
         */
        public Builder database(DataSource value) {
            database = Optional.of(value);
            return this;
        }

        /**
         * Adds a customiser that receives a tenant's name and builder before each opening. It is called concurrently for
         * different tenants.
         */
        public Builder customize(BiConsumer<String, LedgerBuilder> customizer) {
            customizers.add(Objects.requireNonNull(customizer, "customizer"));
            return this;
        }

        /**
         * Adds series, such as the {@link ProcessMetrics}, to {@code /metrics} of the host's HTTP port. They appear once, without
         * the label {@code ledger}. The supplier is called on a thread of the port.
         */
        public Builder metrics(Supplier<List<Metrics.Series>> supplier) {
            extraMetrics = Objects.requireNonNull(supplier, "supplier");
            return this;
        }

        /**
         * Binds the ports and opens all tenants in parallel. Returns once every tenant has opened or failed, or after one
         * minute.
         *
         * @throws LedgerException if a host setting or key is invalid, or the host's directory or a port is in use
         */
        public NodeHost open() {
            Deque<AutoCloseable> opened = new ArrayDeque<>();
            try {
                var additions =
                        new SharedResources.Additions(List.copyOf(contracts), database, List.copyOf(customizers));
                NodeHost host = new NodeHost(settings, additions, opened);
                host.start(extraMetrics);
                return host;
            } catch (IOException e) {
                closeAll(opened);
                throw new LedgerException("the host cannot use " + settings.path(Setting.DIRECTORY) + ": " + e, e);
            } catch (RuntimeException | Error e) {
                closeAll(opened);
                throw e;
            }
        }
    }

    private final NodeSettings settings;
    private final Deque<AutoCloseable> opened; // in reverse opening order; guarded by itself
    private final TenantRegistry registry;
    private final SharedResources resources;
    private final HostExecutors threads = new HostExecutors();
    private final Tenants tenants;
    private final TenantMigrationSender migrationSender;
    private final TenantReconciler reconciler;
    private final TenantAdmission admission;

    private NodeHost(NodeSettings settings, SharedResources.Additions additions, Deque<AutoCloseable> opened)
            throws IOException {
        this.settings = settings;
        this.opened = opened;
        if (settings.flag(Setting.DEVELOPMENT)) {
            settings.createKeys();
        }
        HostTls tls = new HostTls(settings.identity().nodeKey(), settings.secret(Setting.PASSPHRASE_FILE));
        NodeGitIgnore.write(settings);
        registry = own(TenantRegistry.open(settings.file("register"), settings.text(Setting.HOST_LISTEN)));
        resources = own(new SharedResources(settings, additions));
        own(threads);
        tenants = new Tenants(settings, registry, resources);
        tenants.files().prepare(registry);
        migrationSender = new TenantMigrationSender(
                tenants, new HostLink(tls, registry.self().id()));
        reconciler = new TenantReconciler(tenants, migrationSender, threads);
        admission = new TenantAdmission(settings, tenants, resources);
        own((AutoCloseable) reconciler::closeTenants);
        own(migrationSender.link());
    }

    private <T extends AutoCloseable> T own(T part) {
        opened.push(part);
        return part;
    }

    private void start(Supplier<List<Metrics.Series>> extraMetrics) throws IOException {
        new NetworkSettings(settings)
                .httpPort()
                .ifPresent(port -> resources.openHttp(port.readyWhen(reconciler::hasStarted)
                        .metrics(() -> Stream.concat(metrics().stream(), extraMetrics.get().stream())
                                .toList())));
        if (!settings.text(Setting.HOST_LISTEN).isEmpty()) {
            migrationSender
                    .link()
                    .listen(
                            settings.read(Setting.HOST_LISTEN, NetworkSettings::address),
                            threads,
                            new TenantMigrationReceiver(tenants));
        }
        reconciler.start();
    }

    /** Returns a builder for a host in the settings' directory. The caller must close the settings after the host. */
    public static Builder builder(NodeSettings settings) {
        return new Builder(settings);
    }

    /**
     * Creates a ledger from a template and opens it. Every initial member does the same on its own host. Idempotent.
     *
     * @param initialMembers names of the template's members, this host's organisation among them
     * @param own the tenant's settings by their keys; {@code peers} is the initial members' addresses unless it is given
     * @return the chain id, for the initial members to compare
     * @see #add
     */
    public Hash createTenant(
            String name, LedgerTemplate template, Collection<String> initialMembers, Map<String, String> own) {
        return admission.createFromTemplate(name, template, initialMembers, own);
    }

    /**
     * Adds and opens the ledger of a genesis. Repeating the call changes no setting. Fails if this host has previously hosted that
     * ledger. Other hosts are not asked: add a ledger to only one of an organisation's hosts, or its validator can equivocate. If
     * the tenant directory contains a stopped node of that ledger, it is adopted, and missing settings are added from
     * {@code own}. The tenant remains registered even if it fails to open.
     *
     * @param own the tenant's settings by their keys, such as {@code peers}, {@code gateway.readers} and {@code quota-mb}
     * @return the chain id
     */
    public Hash add(String name, Genesis genesis, Map<String, String> own) {
        return admission.add(name, genesis, own, draft -> {});
    }

    /**
     * Like {@link #add(String, Genesis, Map)}, with a member's trust file. The tenant follows only a chain that passes through its
     * checkpoint, and does not vote before.
     */
    public Hash add(String name, TrustFile trust, Map<String, String> own) {
        return admission.add(name, trust.genesis(), own, draft -> new JoinCheckpoint(draft).saveIfJoining(trust));
    }

    /**
     * Adds a ledger and restores its store from a backup. Fails if the tenant's directory exists; use {@link #restore} in that
     * case.
     */
    public Hash add(String name, Genesis genesis, Map<String, String> own, Path backup) {
        if (Files.exists(tenants.files().of(name))) {
            throw new LedgerException(name + " has a directory here already, and the backup was not read; use restore");
        }
        return admission.add(name, genesis, own, draft -> {
            try (NodeSettings tenant = tenants.settingsOf(name).with(own)) {
                TenantFiles.prepareRestore(draft, genesis, target -> tenant.restore(backup, target, genesis));
            }
        });
    }

    /** Returns a tenant's ledger while it is open. Do not close or cache it: reopening creates a new instance. */
    public Optional<Ledger> ledger(String name) {
        return tenants.open(name).map(TenantSlot.Open::ledger);
    }

    /** Returns the settings of an open tenant, which give access to its account. The host closes them. */
    public Optional<NodeSettings> settings(String name) {
        return tenants.open(name).map(TenantSlot.Open::settings);
    }

    /** Returns all tenants on this host, sorted by name. Does not block. */
    public List<Tenant> tenants() {
        return registry.tenants().stream().map(this::statusOf).toList();
    }

    /** Looks up a tenant on this host. Does not block. */
    public Optional<Tenant> tenant(String name) {
        return registry.named(name).map(this::statusOf);
    }

    private Tenant statusOf(TenantRecord tenant) {
        Optional<Health> health = tenants.slot(tenant.name()).health();
        State whileHere = tenant.suspended() ? State.SUSPENDED : State.OPENING;
        State state = switch (tenant.stage()) {
            case HERE -> health.isPresent() ? State.OPEN : whileHere;
            case LEAVING, MOVED, AWAY -> State.MOVING;
            case DESTROYING, DESTROYED -> State.DESTROYING;
        };
        return new Tenant(
                tenant.name(),
                tenant.chain(),
                state,
                health,
                tenants.slot(tenant.name()).problem());
    }

    /** Returns the entries of a tenant's settings file. */
    public Map<String, String> configuration(String name) {
        recordOf(name);
        return tenants.settingsOf(name).ownValues();
    }

    /** Replaces a tenant's own settings and reopens it. An open tenant keeps its old settings if the new ones are invalid. */
    public void configure(String name, Map<String, String> own) {
        admission.check(name, own);
        tenants.change(name, slot -> {
            tenants.files().requirePresent(recordOf(name)); // otherwise the new file would hide a missing volume
            Optional<Map<String, String>> working = slot.open().map(open -> configuration(name));
            try {
                reopenWith(slot, own);
            } catch (SettingException wrong) {
                if (working.isPresent()) {
                    reopenWith(slot, working.get());
                }
                throw wrong;
            }
            slot.retryNow(); // a migration may be waiting for a loss declaration
        });
    }

    private void reopenWith(TenantSlot slot, Map<String, String> own) throws IOException {
        SettingsFile.write(tenants.files().of(slot.name), own);
        slot.close();
        tenants.runAndRecordOutcome(slot, tenants::reconcile);
    }

    /** Closes a tenant and keeps it closed across restarts and migrations. Its files are retained. */
    public void suspend(String name) {
        tenants.change(name, slot -> record(slot, recordHere(name).withSuspended(true)));
    }

    /** Opens a tenant that was suspended, or has failed to open. */
    public void resume(String name) {
        tenants.change(name, slot -> record(slot, recordHere(name).withSuspended(false)));
    }

    /**
     * Restores a tenant's blocks and state from a backup created by {@code ledger.operations().backup}, and reopens it. Nothing
     * changes if the backup is unusable. Attachments are retained, as are the votes unless the ledger was created with one
     * validator. If no peer has the later blocks, the tenant votes only after their loss is declared; its health gives the code.
     */
    public void restore(String name, Path backup) {
        tenants.change(name, slot -> {
            recordHere(name);
            try (NodeSettings tenant = settings.ofTenant(name)) {
                Genesis genesis = tenant.genesis();
                TenantFiles.prepareRestore(
                        tenants.files().of(name), genesis, target -> tenant.restore(backup, target, genesis));
            } finally {
                if (tenants.files().hasPreparedRestore(name)) { // even after a failure, or later blocks would be lost
                    slot.close();
                }
            }
            tenants.runAndRecordOutcome(slot, tenants::reconcile);
        });
    }

    /**
     * Migrates a tenant with its votes, attachments and settings to another host that has the same node key and passphrase. The
     * tenant is closed during the transfer. After a failure it is either open here, or {@link State#MOVING} until the receiver
     * responds. Its schema in the host's database is not moved.
     *
     * @param address HOST:PORT of that host's {@code host.listen}; for a tenant that is moving, its receiver's new address
     */
    public void move(String name, String address) {
        NetworkSettings.address(address);
        tenants.change(name, slot -> {
            TenantRecord tenant = recordOf(name);
            if (tenant.stage() == Stage.LEAVING) {
                HostRef receiver = new HostRef(tenant.holder().id(), address);
                TenantRecord redirected = tenant.in(Stage.LEAVING, tenant.generation(), receiver);
                registry.put(redirected);
                tenants.runAndRecordOutcome(slot, locked -> migrationSender.handOver(locked, redirected));
            } else {
                TenantRecord here = recordHere(name);
                tenants.runAndRecordOutcome(slot, locked -> migrationSender.move(locked, here, address));
            }
        });
    }

    /**
     * Permanently deletes a tenant's store, votes, attachments with their keys, and schema. The host records the chain id and
     * never accepts that ledger again. Backups and other members' copies are not affected.
     *
     * @throws LedgerException if its directory, store or attachments are absent, as when its volume is not mounted
     */
    public void destroy(String name) {
        tenants.change(name, slot -> {
            boolean isRepeated = recordOf(name).stage() == Stage.DESTROYING;
            if (!isRepeated) {
                tenants.files().requireAllVolumes(recordHere(name));
                MirrorDirectory.requirePresent(
                        tenants.settingsOf(name), recordOf(name).chain());
            }
            record(slot, recordOf(name).in(Stage.DESTROYING));
        });
    }

    private void record(TenantSlot slot, TenantRecord next) throws IOException {
        registry.put(next);
        tenants.runAndRecordOutcome(slot, tenants::reconcile);
    }

    private TenantRecord recordOf(String name) {
        return registry.named(TenantNames.require(name))
                .orElseThrow(() -> new LedgerException("this host has no tenant " + name));
    }

    private TenantRecord recordHere(String name) {
        TenantRecord tenant = recordOf(name);
        if (tenant.stage() != Stage.HERE) {
            throw new LedgerException(
                    name + " cannot be changed now. " + statusOf(tenant).describe());
        }
        return tenant;
    }

    /** Returns host-level operator warnings, in English. Does not block. */
    public List<String> warnings() {
        return Stream.of(
                        reconciler.warnings().stream(),
                        taskWarnings().list().stream(),
                        resources.http().stream().flatMap(port -> port.warnings().stream()))
                .flatMap(Function.identity())
                .toList();
    }

    /** Returns the collector for background tasks that serve the whole host. Its warnings are among the {@link #warnings()}. */
    @Experimental
    public TaskWarnings taskWarnings() {
        return threads.warnings();
    }

    /** Returns gauges of the tenants in each state and of those that need attention. Each ledger has its own metrics. */
    public List<Metrics.Series> metrics() {
        List<Tenant> all = tenants();
        List<Metrics.Series> series = new ArrayList<>();
        for (State state : State.values()) {
            long count = all.stream().filter(tenant -> tenant.state() == state).count();
            series.add(Metrics.Series.of(
                    "tallystick_tenants",
                    "Tenants of this host",
                    count,
                    "state",
                    state.name().toLowerCase(Locale.ROOT)));
        }
        long troubled = all.stream().filter(Tenant::needsAttention).count();
        series.add(Metrics.Series.of("tallystick_tenants_troubled", "Tenants that need attention", troubled));
        return series;
    }

    /** Returns the peer-to-peer HOST:PORT shared by all tenants. */
    public String listenAddress() {
        return resources.listenAddress();
    }

    /** HOST:PORT to which other hosts {@link #move} tenants; empty without {@code host.listen}. */
    public Optional<String> moveAddress() {
        return migrationSender.link().listenAddress();
    }

    /** Returns the base URI; a tenant's block explorer is at {@code ledgers/NAME/}. Empty without {@code gateway.listen}. */
    public Optional<URI> uri() {
        return resources.http().map(HttpPort::uri);
    }

    /**
     * Closes all tenants, and returns when ports, files and threads are released. Migrations resume at the next start.
     * Idempotent.
     */
    @Override
    public void close() {
        closeAll(opened);
    }

    private static void closeAll(Deque<AutoCloseable> parts) {
        synchronized (parts) {
            while (!parts.isEmpty()) {
                try {
                    parts.pop().close();
                } catch (Exception e) {
                    ThrottledLogger.of(NodeHost.class).warn("failed to close a host component", e);
                }
            }
        }
    }
}
