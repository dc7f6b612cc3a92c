package org.tallystick.benchmarks.cluster.node;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.benchmarks.cluster.control.NodeLink;
import org.tallystick.benchmarks.cluster.control.NodeSocket;
import org.tallystick.benchmarks.fixture.ProcessUsage;
import org.tallystick.node.cluster.ChildJvm;
import org.tallystick.node.cluster.LocalCluster;

/** Runs a node as a child process. It is measured externally, at no cost to the node. Closing the cluster stops it. */
final class LocalSite implements NodeSite {
    private static final Logger LOG = LoggerFactory.getLogger(LocalSite.class);

    private final LocalCluster cluster;
    private final int index;
    private final Supplier<ChildJvm.Command> command;
    private volatile ChildJvm child;

    LocalSite(LocalCluster cluster, int index, Supplier<ChildJvm.Command> command) {
        this.cluster = cluster;
        this.index = index;
        this.command = command;
    }

    @Override
    public Started start() throws IOException {
        NodeSocket socket = new NodeSocket();
        try {
            child = cluster.spawn(index, command.get().arguments(socket.path()).onLine(this::saveOutput));
            child.process().onExit().thenRun(socket::close);
            return new Started(child.process(), socket);
        } catch (UncheckedIOException e) {
            socket.close();
            throw e.getCause();
        }
    }

    /** Appends a line of the node's standard output, such as a profiler's, to its file. */
    private void saveOutput(String line) {
        Path file = cluster.directory(index).resolve("node.out");
        try {
            Files.writeString(file, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            LOG.warn("cannot write {}: {}", file, e.toString());
        }
    }

    @Override
    public void kill() {
        cluster.kill(index);
    }

    @Override
    public Duration cpu(NodeLink link) {
        return isAlive() ? ProcessUsage.cpu(child.process().toHandle()) : Duration.ZERO;
    }

    @Override
    public long residentKibibytes(NodeLink link) {
        return isAlive() ? ProcessUsage.kibibytes(child.process().pid(), "VmRSS") : 0;
    }

    private boolean isAlive() {
        return child != null && child.isAlive();
    }

    @Override
    public long diskBytes(NodeLink link) throws IOException {
        return ProcessUsage.directoryBytes(cluster.storage(index).directory());
    }

    @Override
    public String lastErrorLine() {
        return child == null ? "" : child.lastError();
    }
}
