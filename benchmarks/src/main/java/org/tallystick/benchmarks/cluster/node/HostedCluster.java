package org.tallystick.benchmarks.cluster.node;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.benchmarks.cluster.delay.Namespaces;
import org.tallystick.benchmarks.cluster.host.Host;
import org.tallystick.benchmarks.cluster.host.HostSession;
import org.tallystick.benchmarks.cluster.host.ProgramJars;

/** Deploys a cluster's nodes to remote hosts or network namespaces. */
final class HostedCluster implements AutoCloseable {
    private final List<HostSession> sessions = new ArrayList<>();
    private final List<HostedSite> sites = new ArrayList<>();
    private final Placement placement;
    private Optional<Namespaces> namespaces = Optional.empty();
    private List<Host> hosts = List.of();

    private HostedCluster(Placement placement) {
        this.placement = placement;
    }

    /** Uploads the jars and cluster files to each host without starting nodes. Cleans up on failure. */
    static HostedCluster open(Placement placement, ClusterSetup setup, NodeOptions options) throws IOException {
        HostedCluster hosted = new HostedCluster(placement);
        try {
            hosted.deploy(setup, options);
            return hosted;
        } catch (IOException | RuntimeException e) {
            hosted.close();
            throw e;
        }
    }

    private void deploy(ClusterSetup setup, NodeOptions options) throws IOException {
        List<Path> files = filesOf(setup); // before log and namespace files are added
        if (placement instanceof Placement.Delayed delayed) {
            Path scratch = setup.directory().resolve("namespaces");
            namespaces = Optional.of(
                    Namespaces.open(delayed.network(), setup.cluster().size(), scratch));
            hosts = namespaces.get().hosts();
        } else {
            hosts = ((Placement.OnHosts) placement).hosts();
        }
        String addresses = hosts.stream().map(Host::toString).collect(Collectors.joining(","));
        ProgramJars jars = ProgramJars.ofThisJvm();
        for (int node = 0; node < hosts.size(); node++) {
            Redirect log = Redirect.appendTo(setup.log(node).toFile());
            HostSession session = HostSession.open(hosts.get(node).command(), jars, log);
            sessions.add(session);
            for (Path file : files) {
                if (isFor(node, file, setup)) {
                    session.upload(setup.directory().relativize(file).toString(), Files.readAllBytes(file));
                }
            }
            List<String> arguments = setup
                    .command(node, options, Path.of(session.directory()))
                    .jvmOptions("-D" + HostedNode.ADDRESSES + "=" + addresses)
                    .javaArguments(session.classPath(), List.of(session.directory(), Integer.toString(node)))
                    .stream()
                    .filter(word -> !word.startsWith("-XX:SharedArchiveFile=")) // specific to this machine's JVM
                    .toList();
            sites.add(new HostedSite(session, arguments));
        }
    }

    /** Excludes the native libraries, which each host unpacks for its own architecture. */
    private static List<Path> filesOf(ClusterSetup setup) throws IOException {
        try (Stream<Path> all = Files.walk(setup.directory())) {
            return all.filter(Files::isRegularFile)
                    .filter(file -> !file.startsWith(ClusterSetup.libraries(setup.directory())))
                    .toList();
        }
    }

    private static boolean isFor(int node, Path file, ClusterSetup setup) {
        return IntStream.range(0, setup.cluster().size())
                .noneMatch(other ->
                        other != node && file.startsWith(setup.cluster().directory(other)));
    }

    NodeSite site(int node) {
        return sites.get(node);
    }

    /** Returns metrics by name. The router's metrics cover the time since the last call. */
    Map<String, Object> observe() throws IOException {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("hosts", hosts.stream().map(Host::toString).toList());
        if (placement instanceof Placement.Delayed delayed) {
            fields.put("delay", delayed.network());
            fields.put("router", namespaces.orElseThrow().takeStatistics());
        }
        return fields;
    }

    /** Stops all nodes concurrently, then removes their files and the namespaces. */
    @Override
    public void close() {
        sites.stream()
                .map(site -> CompletableFuture.runAsync(site::stop, task -> new Thread(task, "stop-node").start()))
                .toList()
                .forEach(CompletableFuture::join);
        sessions.forEach(HostSession::close);
        namespaces.ifPresent(Namespaces::close);
    }
}
