package org.tallystick.examples.municipality.demo;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.tallystick.api.AccountClient;
import org.tallystick.api.GenesisFile;
import org.tallystick.api.Ledger;
import org.tallystick.codec.AccountCodec;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.contract.Call;
import org.tallystick.contract.Deposit;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.accounts.AccountsContract;
import org.tallystick.contract.attachments.AttachmentRecords;
import org.tallystick.contract.attachments.AttachmentsContract;
import org.tallystick.contract.governance.Change;
import org.tallystick.contract.governance.GovernanceContract;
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
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.Hash;
import org.tallystick.model.Parameters;
import org.tallystick.model.PublicKey;

/** Four organisations on this machine, each with a node, an application and a directory. It holds the keys of all governors. */
public final class MadeUpTown implements AutoCloseable {
    static final String IBAN = MadeUpPeople.iban(1);
    static final String NEIGHBOUR = "neighbour";
    static final String FOUNDATION = "foundation";
    static final String AUDITOR = "auditor";
    static final List<String> ORGANISATIONS = List.of(Casework.TOWN, NEIGHBOUR, FOUNDATION, AUDITOR);

    final Path directory;
    private final boolean processes;
    private final SharedClock clock;
    private final Map<String, Runnable> stoppers = new ConcurrentHashMap<>();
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
    }

    /** Starts all nodes; in a new directory it founds the ledger first. */
    public void open() throws IOException {
        List<Call<?>> founding = Files.exists(home(AUDITOR)) ? List.of() : found();
        ORGANISATIONS.parallelStream().forEach(this::start);
        ledger.ready().orTimeout(2, TimeUnit.MINUTES).join();
        if (!founding.isEmpty()) {
            decide(founding.toArray(Call<?>[]::new));
        }
        ORGANISATIONS.forEach(this::awaitServing);
    }

    private List<Call<?>> found() throws IOException {
        Genesis.Builder genesis = Genesis.builder("kerfstede", BftEngine.NAME, now())
                .closedNetwork()
                .contract(AttachmentsContract.ID, 1)
                .contract(AccountsContract.ID, 1)
                .contract(new Entitlement().ref())
                .contract(new Casework().ref());
        List<Call<?>> calls = new ArrayList<>();
        List<Governor> governors = new ArrayList<>();
        List<PublicKey> nodes = new ArrayList<>();
        List<Integer> ports = new Random()
                .ints(1_000, 20_000, 30_000)
                .distinct()
                .filter(MadeUpTown::isFree)
                .limit(8)
                .boxed()
                .toList();
        for (String name : ORGANISATIONS) {
            int at = nodes.size();
            Identity node = TownNode.keys(Files.createDirectories(home(name)).resolve("node.key"));
            AccountId service = AccountCodec.idOf(
                    TownNode.keys(home(name).resolve("service.key")).nodeKey().publicKey());
            genesis.validator(node.validator(name));
            nodes.add(node.nodeId().key());
            governors.add(new Governor(
                    name,
                    AccountCodec.idOf(key(name).publicKey()),
                    key("recovery " + name).publicKey()));
            settings.put(
                    name,
                    new TownNode(
                            name,
                            "Kerfstede",
                            "tel. 14\u00a00000, Marktplein\u00a01",
                            IBAN,
                            code('T', name),
                            ports.get(at),
                            ports.subList(0, 4),
                            ports.get(4 + at),
                            directory.resolve("backups").toString()));
            calls.add(new MembersContract.AdmitAccount(name, service));
            calls.add(grant(settings.get(name).staffRole() + "-admin", service, ""));
            if (at == 0) {
                Stream.of(
                                Entitlement.ISSUER,
                                Entitlement.PAYER,
                                AttachmentsContract.CONTROLLER,
                                MembersContract.GATEKEEPER)
                        .forEach(role -> calls.add(grant(role, service, name)));
            }
        }
        governors.sort(Comparator.comparing(Governor::account));
        Genesis first = genesis.governance(new Governance(governors, 3, 3)).build();
        for (String name : ORGANISATIONS) {
            GenesisFile.save(home(name).resolve("genesis.json"), first);
            settings.get(name).save(home(name));
        }
        Stream.of(IdentityService.OFFICER, HttpGateway.ROLE)
                .forEach(role -> calls.add(new AccessContract.SetAdminRole(role, role + "-admin")));
        Deposit.DataClass benefits = new Deposit.DataClass(Casework.TOWN, "benefits");
        calls.add(new AttachmentRecords.SetClass(
                benefits, 9 * 366, 0, nodes.subList(0, 2))); // seven years after the last right
        calls.add(new AttachmentRecords.AllowReading(
                benefits,
                new AttachmentRecords.ReadGrant(
                        Entitlement.ISSUER, "administration", now().plus(Duration.ofDays(20 * 365)))));
        return calls;
    }

    private static Call<?> grant(String role, AccountId account, String scope) {
        return new AccessContract.Grant(
                new AccessContract.Holder(role, account, scope), AccessContract.Terms.UNLIMITED);
    }

    private static boolean isFree(int port) {
        try (ServerSocket probe = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return true;
        } catch (IOException e) {
            return false;
        }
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
        settings.put(name, TownNode.load(home(name)));
        if (processes && !name.equals(FOUNDATION)) {
            try {
                stoppers.put(name, NodeProcess.start(home(name)));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        } else {
            Ledger opened = settings.get(name).open(home(name), clock.withZone(ZoneOffset.UTC));
            stoppers.put(name, opened::close);
            if (name.equals(FOUNDATION)) {
                ledger = opened;
            }
        }
    }

    void stop(String name) {
        Optional.ofNullable(stoppers.remove(name)).ifPresent(Runnable::run);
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
        AccountClient first = ledger.account(key(FOUNDATION));
        Hash id = first.call(new GovernanceContract.Propose(ledger.governance().proposal(calls)))
                .join()
                .resultOrThrow();
        for (String other : List.of(NEIGHBOUR, AUDITOR)) {
            ledger.account(key(other))
                    .call(new GovernanceContract.Approve(first.id(), id))
                    .join()
                    .resultOrThrow();
        }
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
        return new TownClient(this, name, key(name));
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
    }
}
