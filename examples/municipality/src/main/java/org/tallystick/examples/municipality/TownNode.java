package org.tallystick.examples.municipality;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.tallystick.api.GenesisFile;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerBuilder;
import org.tallystick.api.LedgerStores;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.contracts.entitlement.Entitlement;
import org.tallystick.crypto.Identity;
import org.tallystick.gateway.GatewayLimits;
import org.tallystick.gateway.HttpGateway;
import org.tallystick.p2p.NettyTransport;
import org.tallystick.storage.attachments.FileAttachmentStore;
import org.tallystick.storage.attachments.FileKeyVault;
import org.tallystick.storage.rocksdb.RocksDbStorage;

/**
 * The settings of one organisation's node and application. Its directory also has {@code genesis.json}, {@code node.key} and
 * {@code service.key}; the passphrase is in the environment as {@code TOWN_PASSPHRASE}.
 *
 * @param organisation its name on the ledger
 * @param name the town as people read it
 * @param help where people reach a person
 * @param iban the town's account, from which it pays
 * @param ticket for the made-up {@link IdentityService}
 * @param backups a directory on another machine's disk
 *
 */
public record TownNode(
        String organisation,
        String name,
        String help,
        String iban,
        String ticket,
        int port,
        List<Integer> peers,
        int httpPort,
        String backups) {
    private static final String SETTINGS = "node.json";
    private static final String BLOCKS = "ledger.backup";
    private static final String LOSS = "declared-loss";

    /** Reads the settings in a node's directory. */
    public static TownNode load(Path home) {
        return TownJson.MAPPER.readValue(home.resolve(SETTINGS), TownNode.class);
    }

    /** Writes the settings. The operator's go to the backups too, with the genesis and the encrypted keys. */
    public void save(Path home) throws IOException {
        TownJson.MAPPER.writerWithDefaultPrettyPrinter().writeValue(home.resolve(SETTINGS), this);
        if (isOperator()) {
            copyFixedFiles(home, Path.of(backups));
        }
    }

    /** Opens or makes a key file. */
    public static Identity keys(Path file) {
        return Identity.openOrCreate(file, passphrase());
    }

    /** The passphrase of the key files and the vault. */
    public static char[] passphrase() {
        return System.getenv().getOrDefault("TOWN_PASSPHRASE", "made-up town").toCharArray();
    }

    /** The version of the contract that gives shops a month for their paper lists. It counts once the governors release it. */
    public static Entitlement secondVersion() {
        return new Entitlement(new Entitlement.Settings(2, 31));
    }

    /** The role that this organisation gives to its staff. */
    public String staffRole() {
        return isOperator() ? IdentityService.OFFICER : HttpGateway.ROLE;
    }

    boolean isOperator() {
        return organisation.equals(Casework.TOWN);
    }

    IdentityService identities() {
        return IdentityService.madeUp(ticket, staffRole());
    }

    /** The address of the gateway. */
    public URI address() {
        return URI.create("http://127.0.0.1:" + httpPort);
    }

    /** The node with its application and gateway. Closing the ledger that it opens ends all three. */
    public LedgerBuilder builder(Path home, Clock clock) {
        TownApplication application =
                new TownApplication(this, keys(home.resolve("service.key")).nodeKey());
        LedgerBuilder builder = Ledger.builder()
                .genesis(GenesisFile.load(home.resolve("genesis.json")))
                .identity(keys(home.resolve("node.key")))
                .storage(RocksDbStorage.at(home.resolve("store")))
                .transport(NettyTransport.listen("127.0.0.1", port)
                        .bootstrap(peers.stream()
                                .map(peer -> new InetSocketAddress(InetAddress.getLoopbackAddress(), peer))
                                .toList()))
                .engine(new BftEngine())
                .clock(clock)
                .snapshotSyncAbove(Long.MAX_VALUE) // the indexes need every block
                .contract(new Entitlement())
                .contract(secondVersion()) // the operator has reviewed it: consent to exactly this code
                .contract(new Casework())
                .holdFor(Casework.TOWN)
                .attachments(
                        FileAttachmentStore.at(home.resolve("attachments")),
                        FileKeyVault.at(home.resolve("vault"), passphrase()))
                .service(application);
        declaredLoss(home).ifPresent(builder::declareLoss);

        GatewayLimits limits =
                new GatewayLimits(1_000, 10_000, Duration.ofSeconds(20)); // all clients share one address
        return builder.service(HttpGateway.listen("127.0.0.1", httpPort)
                .publicScope("client")
                .limits(limits)
                .application(application));
    }

    private static Optional<String> declaredLoss(Path home) {
        try {
            return Files.exists(home.resolve(LOSS))
                    ? Optional.of(Files.readString(home.resolve(LOSS)))
                    : Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Replaces the last backup once the new one is whole. It holds no personal data. */
    void backUp(Ledger ledger) throws IOException {
        Path fresh = Path.of(backups, BLOCKS + ".new");
        Files.deleteIfExists(fresh);
        ledger.operations().backup(fresh).join();
        Files.move(fresh, Path.of(backups, BLOCKS), StandardCopyOption.ATOMIC_MOVE);
    }

    /**
     * Makes a successor's directory from the backups. Once open, it fetches later blocks and all dossiers from the other nodes.
     *
     * @param lossCode declares the old server's dossiers lost, which receipts for them will say
     */
    public static void restore(Path backups, Path home, String lossCode) throws IOException {
        LedgerStores.restore(
                backups.resolve(BLOCKS),
                RocksDbStorage.at(home.resolve("store")),
                GenesisFile.load(backups.resolve("genesis.json")));
        copyFixedFiles(backups, home);
        Files.writeString(home.resolve(LOSS), lossCode);
    }

    private static void copyFixedFiles(Path from, Path to) throws IOException {
        Files.createDirectories(to);
        for (String file : List.of("genesis.json", "node.key", "service.key", SETTINGS)) {
            Files.copy(from.resolve(file), to.resolve(file), StandardCopyOption.COPY_ATTRIBUTES);
        }
    }
}
