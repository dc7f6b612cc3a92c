package org.tallystick.node.cluster;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.model.Genesis;
import org.tallystick.node.Setting;
import org.tallystick.node.SettingsFile;
import org.tallystick.node.internal.PortReservations;
import org.tallystick.node.internal.setup.TestNetworkWriter;
import org.tallystick.node.internal.setup.TestNetworkWriter.Role;
import org.tallystick.spi.consensus.ConsensusEngine;
import org.tallystick.support.AtomicFiles;
import org.tallystick.support.GitIgnore;

/** Holds the options of a {@link LocalCluster.Builder} and creates the network from them. */
final class ClusterPlan {
    private static final int DEFAULT_VALIDATORS = 4;

    private static final String MIRROR = "attachment-mirror";

    String network = "local";
    int validators = DEFAULT_VALIDATORS;
    int observers;
    int nonMembers;
    Optional<List<String>> names = Optional.empty();
    Optional<List<String>> governors = Optional.empty();
    ConsensusEngine engine = new BftEngine();
    final Map<Setting, String> settings = new HashMap<>(Map.of(Setting.ACCEPT_DECIDED_CODE, "true"));
    final List<Consumer<Genesis.Builder>> genesisChanges = new ArrayList<>();

    /** Writes the files for a new cluster, or reserves the ports of the existing cluster in the directory. */
    void createOrResume(Path directory, PortReservations ports) throws IOException {
        Path genesis = directory.resolve(TestNetworkWriter.GENESIS_FILE);
        boolean isNew = !ClusterFile.existsIn(directory);
        if (isNew && Files.exists(genesis)) {
            throw new FileAlreadyExistsException(genesis.toString(), null, "it is the genesis of another ledger");
        }
        ClusterFile file = isNew ? newFile(ports) : resumedFile(directory, ports);
        Files.createDirectories(directory);
        GitIgnore.directory(
                directory,
                List.of(ClusterFile.NAME, TestNetworkWriter.GENESIS_FILE),
                name -> name.equals(MIRROR) || file.names().contains(name));
        file.save(directory); // first, so that an interrupted creation can be resumed
        if (validators == 1) {
            Files.createDirectories(directory.resolve(MIRROR));
        }
        if (Files.exists(genesis)) {
            updateSettings(directory, file);
            return;
        } else if (!isNew) {
            deleteUnfinishedNodes(directory, file);
        }
        writeNetwork(directory, file);
    }

    private ClusterFile newFile(PortReservations ports) {
        List<String> nodeNames = nodeNames();
        List<Integer> reserved = nodeNames.stream().map(name -> ports.reserve()).toList();
        return new ClusterFile(ClusterKeys.random(), nodeNames, governorNames(), reserved);
    }

    private ClusterFile resumedFile(Path directory, PortReservations ports) {
        ClusterFile file = ClusterFile.load(directory);
        if (!file.names().equals(nodeNames())) {
            throw new IllegalArgumentException(
                    "the cluster in " + directory + " has the nodes " + file.names() + ", not " + nodeNames());
        }
        return file.withPorts(file.ports().stream().map(ports::reserve).toList());
    }

    private void writeNetwork(Path directory, ClusterFile file) throws IOException {
        TestNetworkWriter writer = new TestNetworkWriter(directory, network)
                .engine(engine, List.of())
                .sharedPassphrase(file.keys().passphrase())
                .keys(file.keys()::of)
                .governors(file.governors().stream()
                        .map(name -> file.keys().of(name).card(name).governor())
                        .toList());
        genesisChanges.forEach(writer::genesis);
        writer.write(IntStream.range(0, file.names().size())
                .mapToObj(node ->
                        new TestNetworkWriter.Node(file.names().get(node), roleOf(node), settingsOf(file, node)))
                .toList());
    }

    /** A node that has run is kept, and makes the writer fail. */
    private static void deleteUnfinishedNodes(Path directory, ClusterFile file) throws IOException {
        for (String name : file.names()) {
            if (Files.notExists(directory.resolve(name).resolve(Setting.WATERMARKS.preset()))) {
                AtomicFiles.deleteTree(directory.resolve(name));
            }
        }
    }

    /** Keeps any other values in the nodes' files. A node whose directory was deleted stays lost. */
    private void updateSettings(Path directory, ClusterFile file) throws IOException {
        for (int node = 0; node < file.names().size(); node++) {
            Path home = directory.resolve(file.names().get(node));
            if (Files.exists(home)) {
                Map<String, String> values = SettingsFile.read(home);
                settingsOf(file, node).forEach((setting, value) -> values.put(setting.key(), value));
                SettingsFile.write(home, values);
            }
        }
    }

    private Role roleOf(int node) {
        if (node < validators) {
            return Role.VALIDATOR;
        }
        return node < validators + observers ? Role.OBSERVER : Role.NON_MEMBER;
    }

    private Map<Setting, String> settingsOf(ClusterFile file, int node) {
        List<String> addresses = new ArrayList<>(
                file.ports().stream().map(port -> "127.0.0.1:" + port).toList());
        Map<Setting, String> values = new HashMap<>(settings);
        if (validators == 1) { // only then can a class have a sole custodian
            values.putIfAbsent(Setting.ATTACHMENT_MIRROR, "../" + MIRROR);
        }
        values.put(Setting.LISTEN, addresses.remove(node));
        values.put(Setting.PEERS, String.join(",", addresses));
        return values;
    }

    private List<String> nodeNames() {
        if (validators < 1 || observers < 0 || nonMembers < 0) {
            throw new IllegalArgumentException("a cluster needs a validator, and node counts must not be negative");
        }
        int size = validators + observers + nonMembers;
        List<String> chosen = names.orElseGet(() ->
                IntStream.range(0, size).mapToObj(index -> "node-" + index).toList());
        if (chosen.size() != size || chosen.stream().distinct().count() != size) {
            throw new IllegalArgumentException("give " + size + " different names, one for each node, not " + chosen);
        }
        return chosen;
    }

    private List<String> governorNames() {
        if (!engine.supportsReconfiguration()) {
            return List.of();
        }
        return governors.orElseGet(() -> nodeNames().subList(0, validators));
    }
}
