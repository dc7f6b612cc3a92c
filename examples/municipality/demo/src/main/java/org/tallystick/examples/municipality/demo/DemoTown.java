package org.tallystick.examples.municipality.demo;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.tallystick.api.Ledger;
import org.tallystick.api.bootstrap.LedgerBuilder;
import org.tallystick.application.ApplicationClient;
import org.tallystick.application.Operation;
import org.tallystick.contract.Call;
import org.tallystick.contract.Contract;
import org.tallystick.contract.Query;
import org.tallystick.contract.governance.Change;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.crypto.Signer;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.TownSubject;
import org.tallystick.examples.municipality.app.TownApplication;
import org.tallystick.examples.municipality.app.TownApplication.AboutTown;
import org.tallystick.examples.municipality.schemes.SchemesPart.ListSchemes;
import org.tallystick.model.Validator;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;
import org.tallystick.node.cluster.LocalCluster;
import org.tallystick.support.AtomicFiles;
import org.tallystick.support.GitIgnore;

/**
 * A local demo network: one node and standalone node directory for each organisation in a {@link DemoTopology}. Has all
 * governor keys and a shared clock. Thread-safe, provided that threads start and stop different nodes.
 */
public final class DemoTown implements AutoCloseable {
    /** The organisation that runs the schemes, and the prefix of their names. */
    public static final String TOWN = "municipality";

    /** The second custodian of all dossiers. */
    public static final String NEIGHBOUR = "neighbour";

    /** A validator and governor that also provides maternity care in a region. Its node always runs in this JVM. */
    public static final String FOUNDATION = "foundation";

    /** The organisation that runs the application to audit the town. */
    public static final String AUDITOR = "auditor";

    /** The names of the town's benefits officers. */
    public static final List<String> OFFICERS = List.of("Olga Visser", "Omar Haddad", "Otto de Wit");

    /** The names of the town's certificate officers. */
    public static final List<String> CERTIFICATE_OFFICERS = List.of("Carla Dijkstra", "Cem Yilmaz", "Chris van Loon");

    /** The names of the town's poll officers. */
    public static final List<String> POLL_OFFICERS = List.of("Paula Veenstra", "Pieter Roos", "Priya Ramdin");

    /** The name of the auditor's only staff member. */
    public static final String AUDITOR_NAME = "Anna Kuiper";

    /** The account from which the town pays. */
    public static final String IBAN = "NL69TEST0000000001";

    /** The subdirectory where libraries extract their native code, which a killed process leaves behind. */
    public static final String NATIVE = "native";

    /** What the town keeps beside the directories of its nodes and the files of their cluster. */
    private static final List<String> OWN_ENTRIES =
            List.of("lock", SharedClock.FILE, NATIVE, "brand", "bank-connector", "print-service");

    /** A Wednesday morning, well clear of day, month and year boundaries and of daylight saving changes. */
    private static final Instant START_TIME = Instant.parse("2026-05-13T07:00:00Z");

    private final Path directory;
    private final DemoTopology topology;
    private final Set<String> inProcesses;
    private final FileChannel lock;
    private final SharedClock clock;
    private final DemoBootstrap bootstrap;
    private final LocalCluster cluster;
    private final FakeFinanceServer finance;
    private final FakeBankConnector bankConnector;
    private final FakePopulation population = new FakePopulation(this::now);
    private final FakeRegisterServer registerServer;
    private final FakePrintService printService;
    private final Map<String, NodeSettings> settings = new ConcurrentHashMap<>();
    private final Map<String, URI> gateways = new ConcurrentHashMap<>();
    private final Map<String, DemoOrganisation> organisations = new ConcurrentHashMap<>();
    private final Map<String, ApplicationClient> visitors = new ConcurrentHashMap<>();
    private final Map<String, Runnable> launchers = new ConcurrentHashMap<>();
    private volatile Optional<DemoAnchoring> anchoring = Optional.empty();

