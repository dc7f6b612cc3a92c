package org.tallystick.application;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.tallystick.api.CallBatch;
import org.tallystick.api.Ledger;
import org.tallystick.api.bootstrap.LedgerStores;
import org.tallystick.application.DossierContract.Shelf;
import org.tallystick.application.bootstrap.Application;
import org.tallystick.application.bootstrap.Mandate;
import org.tallystick.application.internal.client.OperationSender;
import org.tallystick.codec.AccountCodec;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.contract.Call;
import org.tallystick.contract.access.AccessContract.GrantToGuest;
import org.tallystick.contract.access.AccessContract.Holder;
import org.tallystick.contract.access.AccessContract.Terms;
import org.tallystick.contract.approvals.ApprovalsContract;
import org.tallystick.contract.approvals.DeviceRecords.AppointDevice;
import org.tallystick.contract.attachments.AttachmentRecords;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.crypto.Sha256;
import org.tallystick.crypto.Signer;
import org.tallystick.gateway.GatewayLimits;
import org.tallystick.gateway.bootstrap.HttpGateway;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.PublicKey;
import org.tallystick.node.NodeApplication;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;
import org.tallystick.node.SettingException;
import org.tallystick.node.cluster.LocalCluster;
import org.tallystick.projection.SqlProjection;
import org.tallystick.proof.Checkpoint;

/**
 * A closed ledger in a directory, on which each organisation runs an application in this JVM, with real sockets, disk and SQL. The
 * first organisation validates and governs; the others observe, and audit it. Staff need no identity provider.
 */
public final class KitFixture implements AutoCloseable {
    /** The roles of staff that the sign-in key administers. The first has an office. */
    public static final List<String> STAFF_ROLES = List.of("officer", "auditor");

    private final LocalCluster cluster;
    private final Supplier<? extends Application> applications;
    private final List<Integer> ports = new ArrayList<>();
    private final Map<String, String> options = new HashMap<>();
    private final AtomicLong shiftMillis = new AtomicLong();
    private final AtomicInteger keys = new AtomicInteger();
    private final Map<Integer, SqlProjection> projections = new HashMap<>();
    private Optional<Checkpoint> checkpoint = Optional.empty();
    private int custodianCount = Integer.MAX_VALUE;
    private Function<Path, SqlProjection> database = SqlProjection::embedded;

    /** Creates the network. Each node start gets a new application instance. */
    public KitFixture(Path directory, Supplier<? extends Application> applications, String... organisations) {
        this.applications = applications;
        LocalCluster.Builder builder = LocalCluster.in(directory)
                .validators(1)
                .observers(organisations.length - 1)
                .names(organisations)
                .genesis(Genesis.Builder::closedNetwork);
        applications.get().contracts().forEach(builder::contract);
        this.cluster = builder.create();
        Stream.of(organisations).forEach(unused -> ports.add(cluster.reservePort()));
    }

    /** Sets one of the application's own options, before a start. */
    public KitFixture option(String key, String value) {
        options.put(key, value);
        return this;
    }

    /** Uses another database than H2 in the node's directory, from the next start on. */
    public KitFixture database(Function<Path, SqlProjection> projection) {
        database = projection;
        return this;
    }

    /** Makes an empty node bootstrap from a snapshot, however short the chain; takes effect on the next start. */
    public KitFixture withSnapshots() {
        checkpoint = Optional.of(cluster.node(0).governance().checkpoint());
        return this;
    }

    /** Has only the first two nodes hold the dossiers of the first organisation. By default all nodes hold everything. */
    public KitFixture withTwoCustodians() {
        custodianCount = 2;
        return this;
    }

    /** Starts all nodes, and has the governor decide each organisation's mandate. The first one's may be amended. */
    public KitFixture open(UnaryOperator<Mandate> amend) {
        IntStream.range(0, cluster.size()).forEach(this::start);
        for (int node = 1; node < cluster.size(); node++) {
            decide(List.of(
                    new MembersContract.AdmitOrganisation(cluster.name(node)),
                    new MembersContract.AdmitNode(
                            cluster.name(node), cluster.identity(node).nodeId())));
        }
        List<PublicKey> custodians = IntStream.range(0, cluster.size())
                .mapToObj(node -> cluster.identity(node).nodeId().key())
                .toList();
        for (int node = cluster.size() - 1; node >= 0; node--) {
            List<PublicKey> own = custodians.stream()
                    .limit(node == 0 ? custodianCount : custodians.size())
                    .toList();
            Mandate mandate = new Mandate(cluster.name(node), account(node, KitOptions.SERVICE), own)
                    .cancellableWithin(0)
                    .signIn(account(node, "sign-in"), STAFF_ROLES.toArray(String[]::new))
                    .office(STAFF_ROLES.get(0));
            for (int other = 1; node == 0 && other < cluster.size(); other++) {
                mandate.auditor(account(other, KitOptions.SERVICE));
            }
            decide((node == 0 ? amend.apply(mandate) : mandate).calls());
        }
        IntStream.range(0, cluster.size()).forEach(node -> awaitCustody(cluster.name(node)));
        return this;
    }

    /** Has the governor decide calls. */
    public void decide(List<Call<?>> calls) {
        cluster.decideThrough(ledger(0), calls.toArray(Call<?>[]::new));
        awaitAllNodes();
    }

    /** Returns once all nodes have the blocks that the first has now. */
    public void awaitAllNodes() {
        cluster.awaitHeight(
                ledger(0).head().height(), IntStream.range(0, cluster.size()).toArray());
    }

