package org.tallystick.examples.municipality.demo;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.api.GenesisFile;
import org.tallystick.api.Ledger;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.Call;
import org.tallystick.contract.Contract;
import org.tallystick.contract.Deposit;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.accounts.AccountsContract;
import org.tallystick.contract.attachments.AttachmentRecords;
import org.tallystick.contract.attachments.AttachmentsContract;
import org.tallystick.contract.governance.Change;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contracts.entitlement.Entitlement;
import org.tallystick.crypto.Identity;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.crypto.Sha256;
import org.tallystick.examples.municipality.Casework;
import org.tallystick.examples.municipality.IdentityService;
import org.tallystick.examples.municipality.PrintedCodes;
import org.tallystick.examples.municipality.TownNode;
import org.tallystick.gateway.HttpGateway;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.Parameters;
import org.tallystick.model.PublicKey;
import org.tallystick.node.cluster.LocalCluster;

/** Four organisations on this machine, each with a node, an application and a directory. It holds the keys of all governors. */
public final class MadeUpTown implements AutoCloseable {
    static final String IBAN = MadeUpPeople.iban(1);
    static final String NEIGHBOUR = "neighbour";
    static final String FOUNDATION = "foundation";
    static final String AUDITOR = "auditor";
    static final List<String> ORGANISATIONS = List.of(Casework.TOWN, NEIGHBOUR, FOUNDATION, AUDITOR);

    /** In the order in which they vote, so that the other three decide without the municipality. */
    private static final List<String> GOVERNORS = List.of(FOUNDATION, NEIGHBOUR, AUDITOR, Casework.TOWN);

    /** Seven years after the end of the last right. */
    private static final int RETENTION_DAYS = 9 * 366;

    private static final Duration READING_PERIOD = Duration.ofDays(20 * 365);

    final Path directory;
    private final boolean processes;
    private final SharedClock clock;
    private final LocalCluster cluster;
    private final Map<String, TownNode> settings = new ConcurrentHashMap<>();
    private final String seed;
    private volatile Ledger ledger;

    /** @param processes whether each node but the foundation's gets a process of its own */
    public MadeUpTown(Path directory, boolean processes) throws IOException {
        this.directory = Files.createDirectories(directory.toAbsolutePath());
        this.processes = processes;
        this.clock = new SharedClock(directory);
        if (!Files.exists(directory.resolve("seed"))) {
            Files.writeString(directory.resolve("seed"), PrintedCodes.random().toHex());
        }
        this.seed = Files.readString(directory.resolve("seed"));
        this.cluster = LocalCluster.in(directory)
                .network("kerfstede")
                .names(ORGANISATIONS.toArray(String[]::new))
                .governors(GOVERNORS.toArray(String[]::new))
                .genesis(Genesis.Builder::closedNetwork)
                .builtInContracts(AttachmentsContract.ID, AccountsContract.ID)
                .contract(new Entitlement())
                .contract(new Casework())
                .found();
    }

    /** Starts all nodes. In a new directory it installs them first, and has the governors give out the first roles. */
    public void open() throws IOException {
        boolean isNew = !Files.exists(home(AUDITOR));
        List<Call<?>> firstDecision = new ArrayList<>();
        if (isNew) {
            for (String name : ORGANISATIONS) {
                AccountId service = install(name);
                firstDecision.addAll(rolesOfTheService(name, service));
            }
            firstDecision.addAll(commonRules());
        }
        if (processes) {
            Files.createDirectories(directory.resolve(NodeProcess.NATIVE));
        }
        ORGANISATIONS.parallelStream().forEach(this::start);
        cluster.awaitRunning(indexOf(FOUNDATION));
        if (isNew) {
            decide(firstDecision.toArray(Call<?>[]::new));
        }
        ORGANISATIONS.forEach(this::awaitServing);
    }

    private static int indexOf(String organisation) {
        return ORGANISATIONS.indexOf(organisation);
    }

    /** Writes the files with which an organisation opens its node: keys, genesis and settings. Returns its application's account. */
    private AccountId install(String name) throws IOException {
        Path home = Files.createDirectories(home(name));
        cluster.exportIdentity(indexOf(name), home.resolve("node.key"), TownNode.passphrase());
        Identity service = TownNode.keys(home.resolve("service.key"));

        GenesisFile.save(home.resolve("genesis.json"), cluster.genesis());

        List<Integer> ports = IntStream.range(0, cluster.size())
                .mapToObj(index -> cluster.address(index).getPort())
                .toList();
        TownNode node = new TownNode(
                name,
                "Kerfstede",
                "tel. 14\u00a00000, Marktplein\u00a01",
                IBAN,
                code('T', name),
                ports.get(indexOf(name)),
                ports,
                cluster.reservePort(),
                directory.resolve("backups").toString());
        node.save(home);
        settings.put(name, node);
        return AccountCodec.idOf(service.nodeKey().publicKey());
    }

