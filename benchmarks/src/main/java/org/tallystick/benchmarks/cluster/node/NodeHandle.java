package org.tallystick.benchmarks.cluster.node;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.benchmarks.cluster.control.ControlCodec;
import org.tallystick.benchmarks.cluster.control.ControlKind;
import org.tallystick.benchmarks.cluster.control.NodeLink;
import org.tallystick.benchmarks.cluster.control.NodeReport;
import org.tallystick.codec.MalformedException;

/** The coordinator's handle to a cluster node: its process, which can be killed and restarted, and its control connection. */
public final class NodeHandle {
    private static final Logger LOG = LoggerFactory.getLogger(NodeHandle.class);
    private static final int ROUND_TRIPS = 3;

    /** The lifecycle state of a node. */
    public enum State {
        /** Not started, or stopped gracefully. */
        STOPPED,
        /** Started but not yet ready. */
        STARTING,
        /** Open; see its report for health. */
        UP,
        /** Killed on purpose. */
        KILLED,
        /** Exited unexpectedly. */
        DIED
    }

    private final int index;
    private final String name;
    private final NodeSite site;
    private final NodeLink.Listener listener;

    /** Held while a process starts. That may involve a remote login, which must not block the load generator. */
    private final Object startLock = new Object();

    private Process process;
    private State state = State.STOPPED;
    private NodeLink link;
    private NodeReport report;
    private long startedNanos;
    private int starts;
    private boolean retired;
    private Duration cpuOfEarlier = Duration.ZERO;

    NodeHandle(int index, String name, NodeSite site, NodeLink.Listener listener) {
        this.index = index;
        this.name = name;
        this.site = site;
        this.listener = listener;
    }

    public String name() {
        return name;
    }

    /** The size of the node's store. */
    public long diskBytes() throws IOException {
        return site.diskBytes(link());
    }

    /** Starts the process without waiting for the node to be ready. Does nothing after {@link #retire}. */
    public void start() throws IOException {
        synchronized (startLock) {
            if (!retired) {
                long startTime = System.nanoTime();
                started(site.start(), startTime);
            }
        }
    }

    private synchronized void started(NodeSite.Started launch, long startTime) {
        Process started = launch.process();
        startedNanos = startTime;
        process = started;
        state = State.STARTING;
        report = null;
        starts++;
        started.onExit().thenRun(() -> onExit(started));
        link = new NodeLink(index, launch.connector(), listener);
        link.request(ControlKind.REPORT, new byte[0]).thenRun(() -> opened(started));
    }

    private synchronized void opened(Process which) {
        if (process == which && state == State.STARTING) {
            state = State.UP;
        }
    }

    private synchronized void onExit(Process which) {
        if (process == which && (state == State.STARTING || state == State.UP)) {
            LOG.error("{} exited unexpectedly with {}", name(), which.exitValue());
            state = State.DIED;
        }
    }

    /** Sends SIGKILL and waits for the process to exit. */
    public void kill() throws IOException {
        Duration used = site.cpu(link());
        synchronized (this) {
            state = State.KILLED;
            report = null;
            cpuOfEarlier = cpuOfEarlier.plus(used);
            link.close();
        }
        site.kill();
    }

    /** Marks the node as shutting down: its process is expected to exit, and is not restarted. */
    void retire() {
        synchronized (startLock) {
            retired = true;
        }
        synchronized (this) {
            if (process != null && process.isAlive()) {
                state = State.STOPPED;
            }
        }
    }

    /** Requests the node's status and updates {@link #report}. */
    public CompletableFuture<Void> refresh() {
        NodeLink current = link();
        if (current == null) {
            return CompletableFuture.completedFuture(null);
        }
        return current.request(ControlKind.REPORT, new byte[0]).handle((payload, error) -> {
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

    /** Returns the connection, or null if the node is not up. */
    public synchronized NodeLink link() {
        return state == State.UP && link.isOpen() ? link : null;
    }

    /** Returns the current process's latest report, or null if there is none yet. */
    public synchronized NodeReport report() {
        return state == State.UP ? report : null;
    }

    public synchronized State state() {
        return state;
    }

    /** Whether the node participates and is in sync, according to its latest report. */
    public boolean running() {
        NodeReport latest = report();
        return latest != null && latest.running();
    }

    public synchronized long startedNanos() {
        return startedNanos;
    }

    /** The number of restarts. */
    synchronized int restarts() {
        return Math.max(0, starts - 1);
    }

    /** The total CPU time of the node's processes. */
    public Duration cpu() {
        Duration present = site.cpu(link());
        synchronized (this) {
            return cpuOfEarlier.plus(present);
        }
    }

    public long residentMegabytes() {
        return site.residentKibibytes(link()) >> 10;
    }

    /** The minimum round-trip time of the link in ms, which every client latency includes. */
    double linkRoundTripMillis() {
        long shortest = Long.MAX_VALUE;
        for (int attempt = 0; attempt < ROUND_TRIPS; attempt++) {
            long before = System.nanoTime();
            refresh().completeOnTimeout(null, 1, TimeUnit.SECONDS).join();
            shortest = Math.min(shortest, System.nanoTime() - before);
        }
        return Math.round(shortest / 1e3) / 1e3;
    }

    /** The last line that the process wrote to standard error; empty if none. */
    public String lastErrorLine() {
        return site.lastErrorLine();
    }
}