    /**
     * A town with {@link DemoTopology#BENEFITS_ONLY}. Starts nothing.
     *
     * @param processes whether each node but the foundation's gets a process of its own
     */
    public DemoTown(Path directory, boolean processes) throws IOException {
        this(directory, DemoTopology.BENEFITS_ONLY, processes ? Set.of(TOWN, NEIGHBOUR, AUDITOR) : Set.of());
    }

    /**
     * Creates the network, or resumes the one in the directory. Starts no nodes.
     *
     * @param inProcesses the organisations whose nodes get a process of their own; never the foundation
     */
    public DemoTown(Path directory, DemoTopology topology, Set<String> inProcesses) throws IOException {
        this.directory = Files.createDirectories(directory.toAbsolutePath());
        this.topology = topology;
        this.inProcesses = Set.copyOf(inProcesses);
        this.lock =
                FileChannel.open(this.directory.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            if (lock.tryLock() == null) {
                throw new IOException("another process is running the town in " + directory + "; stop it first");
            }
            GitIgnore.directory(this.directory, OWN_ENTRIES, topology.ids()::contains);
            this.clock = new SharedClock(this.directory);
            this.bootstrap = DemoBootstrap.in(this.directory, topology, clock.instant());
            this.cluster = bootstrap.cluster();
            this.printService = new FakePrintService(this);
            this.bankConnector = new FakeBankConnector(this.directory.resolve("bank-connector"));
            this.finance = new FakeFinanceServer(0);
            this.registerServer = new FakeRegisterServer(population);
        } catch (IOException | RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    /** Starts a town in this JVM. A new town always starts at the same simulated time, so tests do not depend on when they run. */
    public static DemoTown start(Path directory) throws IOException {
        return start(directory, DemoTopology.BENEFITS_ONLY);
    }

    private static DemoTown start(Path directory, DemoTopology topology) throws IOException {
        if (!SharedClock.existsIn(directory)) {
            new SharedClock(Files.createDirectories(directory)).advance(Duration.between(Instant.now(), START_TIME));
        }
        DemoTown town = new DemoTown(directory, topology, Set.of());
        try {
            town.open(step -> {});
            return town;
        } catch (RuntimeException e) {
            town.close();
            throw e;
        }
    }

    /** Starts any topology in a temporary directory, for tests. It is closed and deleted when the JVM exits. */
    public static DemoTown startTemporary(DemoTopology topology) {
        try {
            DemoTown town = start(Files.createTempDirectory("town"), topology);
            Runtime.getRuntime().addShutdownHook(new Thread(town::closeAndDelete));
            return town;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void closeAndDelete() {
        close();
        try {
            AtomicFiles.deleteTree(directory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Completes network creation, starts all nodes, and waits until they serve requests. Reports each step as it starts. */
    public void open(Consumer<StartupStep> progress) {
        openWithout(List.of(), progress);
    }

    /** Like {@link #open}, but leaves some members, which neither validate nor run the application, for a later {@link #start}. */
    public void openWithout(List<String> latecomers, Consumer<StartupStep> progress) {
        progress.accept(StartupStep.SETTINGS);
        topology.ids().parallelStream().forEach(name -> bootstrap.install(name, home(name)));
        finance.connect(this);
        registerServer.connect(this);
        printService.connect();
        connectBank();
        if (topology.equals(DemoTopology.ALL_SUBJECTS)) {
            bootstrap.linkPages(this::home);
        }
        if (topology.hasPolls()) {
            bootstrap.linkRelays(this::home);
        }
        progress.accept(StartupStep.NODES);
        topology.ids().parallelStream()
                .filter(name -> !latecomers.contains(name))
                .forEach(this::start);
        if (topology.member(TOWN).subjects().contains(TownSubject.BENEFITS)) {
            new Takeover(directory).depositKeys(home(TOWN));
        }
        progress.accept(StartupStep.CONSENSUS);
        cluster.awaitRunning(topology.ids().indexOf(FOUNDATION));
        DemoResident.addAll(
                population, Town.day(Instant.ofEpochMilli(ledger().genesis().timestamp())));
        progress.accept(StartupStep.MANDATES);
        DemoRetry.DEFAULT.run(this::grantMandates);
        progress.accept(StartupStep.WEB_UI);
        DemoRetry.DEFAULT.run(() -> {
            topology.withApplication().parallelStream().forEach(this::awaitServing);
            catchUp();
        });
    }

    private void grantMandates() {
        bootstrap.admitMembers(ledger());
        for (String name : topology.withApplication().stream().sorted().toList()) { // the auditor's node comes first
            bootstrap.grantMandate(ledger(), name, settings.get(name));
        }
        finishTakeover();
        anchoring.ifPresent(DemoAnchoring::grantMandate);
    }

    private void connectBank() {
        try {
            set(TOWN, Map.of("application.bank.folder", bankConnector.folder().toString()));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot connect the fake bank", e);
        }
    }

    /** The connector of the town's bank. It gets files only under a standing order. */
    public FakeBankConnector bankConnector() {
        return bankConnector;
    }

    /** Enables the HTTP gateway on nodes without an application. Call before {@link #open}. */
    public void enableAllGateways() throws IOException {
        for (String name : topology.ids()) {
            if (!topology.member(name).hasApplication()) {
                set(name, Map.of(Setting.GATEWAY_LISTEN.key(), "127.0.0.1:" + cluster.reservePort()));
            }
        }
    }

    /**
     * Lets the town's node, which must run in this JVM, anchor the ledger. Call it before {@link #open}.
     *
     * @param certificateLife of the fake authority's certificates, at most two years and a month
     */
    public DemoAnchoring anchorEvery(Duration interval, Duration certificateLife) throws IOException {
        DemoAnchoring made = new DemoAnchoring(this, interval, certificateLife);
        made.install();
        anchoring = Optional.of(made);
        return made;
    }

    /** Changes the settings of an organisation's node, effective from its next start. */
    public void set(String organisation, Map<String, String> values) throws IOException {
        DemoTownNode.set(home(organisation), values);
    }

    /** Starts a member's node and has the governors make it replace a validator, which continues as an observer. */
    public void replaceValidator(String leaving, String coming) {
        Validator successor = cluster.validator(topology.ids().indexOf(coming));
        start(coming);
        decide(new Change.ReplaceValidator(
                cluster.validator(topology.ids().indexOf(leaving)).key(), successor));
        DemoWait.await(coming + " to validate", () -> {
            node(coming)
                    .governance()
                    .readiness(Duration.ofMinutes(10))
                    .ifPresent(ready -> ledger().account(governorKey(FOUNDATION))
                            .callForOutcome(new GovernanceContract.Ready(ready))
                            .join());
            return ledger().config().validators().validators().contains(successor);
        });
    }

    /** Returns the organisations whose nodes are running. */
    public List<String> running() {
        return topology.ids().stream().filter(settings::containsKey).toList();
    }

    /** An organisation's node, if it runs in this JVM. */
    public Ledger node(String organisation) {
        return cluster.node(topology.ids().indexOf(organisation));
    }

    /** Returns the town's root directory. */
    public Path directory() {
        return directory;
    }

    /** The directory of an organisation's node. */
    public Path home(String organisation) {
        Takeover takeover = new Takeover(directory);
        return organisation.equals(TOWN) && takeover.hasSuccessor()
                ? takeover.successor()
                : directory.resolve(organisation);
    }

    /**
     * Stops the town's node and starts a successor at the same address, as {@code docs/run-a-town.md} describes. The old
     * directory is left unchanged. Returns when the successor is serving; {@link #open} completes an interrupted takeover.
     *
     * @throws IOException if there is a successor already
     */
    public void takeOver() throws IOException {
        Takeover takeover = new Takeover(directory);
        if (takeover.hasSuccessor()) {
            throw new IOException("the neighbour has taken over already");
        }
        stop(TOWN);
        takeover.prepareSuccessor(
                ledger(), cluster.identity(topology.ids().indexOf(TOWN)).nodeId());
        start(TOWN);
        finishTakeover();
        awaitServing(TOWN);
        catchUp();
    }

    private void finishTakeover() {
        new Takeover(directory)
                .letVote(() -> cluster.decideThrough(
                        ledger(), new Change.SetParameters(ledger().config().parameters())));
    }

    /** Starts or restarts an organisation's node. It is not ready immediately; see {@link #awaitServing}. */
    public void start(String organisation) {
        stop(organisation);
        int index = topology.ids().indexOf(organisation);
        try {
            NodeSettings node = DemoTownNode.settingsIn(home(organisation));
            settings.put(organisation, node);
            if (!node.text(Setting.GATEWAY_LISTEN).isEmpty()) {
                gateways.put(organisation, URI.create("http://" + node.text(Setting.GATEWAY_LISTEN)));
            }
            boolean needsTypedClients =
                    organisation.equals(FOUNDATION) && node.application().isEmpty();
            generateMissingKeys(node, organisation);
            if (launchers.containsKey(organisation)) {
                launchers.remove(organisation).run();
            } else if (inProcesses.contains(organisation)) {
                cluster.spawn(index, DemoTownNode.command(home(organisation)));
            } else {
                List<Contract<?>> typed = needsTypedClients ? new TownApplication().contracts() : List.of();
                LedgerBuilder builder = DemoTownNode.builder(node, clock(), typed);
                anchoring.filter(any -> organisation.equals(TOWN)).ifPresent(own -> builder.service(own.newService()));
                cluster.start(index, builder);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot start the node of " + organisation, e);
        }
    }

    /** Leaves the next start of a node to the caller, for example with other jars. The caller must also stop it. */
    void startNextWith(String organisation, Runnable launcher) {
        launchers.put(organisation, launcher);
    }

    /** A node generates keys only before its first start, and must not race with this JVM, which also needs them. */
    private void generateMissingKeys(NodeSettings node, String organisation) {
        node.application().stream()
                .flatMap(application -> application.signers().stream())
                .filter(name -> !name.equals("pin") || organisation.equals(TOWN))
                .filter(name -> !Files.exists(home(organisation).resolve(name + ".p12")))
                .forEach(name -> node.applicationValues().orElseThrow().signer(name));
    }

    /** Stops an organisation's node. A child process is killed without warning. */
    public void stop(String organisation) {
        cluster.kill(topology.ids().indexOf(organisation));
        Optional.ofNullable(settings.remove(organisation)).ifPresent(NodeSettings::close);
    }

    /** Blocks until an organisation's application serves queries from its SQL projection. */
    public void awaitServing(String organisation) {
        if (topology.member(organisation).subjects().contains(TownSubject.BENEFITS)) {
            visitorAt(organisation).call(new ListSchemes());
        } else {
            heightAt(organisation);
        }
    }

    ApplicationClient visitorAt(String organisation) {
        return visitors.computeIfAbsent(organisation, name -> clientAt(name, key("visitor")));
    }

    /** The financial systems of the organisations with agreements. They run in this JVM. */
    public FakeFinanceServer finance() {
        return finance;
    }

    /** The contents of the town's population register, which this JVM serves. */
    public FakePopulation population() {
        return population;
    }

    /** The e-mail that the organisations have sent. */
    public DemoMail mail() {
        return new DemoMail(directory.resolve(DemoBootstrap.MAIL_FOLDER));
    }

    /** The print service of all organisations, from which residents get their letters. */
    public FakePrintService printService() {
        return printService;
    }

    /** Returns the network topology. */
    public DemoTopology topology() {
        return topology;
    }

    /** One of the organisations that run the application. */
    public DemoOrganisation organisation(String id) {
        return organisations.computeIfAbsent(id, name -> new DemoOrganisation(this, topology.member(name)));
    }

    /** The foundation's node, with typed clients for all contracts. */
    public Ledger ledger() {
        return node(FOUNDATION);
    }

    /** Waits until the foundation's node and all running applications reach the highest current height among them. */
    public void catchUp() {
        List<LongSupplier> heights =
                new ArrayList<>(List.of(() -> ledger().head().height()));
        topology.withApplication().stream()
                .filter(settings::containsKey)
                .forEach(name -> heights.add(() -> heightAt(name)));
        long highest = heights.stream().mapToLong(LongSupplier::getAsLong).max().orElseThrow();
        heights.forEach(height -> DemoWait.await("block " + highest, () -> height.getAsLong() >= highest));
    }

    long heightAt(String organisation) {
        return visitorAt(organisation).call(new AboutTown()).height();
    }

    /** Queries the foundation's node, once it has {@linkplain #catchUp caught up}. */
    public <R> R query(Query<R> query) {
        catchUp();
        return ledger().query(query).join();
    }

    /** Has three of the four governors approve a proposal with the calls. */
    public void decide(Call<?>... calls) {
        cluster.decideThrough(ledger(), calls);
        catchUp();
    }

    /** Has one governor upload a contract version and three release it. Returns once it is active. */
    public void release(Contract<?> contract) {
        cluster.releaseThrough(ledger(), contract);
    }

    /** Returns the clock shared by all nodes. */
    public Clock clock() {
        return clock.withZone(ZoneOffset.UTC);
    }

    /** Advances the clock of all nodes. */
    public void advance(Duration by) {
        clock.advance(by);
    }

    /** Returns the current time on the shared clock. */
    public Instant now() {
        return clock.instant();
    }

    /** The town's day. */
    public LocalDate today() {
        return Town.day(now());
    }

    /** Derives a key for the given purpose, stable across restarts of this town. */
    public PrivateKey key(String use) {
        return cluster.accountKey(use);
    }

    /** The key of an organisation's governor. */
    public PrivateKey governorKey(String organisation) {
        return bootstrap.governorKey(organisation);
    }

    /** Returns the town's {@code service}, {@code sign-in} or {@code pin} key, to simulate its theft. */
    public Signer signer(String name) {
        return settings.get(TOWN).applicationValues().orElseThrow().signer(name);
    }

    /** Returns the base URI of the town's gateway. The web UI is under {@code /app/}. */
    public URI uri() {
        return gateways.get(TOWN);
    }

    /** The gateway of an organisation that has one. */
    public URI uri(String organisation) {
        return gateways.get(organisation);
    }

    /** The auditor's gateway. */
    public URI auditorUri() {
        return gateways.get(AUDITOR);
    }

    /** Returns a client for the town's application. */
    public ApplicationClient client(Signer key) {
        return clientAt(TOWN, key);
    }

    /** Returns a client for an organisation's application. */
    public ApplicationClient clientAt(String organisation, Signer key) {
        return new ApplicationClient(gateways.get(organisation), ledger().chainId(), key, clock());
    }

    /** Returns a client for one of the {@link #OFFICERS}, with a session valid for at least an hour. */
    public ApplicationClient officer(int index) {
        return organisation(TOWN).staff(OFFICERS.get(index));
    }

    /** Like {@link #officer}, for one of the {@link #CERTIFICATE_OFFICERS}. */
    public ApplicationClient certificateOfficer(int index) {
        return organisation(TOWN).staff(Town.CERTIFICATE_OFFICER, index);
    }

    /** Like {@link #officer}, for one of the {@link #POLL_OFFICERS}. */
    public ApplicationClient pollOfficer(int index) {
        return organisation(TOWN).staff(Town.POLL_OFFICER, index);
    }

    /** Returns a client for the auditor on the auditor's node, with a session valid for at least an hour. */
    public ApplicationClient auditor() {
        return organisation(AUDITOR).staff(AUDITOR_NAME);
    }

    /** The first benefits officer prepares an order, and the second approves it; see {@link DemoOrganisation#carryOut}. */
    public <R> R carryOut(Operation.Write<R> operation) {
        return carryOut(Town.OFFICER, operation);
    }

    /** The town's first staff member with the role prepares an order, and the second approves it. */
    public <R> R carryOut(String role, Operation.Write<R> operation) {
        DemoOrganisation town = organisation(TOWN);
        return DemoOrganisation.carryOut(town.staff(role, 0), town.staff(role, 1), operation);
    }

    @Override
    public void close() {
        topology.ids().forEach(this::stop);
        cluster.close();
        finance.close();
        bankConnector.close();
        registerServer.close();
        try {
            lock.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