    /** Admits the account of an organisation's application, which gives roles to its staff. The municipality's runs the schemes. */
    private List<Call<?>> rolesOfTheService(String name, AccountId service) {
        List<Call<?>> calls = new ArrayList<>();
        calls.add(new MembersContract.AdmitAccount(name, service));
        calls.add(grant(settings(name).staffRole() + "-admin", service, ""));
        if (name.equals(Casework.TOWN)) {
            Stream.of(Entitlement.ISSUER, Entitlement.PAYER, AttachmentsContract.CONTROLLER, MembersContract.GATEKEEPER)
                    .forEach(role -> calls.add(grant(role, service, name)));
        }
        return calls;
    }

    /** Who administers the roles of staff, and who holds and reads the dossiers. */
    private List<Call<?>> commonRules() {
        List<Call<?>> calls = new ArrayList<>();
        Stream.of(IdentityService.OFFICER, HttpGateway.ROLE)
                .forEach(role -> calls.add(new AccessContract.SetAdminRole(role, role + "-admin")));
        Deposit.DataClass benefits = new Deposit.DataClass(Casework.TOWN, "benefits");
        List<PublicKey> holders = Stream.of(Casework.TOWN, NEIGHBOUR)
                .map(name -> cluster.identity(indexOf(name)).nodeId().key())
                .toList();
        calls.add(new AttachmentRecords.SetClass(benefits, RETENTION_DAYS, 0, holders));
        calls.add(new AttachmentRecords.AllowReading(
                benefits,
                new AttachmentRecords.ReadGrant(Entitlement.ISSUER, "administration", now().plus(READING_PERIOD))));
        return calls;
    }

    private static Call<?> grant(String role, AccountId account, String scope) {
        return new AccessContract.Grant(
                new AccessContract.Holder(role, account, scope), AccessContract.Terms.UNLIMITED);
    }

    private Path home(String name) {
        return name.equals(Casework.TOWN) && Files.exists(successor().resolve("node.json"))
                ? successor()
                : directory.resolve(name);
    }

    private Path successor() {
        return directory.resolve("municipality-at-neighbour");
    }

    void start(String name) {
        Path home = home(name);
        TownNode node = TownNode.load(home);
        settings.put(name, node);
        if (processes && !name.equals(FOUNDATION)) {
            cluster.spawn(indexOf(name), NodeProcess.command(home));
            return;
        }
        // The node comes from the organisation's own files, as it would in earnest.
        Ledger opened = cluster.start(indexOf(name), unused -> node.builder(home, clock.withZone(ZoneOffset.UTC)));
        if (name.equals(FOUNDATION)) {
            ledger = opened;
        }
    }

    /** A node in a process of its own gets no warning. */
    void stop(String name) {
        cluster.kill(indexOf(name));
    }

    void awaitServing(String name) {
        governor(name).call("about");
    }

    /** Ends the municipality's node, and runs a new one from its backups under the same address. Nothing of its directory is used. */
    void takeOver() throws IOException {
        if (Files.exists(successor())) {
            throw new IOException("the neighbour has taken over already");
        }
        stop(Casework.TOWN);
        AccountId node =
                AccountCodec.idOf(TownNode.keys(directory.resolve("backups").resolve("node.key"))
                        .nodeId()
                        .key());
        String lossCode = ledger.query(new AttachmentRecords.DutiesOf(node))
                .join()
                .store()
                .lossCode();
        TownNode.restore(directory.resolve("backups"), successor(), lossCode);
        start(Casework.TOWN);
        Parameters old = ledger.config().parameters(); // in a new epoch the restored validator may vote again
        decide(new Change.SetParameters(
                old.toBuilder().maxLanes(old.maxLanes() + 1).build()));
        awaitServing(Casework.TOWN);
    }

    /** Three of the four governors agree. */
    void decide(Call<?>... calls) {
        cluster.decideThrough(ledger, calls);
    }

    /** One governor uploads a version, and three release it; returns when it is in force. */
    void release(Contract<?> contract) {
        cluster.releaseThrough(ledger, contract);
    }

    /** The foundation's node. */
    Ledger ledger() {
        return ledger;
    }

    /** Moves the clocks of all nodes on. */
    public void advance(Duration by) {
        clock.advance(by);
    }

    Instant now() {
        return clock.instant();
    }

    LocalDate today() {
        return LocalDate.ofInstant(now(), ZoneId.of("Europe/Amsterdam"));
    }

    String code(char kind, String use) {
        return PrintedCodes.of(kind, Sha256.hash(Bytes.utf8(seed + use)));
    }

    PrivateKey key(String use) {
        return PrintedCodes.key(seed, use);
    }

    TownNode settings(String name) {
        return settings.get(name);
    }

    TownClient governor(String name) {
        return new TownClient(this, name, cluster.governorKey(GOVERNORS.indexOf(name)));
    }

    /** A member of an organisation's staff, signed in for today. */
    TownClient staff(String name) {
        TownClient client = new TownClient(this, name, key("staff " + name));
        client.call("signIn", "ticket", settings(name).ticket());
        return client;
    }

    @Override
    public void close() {
        ORGANISATIONS.forEach(this::stop);
        cluster.close();
    }
}
