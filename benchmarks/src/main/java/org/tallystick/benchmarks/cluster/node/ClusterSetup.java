package org.tallystick.benchmarks.cluster.node;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Stream;
import org.tallystick.api.GenesisFile;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.Identity;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.crypto.SecretAccess;
import org.tallystick.crypto.SignatureProvider;
import org.tallystick.model.Genesis;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.Parameters;
import org.tallystick.model.Validator;

/**
 * Makes the directory of a cluster, or opens one that was made before: genesis, the nodes' keys, and the secret from which
 * the load's accounts follow.
 *
 * <p>Since one person plays all organisations here, the passphrase of the key files lies beside them, for the owner's eyes
 * only. A real node gets it from its host application.
 */
public final class ClusterSetup {
    private static final String SETTINGS = "cluster.properties";
    private static final int SECRET_BYTES = 32;

    private final Path directory;
    private final List<Integer> ports;
    private final char[] passphrase;
    private final byte[] accountSecret;
    private final int accounts;
    private int httpPort; // of the first node; 0 for none

    private ClusterSetup(Path directory, Properties secrets) {
        this.directory = directory;
        this.ports = Stream.of(secrets.getProperty("ports").split(","))
                .map(Integer::valueOf)
                .toList();
        this.passphrase = secrets.getProperty("passphrase").toCharArray();
        this.accountSecret = HexFormat.of().parseHex(secrets.getProperty("accounts.secret"));
        this.accounts = Integer.parseInt(secrets.getProperty("accounts"));
    }

    /** Opens the cluster in a directory, or makes one there when the directory is missing or empty. */
    public static ClusterSetup openOrCreate(
            Path directory, ClusterEngine engine, int nodes, int accounts, boolean withPage)
            throws IOException, ClusterException {
        ClusterSetup setup = find(directory, engine, nodes, accounts, withPage);
        if (withPage) {
            setup.httpPort = FreePorts.isFree(8640)
                    ? 8640
                    : FreePorts.find(1, setup.ports, new SecureRandom()).get(0);
        }
        return setup;
    }

    private static ClusterSetup find(Path directory, ClusterEngine engine, int nodes, int accounts, boolean governed)
            throws IOException, ClusterException {
        Path settings = directory.resolve(SETTINGS);
        if (Files.exists(settings)) {
            return open(directory, settings, engine, nodes, accounts);
        }
        if (Files.isDirectory(directory)) {
            try (var entries = Files.list(directory)) {
                if (entries.findAny().isPresent()) {
                    throw new ClusterException(
                            directory + " holds something else than a cluster; give an empty directory");
                }
            }
        }
        return create(directory, settings, engine, nodes, accounts, governed);
    }

    private static ClusterSetup create(
            Path directory, Path settings, ClusterEngine engine, int nodes, int accounts, boolean governed)
            throws IOException {
        Files.createDirectories(directory);
        SecureRandom random = new SecureRandom();
        Properties values = new Properties();
        values.setProperty("passphrase", hex(random));
        values.setProperty("accounts.secret", hex(random));
        values.setProperty("accounts", Integer.toString(accounts));
        values.setProperty("ports", join(FreePorts.find(nodes, List.of(), random)));
        ClusterSetup setup = new ClusterSetup(directory, values);
        NativeLibrary.unpack(setup.libraries());
        setup.makeGenesis(engine, governed && engine == ClusterEngine.BFT);
        write(settings, values);
        return setup;
    }

    private void makeGenesis(ClusterEngine engine, boolean governed) throws IOException {
        Genesis.Builder genesis = Genesis.builder("tallystick-cluster", engine.id(), Instant.now())
                .parameters(engine.adjust(parameters()))
                .contract(TokenContract.ID, TokenContract.VERSION);
        for (int i = 0; i < ports.size(); i++) {
            NodeArguments node = node(i, SignatureProvider.AUTO);
            Files.createDirectories(node.directory());
            Identity identity = Identity.openOrCreate(node.keyFile(), passphrase);
            genesis.validator(new Validator(
                    "node" + (i + 1), identity.validatorKey().orElseThrow().publicKey(), identity.nodeId()));
        }
        if (governed) {
            genesis.governance(governors()).contract(AccessContract.ID, AccessContract.VERSION);
        }
        GenesisFile.save(genesis(), genesis.build());
    }

