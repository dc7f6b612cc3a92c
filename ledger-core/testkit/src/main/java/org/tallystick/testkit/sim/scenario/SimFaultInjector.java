package org.tallystick.testkit.sim.scenario;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.tallystick.testkit.sim.FaultInjection;
import org.tallystick.testkit.sim.SimCluster;
import org.tallystick.testkit.sim.SimFault;
import org.tallystick.testkit.sim.SimLink;
import org.tallystick.testkit.sim.SimMachine;
import org.tallystick.testkit.sim.SimNetwork;
import org.tallystick.testkit.sim.SimOutage;
import org.tallystick.testkit.sim.SimProfile;
import org.tallystick.testkit.sim.SimTrace;
import org.tallystick.testkit.sim.fault.FaultCatalogue;

/** Starts and ends the faults of a scenario on schedule. */
final class SimFaultInjector {
    private final SimCluster cluster;
    private final List<SimFault> waiting;
    private final List<ActiveFault> active = new ArrayList<>();
    private final SimProfile latency;
    private final SplittableRandom random;
    private boolean inOutage;

    /** A triggered fault, which may not have started yet. */
    private final class ActiveFault {
        private final SimFault fault;
        private final FaultInjection injection;
        private boolean started;

        ActiveFault(SimFault fault) {
            this.fault = fault;
            this.injection = new FaultInjection(
                    cluster,
                    fault.machine(),
                    fault.duration(),
                    fault.seed(),
                    () -> active.contains(this),
                    () -> applyNetworkFaults(fault.seed() % 2 == 0));
        }
    }

    SimFaultInjector(SimCluster cluster, List<SimFault> faults, SimProfile latency, long seed) {
        this.random = new SplittableRandom(seed);
        this.cluster = cluster;
        this.waiting = new ArrayList<>(faults);
        this.latency = latency;
    }

    /** Sets the latencies, and starts all nodes. */
    void start() {
        applyNetworkFaults(true);
        cluster.startAll();
        if (cluster.shape().twins() > 0) {
            switchTwins();
        }
    }

    /** During faults, the rest of the cluster alternates between the two twins. */
    private void switchTwins() {
        applyNetworkFaults(true); // again after all faults have ended, to reconnect the honest machines
        if (!areOver()) {
            long maxDelay = cluster.checks().expectsForks() ? 8_000_000_000L : 2_000_000_000L; // forks take a while
            cluster.scheduler().after(100_000_000 + random.nextLong(maxDelay), this::switchTwins);
        }
    }

    /** Whether all faults are over. */
    boolean areOver() {
        return waiting.isEmpty() && active.isEmpty();
    }

    /** Triggers the faults that are due; call periodically. */
    void poll() {
        while (!waiting.isEmpty()
                && waiting.get(0).atHeight() <= cluster.checks().head()) {
            ActiveFault current = new ActiveFault(waiting.remove(0));
            active.add(current);
            cluster.scheduler().after(current.fault.delay(), () -> start(current));
        }
    }

    private void trace(SimFault fault, int phase) {
        String name = fault.fault().name();
        long now = cluster.scheduler().now();
        cluster.trace().record(now, fault.machine(), SimTrace.Kind.FAULT, name.hashCode() * 2L + phase);
        if (cluster.trace().isLogged()) {
            String text = (phase == 0 ? "begin " : "end ") + FaultCatalogue.text(fault.fault());
            cluster.trace().note(now, fault.machine(), text);
        }
    }

    private void start(ActiveFault current) {
        if (!active.contains(current)) {
            return;
        }
        current.started = true;
        trace(current.fault, 0);
        current.fault.fault().start(current.injection);
        if (current.fault.fault().isNetworkFault()) {
            current.injection.relink();
        }
        cluster.scheduler().after(current.fault.duration(), () -> end(current));
    }

    private void end(ActiveFault current) {
        if (!active.remove(current)) {
            return;
        }
        trace(current.fault, 1);
        if (current.started) {
            current.fault.fault().end(current.injection);
        }
        if (current.fault.fault().isNetworkFault()) {
            applyNetworkFaults(true);
        }
    }

    /** Ends all faults immediately, and restarts crashed nodes. */
    void healAll() {
        waiting.clear();
        new ArrayList<>(active).forEach(this::end);
        applyNetworkFaults(true);
        for (SimMachine machine : cluster.machines()) {
            machine.disk().heal();
            machine.clock().heal();
            if (machine.isUp() && machine.disk().hasFailed()) {
                cluster.crash(machine.number()); // a node whose disk failed has stopped permanently
            }
        }
        cluster.startAll();
    }

    /** Runs an outage after all faults have ended; nothing else changes the network meanwhile. */
    void runOutage(SimOutage outage) {
        inOutage = true;
        outage.inject(cluster, () -> {
            inOutage = false;
            applyNetworkFaults(true);
        });
    }

    /** Resets the network, then applies every active fault in order. */
    private void applyNetworkFaults(boolean abrupt) {
        if (inOutage) {
            return;
        }
        SimNetwork network = cluster.network();
        int machines = cluster.machines().size();
        for (int a = 0; a < machines; a++) {
            for (int b = 0; b < machines; b++) {
                SimLink link = network.link(a, b);
                link.heal();
                latency.apply(link, a, b);
                for (ActiveFault current : active) {
                    if (current.started && current.fault.fault().isNetworkFault()) {
                        current.fault.fault().applyToLink(current.injection, a, b, link);
                    }
                }
            }
        }
        boolean apart = abrupt
                && !areOver()
                && (random.nextInt(3) == 0 || cluster.checks().expectsForks());
        cluster.separateTwins(apart);
        network.linksChanged(abrupt);
    }
}
