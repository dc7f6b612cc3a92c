package org.tallystick.benchmarks.soak.clients;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What every process knows about a run. Immutable.
 *
 * @param directory has the cluster, the history and the files that clients store
 * @param gateways the gateway of each node
 * @param liar the address of the lying gateway
 */
record SoakNetwork(Path directory, List<URI> gateways, URI liar) {
    static final int NODES = 4;

    /** The name of the log and of the store. */
    static final String NAME = "soak";

    /** The node that the first fault cuts off, and that the seeded bugs read from if they need a stale gateway. */
    static final int FIRST_VICTIM = 3;

    static final String EMBEDDED_CALLBACKS = "embedded-callbacks";
    static final String REMOTE_CALLBACKS = "remote-callbacks";

    private static final int KEYS_PER_CLIENT = 3;

    /** Parses the result of {@link #arguments}. */
    static SoakNetwork parse(List<String> arguments) {
        List<URI> addresses = arguments.stream().skip(1).map(URI::create).toList();
        return new SoakNetwork(Path.of(arguments.get(0)), addresses.subList(0, NODES), addresses.get(NODES));
    }

    static String embeddedClient(int node) {
        return "embedded-" + node;
    }

    /** Returns the names of all clients that may write. */
    static Stream<String> writers() {
        return Stream.of(
                        IntStream.range(0, NODES).mapToObj(SoakNetwork::embeddedClient),
                        Stream.of(RemoteRole.values()).map(RemoteRole::client),
                        Stream.of(SeededBug.values()).map(SeededBug::client),
                        Stream.of(EMBEDDED_CALLBACKS, REMOTE_CALLBACKS))
                .flatMap(names -> names);
    }

    /** Returns one of the keys that a client writes. */
    static String randomKeyOf(String client) {
        return client + "/" + ThreadLocalRandom.current().nextInt(KEYS_PER_CLIENT);
    }

    /** Returns a client without a seeded bug. */
    static String randomClient() {
        RemoteRole[] roles = RemoteRole.values();
        int index = ThreadLocalRandom.current().nextInt(NODES + roles.length);
        return index < NODES ? embeddedClient(index) : roles[index - NODES].client();
    }

    /** Returns the name under which a constant appears in the history and the report. */
    static String label(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    Object[] arguments() {
        return Stream.of(List.of(directory), gateways, List.of(liar))
                .flatMap(List::stream)
                .toArray();
    }

    Path clusterDirectory() {
        return directory.resolve("cluster");
    }

    Path history() {
        return directory.resolve("history.jsonl");
    }

    /** Returns all gateways, starting with that of a node. */
    List<URI> gatewaysFrom(int node) {
        List<URI> order = new ArrayList<>(gateways);
        Collections.rotate(order, -node);
        return order;
    }

    /** Replaces a file that survives a kill, and that other processes may read. */
    void store(String name, List<String> lines) {
        try {
            Path part = Files.write(directory.resolve(name + ".part"), lines);
            Files.move(part, directory.resolve(name), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns what was last stored under a name; empty if nothing was. */
    List<String> load(String name) {
        try {
            return Files.exists(directory.resolve(name)) ? Files.readAllLines(directory.resolve(name)) : List.of();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
