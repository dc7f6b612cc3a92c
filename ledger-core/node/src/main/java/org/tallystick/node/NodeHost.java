package org.tallystick.node;

import java.io.IOException;
import java.net.InetSocketAddress;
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
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.slf4j.LoggerFactory;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerBuilder;
import org.tallystick.api.Metrics;
import org.tallystick.contract.Contract;
import org.tallystick.gateway.HttpPort;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.node.internal.SettingsFile;
import org.tallystick.node.internal.tenant.HostLink;
import org.tallystick.node.internal.tenant.HostRef;
import org.tallystick.node.internal.tenant.HostTls;
import org.tallystick.node.internal.tenant.TenantFiles;
import org.tallystick.node.internal.tenant.TenantNames;
import org.tallystick.node.internal.tenant.TenantRecord;
import org.tallystick.node.internal.tenant.TenantRecord.Stage;
import org.tallystick.node.internal.tenant.TenantRegister;
import org.tallystick.node.internal.tenant.UpkeepThreads;

/**
 * Many ledgers of one organisation in one process, its <i>tenants</i>. They share its keys, one port for peers, one for HTTP, and one
 * budget of threads and memory. Each has a directory {@code tenants/NAME} with settings of its own.
 *
 * <p>Safe for use by several threads. Methods that change a tenant block, one at a time for each name, and throw {@link
 * LedgerException} with the reason when they fail. A change is made whole or not at all, also when the process is killed. What remains
 * to be done, and a tenant that does not open, is tried again in the background; {@link #tenants()} has the problem.
 *
 * <p>A name has 1 to 40 of a-z, 0-9 and single dashes between them, and begins with a letter. Another is an {@link
 * IllegalArgumentException}.
 */
public final class NodeHost implements AutoCloseable {
    /** What a tenant is doing. */
    public enum State {
        /** Its ledger is open, with a health of its own. */
        OPEN,
        /** It is being opened, or that has failed and is tried again. */
        OPENING,
        /** Its operator has closed it. */
        SUSPENDED,
        /** It is closed here, and on its way to another host. */
        MOVING,
        /** It is closed for good, and not all of it has been removed yet. */
        DESTROYING
    }

    /**
     * A tenant at one moment.
     *
     * @param health present while its ledger is open
     * @param problem why the last attempt to open, move or destroy it has failed
     */
    public record Tenant(String name, Hash chainId, State state, Optional<Health> health, Optional<String> problem) {
        /** Whether it neither lets calls become final nor was suspended, or has a problem. */
        public boolean needsAttention() {
            return problem.isPresent()
                    || !(state == State.SUSPENDED
                            || health.filter(Health::isRunning).isPresent());
        }

        /** One line for operators. */
        public String describe() {
            String doing =
                    health.map(Health::describe).orElse("It is " + state.name().toLowerCase(Locale.ROOT) + ".");
            return doing + problem.map(text -> " Last attempt: " + text).orElse("");
        }
    }

    /** Configures a host. Not safe for use by several threads. */
    public static final class Builder {
        private final NodeSettings settings;
        private final List<Contract<?>> contracts = new ArrayList<>();
        private final List<BiConsumer<String, LedgerBuilder>> customizers = new ArrayList<>();
        private Optional<DataSource> database = Optional.empty();

        private Builder(NodeSettings settings) {
            this.settings = Objects.requireNonNull(settings, "settings");
        }

        /** Gives every tenant the typed client of a contract, and consent to its code; see {@link LedgerBuilder#contract}. */
        public Builder contract(Contract<?> value) {
            contracts.add(Objects.requireNonNull(value, "contract"));
            return this;
        }

        /** The database for the lists, with a schema {@code ledger_NAME} for each tenant. Without it each has H2 in its directory. */
        public Builder database(DataSource value) {
            database = Optional.of(value);
            return this;
        }

        /** Adds what no setting gives. It gets a tenant's name and builder each time before that opens, for several at once. */
        public Builder customize(BiConsumer<String, LedgerBuilder> customizer) {
            customizers.add(Objects.requireNonNull(customizer, "customizer"));
            return this;
        }

