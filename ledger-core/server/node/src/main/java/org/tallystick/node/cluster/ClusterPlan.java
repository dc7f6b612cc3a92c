package org.tallystick.node.cluster;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.tallystick.api.ContractRefs;
import org.tallystick.api.GenesisFile;
import org.tallystick.codec.AccountCodec;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.contract.Contract;
import org.tallystick.internal.runtime.SystemRuntime;
import org.tallystick.model.Genesis;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.node.internal.PortReservations;
import org.tallystick.spi.consensus.ConsensusEngine;

/** Holds the options of a {@link LocalCluster.Builder} and creates the network from them. */
final class ClusterPlan {
    static final String GENESIS_FILE = "genesis.json";

    private static final int DEFAULT_VALIDATORS = 4;

    String network = "local";
    int validators = DEFAULT_VALIDATORS;
    int observers;
    int nonMembers;
    Optional<List<String>> names = Optional.empty();
    Optional<List<String>> governors = Optional.empty();
    ConsensusEngine engine = new BftEngine();
    List<Contract<?>> extensionContracts = List.of();
    final List<Consumer<Genesis.Builder>> genesisChanges = new ArrayList<>();

    /** Writes the files for a new cluster, or reserves the ports of the existing cluster in the directory. */
    void createOrResume(Path directory, PortReservations ports) throws IOException {
        if (ClusterFile.existsIn(directory)) {
            resume(directory, ports);
        } else {
            createNetwork(directory, ports);
        }
    }

    private void createNetwork(Path directory, PortReservations ports) throws IOException {
        List<String> nodeNames = nodeNames();
        List<Integer> reserved = nodeNames.stream().map(name -> ports.reserve()).toList();
        ClusterFile file = new ClusterFile(ClusterKeys.random(), nodeNames, governorNames(), reserved);
        Genesis genesis = genesis(file);
        Files.createDirectories(directory);
        Path genesisFile = directory.resolve(GENESIS_FILE);
        if (Files.exists(genesisFile)) {
            throw new FileAlreadyExistsException(genesisFile.toString(), null, "it is the genesis of another ledger");
        }
        file.save(directory); // first, so that an interrupted creation can be resumed
        GenesisFile.save(genesisFile, genesis);
    }

    private void resume(Path directory, PortReservations ports) throws IOException {
        ClusterFile file = ClusterFile.load(directory);
        if (!file.names().equals(nodeNames())) {
            throw new IllegalArgumentException(
                    "the cluster in " + directory + " has the nodes " + file.names() + ", not " + nodeNames());
        }
        List<Integer> reserved = file.ports().stream().map(ports::reserve).toList();
        file.withPorts(reserved).save(directory);
        if (!Files.exists(directory.resolve(GENESIS_FILE))) {
            GenesisFile.save(directory.resolve(GENESIS_FILE), genesis(file));
        }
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

    private Genesis genesis(ClusterFile file) {
        Genesis.Builder genesis = Genesis.builder(network, engine.name(), SystemRuntime.CLOCK.instant());
        for (int node = 0; node < validators; node++) {
            genesis.validator(file.keys().identity(node).validator(file.names().get(node)));
        }
        for (int node = validators; node < validators + observers; node++) {
            genesis.node(file.keys().identity(node).nodeId());
        }
        if (!file.governors().isEmpty()) {
            genesis.governance(governance(file));
        }
        extensionContracts.forEach(contract -> genesis.contract(ContractRefs.of(contract)));
        genesisChanges.forEach(change -> change.accept(genesis));
        return genesis.build();
    }

    private static Governance governance(ClusterFile file) {
        List<Governor> seats = new ArrayList<>();
        for (int index = 0; index < file.governors().size(); index++) {
            seats.add(new Governor(
                    file.governors().get(index),
                    AccountCodec.idOf(file.keys().governor(index).publicKey()),
                    file.keys().recovery(index).publicKey()));
        }
        seats.sort(Comparator.comparing(Governor::account));
        int majority = seats.size() / 2 + 1;
        return new Governance(seats, majority, majority);
    }
}