    /** Three, of which two decide, with keys that a browser can load. */
    private Governance governors() throws IOException {
        List<Governor> governors = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            PrivateKey key = PrivateKey.generate(new SecureRandom());
            createForOwner(governorKey(i));
            Files.writeString(governorKey(i), key.toPem(SecretAccess.granted()));
            governors.add(new Governor("Governor " + (i + 1), AccountCodec.idOf(key.publicKey()), key.publicKey()));
        }
        governors.sort(Comparator.comparing(Governor::account));
        return new Governance(governors, 2, 2);
    }

    /** The key file of a governor, from 0; only a cluster that was made with a page has them. */
    public Path governorKey(int index) {
        return directory.resolve("governor" + (index + 1) + ".pem");
    }

    /** The address of the page. */
    public String page() {
        return "http://127.0.0.1:" + httpPort;
    }

    /** The usual settings, but with a lower cap on view timeouts, as all nodes stand on one machine. */
    private static Parameters parameters() {
        return Parameters.DEFAULT.toBuilder()
                .viewTimeout(Duration.ofSeconds(1), Duration.ofSeconds(3))
                .build();
    }

    private static ClusterSetup open(Path directory, Path settings, ClusterEngine engine, int nodes, int accounts)
            throws IOException, ClusterException {
        Properties values = new Properties();
        try (var in = Files.newBufferedReader(settings, StandardCharsets.UTF_8)) {
            values.load(in);
        }
        List<Integer> ports = new ArrayList<>();
        for (String port : values.getProperty("ports").split(",")) {
            ports.add(Integer.valueOf(port));
        }
        if (ports.size() != nodes) {
            throw new ClusterException(
                    "the cluster in " + directory + " has " + ports.size() + " nodes; give --nodes " + ports.size());
        }
        String runs = GenesisFile.load(directory.resolve("genesis.json")).engine();
        if (!runs.equals(engine.id())) {
            throw new ClusterException(
                    "the cluster in " + directory + " runs the engine " + runs + "; give --engine " + runs);
        }
        for (int i = 0; i < ports.size(); i++) {
            if (!FreePorts.isFree(ports.get(i))) {
                ports.set(i, FreePorts.find(1, ports, new SecureRandom()).get(0));
            }
        }
        int before = Integer.parseInt(values.getProperty("accounts"));
        values.setProperty("accounts", Integer.toString(Math.max(before, accounts)));
        values.setProperty("ports", join(ports));
        write(settings, values);
        ClusterSetup setup = new ClusterSetup(directory, values);
        NativeLibrary.unpack(setup.libraries());
        return setup;
    }

    /** The genesis, the same for all nodes. */
    public Path genesis() {
        return directory.resolve("genesis.json");
    }

    /** Where native libraries are unpacked. */
    public Path libraries() {
        return directory.resolve("native");
    }

    /** What a node is started with. */
    public NodeArguments node(int index, SignatureProvider crypto) {
        List<Integer> peers = new ArrayList<>(ports);
        int own = peers.remove(index);
        return new NodeArguments(
                directory.resolve("node" + (index + 1)), genesis(), own, index == 0 ? httpPort : 0, crypto, peers);
    }

    /** Opens the key files. */
    public char[] passphrase() {
        return passphrase.clone();
    }

    /** From it follow the accounts' keys. */
    public byte[] accountSecret() {
        return accountSecret.clone();
    }

    /** How many accounts there are, including those of earlier runs. */
    public int accounts() {
        return accounts;
    }

    private static String hex(SecureRandom random) {
        byte[] bytes = new byte[SECRET_BYTES];
        random.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    private static String join(List<Integer> numbers) {
        return String.join(",", numbers.stream().map(Object::toString).toList());
    }

    private static void createForOwner(Path file) throws IOException {
        FileSystem system = file.getFileSystem();
        if (!Files.exists(file)) {
            if (system.supportedFileAttributeViews().contains("posix")) {
                Set<PosixFilePermission> owner =
                        EnumSet.of(PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE);
                Files.createFile(file, PosixFilePermissions.asFileAttribute(owner));
            } else {
                Files.createFile(file);
            }
        }
    }

    private static void write(Path file, Properties values) throws IOException {
        createForOwner(file);
        try (var out = Files.newBufferedWriter(file, StandardCharsets.UTF_8)) {
            values.store(out, "A cluster on one machine. This opens its keys.");
        }
    }
}
