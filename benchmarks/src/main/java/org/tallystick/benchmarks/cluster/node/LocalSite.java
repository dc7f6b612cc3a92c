package org.tallystick.benchmarks.cluster.node;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import org.tallystick.benchmarks.cluster.control.NodeLink;
import org.tallystick.benchmarks.fixture.ProcessUsage;
import org.tallystick.node.cluster.ChildJvm;
import org.tallystick.node.cluster.LocalCluster;

/** Runs a node as a child process. It is measured externally, at no cost to the node. Closing the cluster stops it. */
final class LocalSite implements NodeSite {
    private final LocalCluster cluster;
    private final int index;
    private final ChildJvm.Command command;
    private volatile ChildJvm child;

    LocalSite(LocalCluster cluster, int index, ChildJvm.Command command) {
        this.cluster = cluster;
        this.index = index;
        this.command = command;
    }

    @Override
    public Process start() throws IOException {
        try {
            child = cluster.spawn(index, command);
            return child.process();
        } catch (UncheckedIOException e) {
            throw e.getCause();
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