    private void awaitCustody(String organisation) {
        for (Shelf shelf : Shelf.values()) {
            await(
                    "the holders",
                    () -> cluster.nodes().stream()
                            .allMatch(node -> node.query(new AttachmentRecords.RulesOf(shelf.dataClass(organisation)))
                                    .join()
                                    .invited()
                                    .isEmpty()));
        }
    }

    /** Returns once a condition holds. */
    public static void await(String what, BooleanSupplier condition) {
        OperationSender.until(what, () -> Optional.of(true).filter(unused -> condition.getAsBoolean()));
    }

    /** Stops a node, and returns its directory. Its database lies outside that. */
    public Path stop(int node) {
        cluster.stop(node);
        return cluster.directory(node);
    }

    /** Stops a node, and replaces its store of blocks by a backup. As on a new machine, it has no signing watermark. */
    public void restore(int node, Path backup) throws IOException {
        Path directory = stop(node);
        Files.move(directory.resolve("store"), directory.resolve("lost store"));
        Files.move(directory.resolve("watermarks"), directory.resolve("lost watermarks"));
        LedgerStores.restore(backup, cluster.storage(node), cluster.genesis(), new BftEngine());
    }

    /** Starts a node, or stops it and starts it again. */
    public void start(int node) {
        cluster.stop(node);
        HttpGateway gateway = HttpGateway.listen("127.0.0.1", ports.get(node))
                .limits(new GatewayLimits(1_000, 10_000, Duration.ofSeconds(20)));
        SqlProjection projection = database.apply(cluster.directory(node).resolveSibling("sql-" + node));
        projections.put(node, projection);
        NodeSettings settings = new NodeSettings(
                "", Map.of(Setting.DIRECTORY, cluster.directory(node).toString()));
        Application application = applications.get();
        cluster.start(node, builder -> {
            checkpoint.ifPresent(builder::checkpoint);
            builder.clock(clock()).holdFor(AttachmentRecords.EVERY_ORGANISATION).service(projection);
            application.configure(new NodeApplication.Setup(
                    settings, valuesOf(node, application), builder, Optional.of(gateway), Optional.of(projection)));
            return builder.service(gateway);
        });
    }

    private NodeApplication.Values valuesOf(int node, Application application) {
        Map<String, String> given = new HashMap<>();
        application.options().forEach(option -> given.put(option.key(), option.preset()));
        given.putAll(options);
        given.put(KitOptions.ORGANISATION, cluster.name(node));
        given.put(KitOptions.AUDITS, node == 0 ? "" : cluster.name(0));
        return new NodeApplication.Values() {
            @Override
            public String text(String key) {
                return given.get(key);
            }

            @Override
            public <T> T read(String key, Function<String, T> parser) {
                return parser.apply(text(key));
            }

            @Override
            public Path path(String key) {
                return cluster.directory(node).resolve(text(key));
            }

            @Override
            public SettingException wrong(String key, String why) {
                return new SettingException(key + ": " + why);
            }

            @Override
            public Signer signer(String name) {
                return key(node, name);
            }
        };
    }

    /** One of the keys of a node's application, such as {@code service} or {@code sign-in}. */
    public PrivateKey key(int node, String name) {
        return cluster.accountKey(name + " of " + node);
    }

    /** Its account. */
    public AccountId account(int node, String name) {
        return AccountCodec.idOf(key(node, name).publicKey());
    }

    /** A node. */
    public Ledger ledger(int node) {
        return cluster.node(node);
    }

    /** The database of a node. */
    public DataSource dataSource(int node) {
        return projections.get(node).dataSource();
    }

    /** The address of a node's gateway. */
    public URI address(int node) {
        return URI.create("http://127.0.0.1:" + ports.get(node));
    }

    /** A client with a key that nobody knows. */
    public ApplicationClient nonMember(int node) {
        return client(node, cluster.accountKey("visitor " + keys.incrementAndGet()));
    }

    /** A client with a given key. */
    public ApplicationClient client(int node, Signer key) {
        return new ApplicationClient(address(node), ledger(node).chainId(), key, clock());
    }

    /** The pseudonym that {@link #staff} gives to a name. */
    public static Hash person(String name) {
        return Sha256.hash(Bytes.utf8(name));
    }

    /** A new key of a person, enrolled, confirmed and with a role at a node's organisation. The name is not filed. */
    public ApplicationClient staff(int node, String name, String role) {
        ApplicationClient client = nonMember(node);
        String scope = cluster.name(node);
        ledger(node)
                .account(key(node, "sign-in"))
                .callForOutcome(CallBatch.of(
                        new ApprovalsContract.Enrol(scope, client.account(), person(name)),
                        new GrantToGuest(
                                new Holder(role, client.account(), scope),
                                new Terms(Optional.of(clock().instant().plus(Duration.ofDays(365))), Amount.ZERO))))
                .join()
                .resultOrThrow();
        appoint(node, client.account());
        return client;
    }

    /** Has the governor confirm a key as a device. */
    public synchronized void appoint(int node, AccountId key) {
        decide(List.of(new AppointDevice(cluster.name(node), key)));
    }

    /** Moves the clocks of all nodes and clients on. */
    public void advance(Duration by) {
        shiftMillis.addAndGet(by.toMillis());
    }

    /** The clock of all nodes and clients. */
    public Clock clock() {
        return new Clock() {
            @Override
            public ZoneId getZone() {
                return ZoneOffset.UTC;
            }

            @Override
            public Clock withZone(ZoneId zone) {
                throw new UnsupportedOperationException();
            }

            @Override
            public Instant instant() {
                return Instant.ofEpochMilli(System.currentTimeMillis() + shiftMillis.get());
            }
        };
    }

    @Override
    public void close() {
        cluster.close();
    }
}