        /**
         * Opens the ports, and all tenants in parallel. Returns when each has opened or failed, or after a minute.
         *
         * @throws LedgerException for a wrong setting or key of the host, or when its directory or a port is in use
         */
        public NodeHost open() {
            Deque<AutoCloseable> opened = new ArrayDeque<>();
            try {
                var additions =
                        new SharedResources.Additions(List.copyOf(contracts), database, List.copyOf(customizers));
                NodeHost host = new NodeHost(settings, additions, opened);
                host.start();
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
    private final Deque<AutoCloseable> opened; // the last one first; guarded by itself
    private final TenantRegister register;
    private final SharedResources resources;
    private final UpkeepThreads threads = new UpkeepThreads();
    private final Tenants tenants;
    private final TenantMoves moves;
    private final HostUpkeep upkeep;
    private final TenantAdmission admission;

    private NodeHost(NodeSettings settings, SharedResources.Additions additions, Deque<AutoCloseable> opened)
            throws IOException {
        this.settings = settings;
        this.opened = opened;
        if (settings.flag(Setting.DEVELOPMENT)) {
            settings.createKeys();
        }
        HostTls tls = new HostTls(settings.identity().nodeKey(), settings.secret(Setting.PASSPHRASE_FILE));
        String address = new PodSettings(settings)
                .read()
                .map(pods -> pods.addressOf(pods.own()))
                .orElse(settings.text(Setting.HOST_LISTEN));
        register = own(TenantRegister.open(settings.file("register"), address));
        resources = own(new SharedResources(settings, additions));
        own(threads);
        tenants = new Tenants(settings, register, resources);
        tenants.files().prepare(register);
        moves = new TenantMoves(tenants, new HostLink(tls, register.self().id()));
        upkeep = new HostUpkeep(tenants, moves, new PodSettings(settings), threads);
        admission = new TenantAdmission(settings, tenants, moves, resources, upkeep::pods);
        own((AutoCloseable) upkeep::closeTenants);
        own(moves.link());
    }

    private <T extends AutoCloseable> T own(T part) {
        opened.push(part);
        return part;
    }

    private void start() throws IOException {
        new NetworkSettings(settings)
                .httpPort()
                .ifPresent(port -> resources.openHttp(port.readyWhen(upkeep::hasStarted)
                        .metrics(this::metrics)
                        .placement(this::httpAddressOf)));
        if (!settings.text(Setting.HOST_LISTEN).isEmpty()) {
            moves.link()
                    .listen(
                            settings.read(Setting.HOST_LISTEN, NetworkSettings::address),
                            threads,
                            new TenantArrivals(tenants, upkeep::pods));
        }
        upkeep.start();
    }

    /** Where the pod to which a name belongs serves HTTP; all pods use the same port. */
    private Optional<InetSocketAddress> httpAddressOf(String name) {
        return upkeep.pods()
                .filter(pods -> !pods.isHomeOf(name))
                .map(pods -> InetSocketAddress.createUnresolved(
                        NetworkSettings.address(pods.addressOf(pods.homeOf(name)))
                                .getHostString(),
                        new NetworkSettings(settings)
                                .httpAddress()
                                .orElseThrow()
                                .getPort()));
    }

    /** Starts the configuration of a host in the directory of some settings. The caller closes them after the host. */
    public static Builder builder(NodeSettings settings) {
        return new Builder(settings);
    }

    /**
     * Founds a ledger from a template, and opens it. Every founder does the same on its own host. May be repeated.
     *
     * @param founders names of the template's members, this host's organisation among them
     * @param own the tenant's settings by their keys; {@code peers} is the founders' addresses unless it is given
     * @return the chain id, for the founders to compare
     * @see #add
     */
    public Hash found(String name, LedgerTemplate template, Collection<String> founders, Map<String, String> own) {
        return admission.found(name, template, founders, own);
    }

    /**
     * Adds the ledger of a genesis, and opens it. A repetition changes no setting. It is refused if this host has had that ledger, or another
     * pod has; so all pods must run. If the directory of a stopped node of that ledger is in the tenant's place, it becomes the
     * tenant; its file of settings gets those of {@code own} that it lacks. A tenant that was added stays, also if it does not open.
     *
     * @param own the tenant's settings by their keys, such as {@code peers}, {@code gateway.readers} and {@code quota-mb}
     * @return the chain id
     */
    public Hash add(String name, Genesis genesis, Map<String, String> own) {
        return admission.add(name, genesis, own, draft -> {});
    }

    /** The same with a store from a backup. It is refused if the tenant's directory exists; {@link #restore} is for that. */
    public Hash add(String name, Genesis genesis, Map<String, String> own, Path backup) {
        if (Files.exists(tenants.files().of(name))) {
            throw new LedgerException(name + " has a directory here already, and the backup was not read; use restore");
        }
        return admission.add(name, genesis, own, draft -> TenantFiles.prepareRestore(draft, backup, genesis));
    }

    /** The ledger of a tenant while it is open. Ask for it each time: one that is reopened is another. Never close it. */
    public Optional<Ledger> ledger(String name) {
        return tenants.open(name).map(TenantSlot.Open::ledger);
    }

    /** The settings with which a tenant is open, and so its account. The host closes them. */
    public Optional<NodeSettings> settings(String name) {
        return tenants.open(name).map(TenantSlot.Open::settings);
    }

    /** All tenants of this host, by name. Does not block. */
    public List<Tenant> tenants() {
        return register.tenants().stream().map(this::statusOf).toList();
    }

    /** One tenant of this host. Does not block. */
    public Optional<Tenant> tenant(String name) {
        return register.named(name).map(this::statusOf);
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

    /** The number of the pod to which a name belongs; empty if this host is in no set of pods. */
    public Optional<Integer> podOf(String name) {
        return upkeep.pods().map(pods -> pods.homeOf(name));
    }

    /** The values in a tenant's own file of settings, by their keys. */
    public Map<String, String> configuration(String name) {
        recordOf(name);
        return tenants.settingsOf(name).ownValues();
    }

    /** Replaces a tenant's own settings, and reopens it with them. One that was open keeps its settings if the new ones are wrong. */
    public void configure(String name, Map<String, String> own) {
        admission.check(name, own);
        tenants.change(name, slot -> {
            tenants.files().requirePresent(recordOf(name)); // or the new file would pass for the tenant
            Optional<Map<String, String>> working = slot.open().map(open -> configuration(name));
            try {
                reopenWith(slot, own);
            } catch (SettingException wrong) {
                if (working.isPresent()) {
                    reopenWith(slot, working.get());
                }
                throw wrong;
            }
            slot.retryNow(); // a move may have waited for a declared loss
        });
    }

    private void reopenWith(TenantSlot slot, Map<String, String> own) throws IOException {
        SettingsFile.write(tenants.files().of(slot.name), own);
        slot.close();
        tenants.reporting(slot, tenants::settle);
    }

    /** Closes a tenant, and keeps it closed across restarts and moves. Its files stay. */
    public void suspend(String name) {
        tenants.change(name, slot -> record(slot, recordHere(name).withSuspended(true)));
    }

    /** Opens a tenant that was suspended, or has failed to open. */
    public void resume(String name) {
        tenants.change(name, slot -> record(slot, recordHere(name).withSuspended(false)));
    }

    /**
     * Replaces a tenant's blocks and state by a backup of {@code ledger.operations().backup}, and reopens it. A backup that cannot
     * be used changes nothing. Attachments stay, and so do the votes unless the ledger has always had one validator.
     */
    public void restore(String name, Path backup) {
        tenants.change(name, slot -> {
            recordHere(name);
            tenants.noteValidators(slot);
            try (NodeSettings tenant = settings.ofTenant(name)) {
                TenantFiles.prepareRestore(tenants.files().of(name), backup, tenant.genesis());
            } finally {
                if (tenants.files().hasPreparedRestore(name)) { // also after a failure, or later blocks would be lost
                    slot.close();
                }
            }
            tenants.reporting(slot, tenants::settle);
        });
    }

    /**
     * Moves a tenant with its votes, attachments and settings to another host that has the same node key and passphrase. It is closed
     * while its files travel. After a failure it is either open here, or {@link State#MOVING} until that host answers. A schema in the
     * host's database stays where it is.
     *
     * @param address HOST:PORT of that host's {@code host.listen}; for a tenant that is moving, its receiver's new address
     */
    public void move(String name, String address) {
        NetworkSettings.address(address);
        if (upkeep.pods().isPresent()) {
            throw new LedgerException("pods place their tenants themselves; change the number of pods instead");
        }
        tenants.change(name, slot -> {
            TenantRecord tenant = recordOf(name);
            if (tenant.stage() == Stage.LEAVING) {
                HostRef receiver = new HostRef(tenant.holder().id(), address);
                TenantRecord redirected = tenant.in(Stage.LEAVING, tenant.generation(), receiver);
                register.put(redirected);
                tenants.reporting(slot, locked -> moves.handOver(locked, redirected));
            } else {
                TenantRecord here = recordHere(name);
                tenants.reporting(slot, locked -> moves.move(locked, here, address));
            }
        });
    }

    /**
     * Removes a tenant for good: its store, votes, attachments with their keys, and schema. The host keeps the chain id, and never
     * takes that ledger again. Backups, and the other members' copies, are not touched.
     *
     * @throws LedgerException if its directory, store or attachments are absent, as when its volume is not mounted
     */
    public void destroy(String name) {
        tenants.change(name, slot -> {
            boolean isRepeated = recordOf(name).stage() == Stage.DESTROYING;
            if (!isRepeated) {
                tenants.files().requireWhole(recordHere(name));
            }
            record(slot, recordOf(name).in(Stage.DESTROYING));
        });
    }

    private void record(TenantSlot slot, TenantRecord next) throws IOException {
        register.put(next);
        tenants.reporting(slot, tenants::settle);
    }

    private TenantRecord recordOf(String name) {
        return register.named(TenantNames.require(name))
                .orElseThrow(() -> new LedgerException("this host has no tenant " + name
                        + podOf(name)
                                .map(pod -> "; that name belongs to the pod " + pod)
                                .orElse("")));
    }

    private TenantRecord recordHere(String name) {
        TenantRecord tenant = recordOf(name);
        if (tenant.stage() != Stage.HERE) {
            throw new LedgerException(
                    name + " cannot be changed now. " + statusOf(tenant).describe());
        }
        return tenant;
    }

    /** What needs an operator's attention apart from single tenants, each in English sentences. Does not block. */
    public List<String> warnings() {
        return Stream.concat(
                        upkeep.warnings().stream(), resources.http().stream().flatMap(port -> port.warnings().stream()))
                .toList();
    }

    /** The number of tenants in each state, and of those that need attention. Each ledger has figures of its own. */
    public List<Metrics.Series> metrics() {
        List<Tenant> all = tenants();
        List<Metrics.Series> series = new ArrayList<>();
        for (State state : State.values()) {
            long count = all.stream().filter(tenant -> tenant.state() == state).count();
            Map<String, String> labels = Map.of("state", state.name().toLowerCase(Locale.ROOT));
            series.add(gauge("tallystick_tenants", "Tenants of this host", labels, count));
        }
        long troubled = all.stream().filter(Tenant::needsAttention).count();
        series.add(gauge("tallystick_tenants_troubled", "Tenants that need attention", Map.of(), troubled));
        return series;
    }

    private static Metrics.Series gauge(String family, String help, Map<String, String> labels, long value) {
        return new Metrics.Series(family, Metrics.MetricType.GAUGE, help, "", labels, (double) value);
    }

    /** HOST:PORT on which the peers of all tenants connect. */
    public String listenAddress() {
        return resources.listenAddress();
    }

    /** HOST:PORT to which other hosts {@link #move} tenants; empty without {@code host.listen}. */
    public Optional<String> moveAddress() {
        return moves.link().listenAddress();
    }

    /** The address under which a tenant's page is {@code ledgers/NAME/}; empty without {@code gateway.listen}. */
    public Optional<URI> uri() {
        return resources.http().map(HttpPort::uri);
    }

    /** Closes all tenants, and returns when ports, files and threads are released. A move goes on at the next start. Idempotent. */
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
                    LoggerFactory.getLogger(NodeHost.class).warn("a part of the host cannot be closed", e);
                }
            }
        }
    }
}
