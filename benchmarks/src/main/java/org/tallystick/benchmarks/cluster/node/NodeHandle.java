package org.tallystick.benchmarks.cluster.node;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.benchmarks.cluster.control.ControlCodec;
import org.tallystick.benchmarks.cluster.control.ControlKind;
import org.tallystick.benchmarks.cluster.control.NodeLink;
import org.tallystick.benchmarks.cluster.control.NodeReport;
import org.tallystick.benchmarks.fixture.ProcessUsage;
import org.tallystick.codec.MalformedException;
import org.tallystick.node.cluster.ChildJvm;
import org.tallystick.node.cluster.LocalCluster;

/** One node of the cluster as the coordinator sees it: its process, which may be killed and started again, and the link to it. */
public final class NodeHandle {
    private static final Logger LOG = LoggerFactory.getLogger(NodeHandle.class);

    /** Where a node stands. */
    public enum State {
        /** Not started, or ended in good order. */
        STOPPED,
        /** Started, and not yet open. */
        STARTING,
        /** Open; its report says how it is doing. */
        UP,
        /** Killed on purpose. */
        KILLED,
        /** Its process has ended by itself, which it should not. */
        DIED
    }

    private final int index;
    private final LocalCluster cluster;
    private final ChildJvm.Command command;
    private final NodeLink.Listener listener;

    private ChildJvm child;
    private State state = State.STOPPED;
    private NodeLink link;
    private NodeReport report;
    private long startedNanos;
    private int starts;
    private boolean retired;
    private Duration cpuOfEarlier = Duration.ZERO;

    NodeHandle(LocalCluster cluster, int index, ChildJvm.Command command, NodeLink.Listener listener) {
        this.cluster = cluster;
        this.index = index;
        this.command = command;
        this.listener = listener;
    }

    public String name() {
        return cluster.name(index);
    }

    /** The directory of its store. */
    public Path store() {
        return cluster.storage(index).directory();
    }

    /** Starts the process and returns at once. After {@link #retire} it does nothing. */
    public synchronized void start() throws IOException {
        if (retired) {
            return;
        }
        startedNanos = System.nanoTime();
        try {
            child = cluster.spawn(index, command);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
        Process started = child.process();
        state = State.STARTING;
        report = null;
        starts++;
        started.onExit().thenRun(() -> ended(started));
        link = new NodeLink(index, started, listener);
        link.ask(ControlKind.REPORT, new byte[0]).thenRun(() -> opened(started));
    }

    private synchronized void opened(Process which) {
        if (child.process() == which && state == State.STARTING) {
            state = State.UP;
        }
    }

    private synchronized void ended(Process which) {
        if (child.process() == which && (state == State.STARTING || state == State.UP)) {
            LOG.error("{} ended by itself with {}", name(), which.exitValue());
            state = State.DIED;
        }
    }

    /** Ends the process with SIGKILL, and returns when it is gone. */
    public void kill() {
        synchronized (this) {
            state = State.KILLED;
            report = null;
            cpuOfEarlier = cpuOfEarlier.plus(ProcessUsage.cpu(child.process().toHandle()));
            link.close();
        }
        cluster.kill(index);
    }

    /** Announces that the cluster closes: the end of the process is expected, and no other is started. */
    synchronized void retire() {
        retired = true;
        if (isAlive()) {
            state = State.STOPPED;
        }
    }

    private boolean isAlive() {
        return child != null && child.isAlive();
    }

    /** Asks the node how it is doing; the answer appears in {@link #report}. */
    public CompletableFuture<Void> refresh() {
        NodeLink current = link();
        if (current == null) {
            return CompletableFuture.completedFuture(null);
        }
        return current.ask(ControlKind.REPORT, new byte[0]).handle((payload, error) -> {
            if (error == null) {
                accept(current, payload);
            }
            return null;
        });
    }

    private void accept(NodeLink from, byte[] payload) {
        try {
            NodeReport fresh = ControlCodec.report(payload);
            synchronized (this) {
                if (link == from) {
                    report = fresh;
                }
            }
        } catch (MalformedException e) {
            LOG.warn("a report of {} cannot be read", name(), e);
        }
    }

    /** The link, or null when the node is not open. */
    public synchronized NodeLink link() {
        return state == State.UP && link.isOpen() ? link : null;
    }

    /** The latest report of this process, or null before the first. */
    public synchronized NodeReport report() {
        return state == State.UP ? report : null;
    }

    public synchronized State state() {
        return state;
    }

    /** Whether it takes part and is in step, by its latest report. */
    public boolean running() {
        NodeReport latest = report();
        return latest != null && latest.running();
    }

    public synchronized long startedNanos() {
        return startedNanos;
    }

    /** How often it was started again. */
    synchronized int restarts() {
        return Math.max(0, starts - 1);
    }

    /** Processor time of all its processes so far. */
    synchronized Duration cpu() {
        return isAlive() ? cpuOfEarlier.plus(ProcessUsage.cpu(child.process().toHandle())) : cpuOfEarlier;
    }

    public synchronized long residentMegabytes() {
        return isAlive() ? ProcessUsage.kibibytes(child.process().pid(), "VmRSS") >> 10 : 0;
    }

    /** The last line that the process wrote to its error output, or nothing. */
    public synchronized String lastWords() {
        return child == null ? "" : child.lastError();
    }
}
