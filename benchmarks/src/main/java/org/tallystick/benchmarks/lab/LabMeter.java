package org.tallystick.benchmarks.lab;

import java.util.HashMap;
import java.util.Map;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Hash;
import org.tallystick.spi.consensus.EngineEvent;
import org.tallystick.testkit.sim.SimCluster;
import org.tallystick.testkit.sim.SimProbe;

/** Records, during the load phase, when blocks were proposed and when each honest node persisted them as final. */
final class LabMeter implements SimProbe {
    private final Map<Hash, Long> proposed = new HashMap<>();
    private final Samples finality = new Samples();
    private final Samples receipts = new Samples();
    private long transactions;
    private long highest;
    private long messages;
    private long bytes;
    private long busyNanos;
    private boolean over;
    private final LoadSpec load;

    LabMeter(LoadSpec load) {
        this.load = load;
    }

    @Override
    public boolean clientsStayAtOneMachine() {
        return load.ownNode();
    }

    @Override
    public void event(int machine, long now, EngineEvent event) {
        if (!over && event instanceof EngineEvent.Built built && built.block().isPresent()) {
            proposed.putIfAbsent(built.block().get().hash(), now);
        }
    }

    @Override
    public void committed(int machine, long now, BlockHeader header, Hash hash) {
        if (over) {
            return;
        }
        Long startTime = proposed.get(hash);
        if (startTime != null) {
            finality.add(now - startTime);
        }
        if (header.height() > highest) {
            highest = header.height();
            transactions += header.transactionCount();
        }
    }

    @Override
    public void settled(long now, long nanos) {
        if (!over) {
            receipts.add(nanos);
        }
    }

    @Override
    public void workloadFinished(SimCluster cluster) {
        over = true;
        messages = cluster.network().messages();
        bytes = cluster.network().bytes();
        busyNanos = cluster.scheduler().now();
    }

    /** Nanoseconds from proposal to finality, with one sample per block and honest node. */
    Samples finality() {
        return finality;
    }

    /** Nanoseconds from a client's first attempt to its receipt. */
    Samples receipts() {
        return receipts;
    }

    long transactions() {
        return transactions;
    }

    long heights() {
        return highest;
    }

    long messages() {
        return messages;
    }

    long bytes() {
        return bytes;
    }

    /** The duration of the load phase. */
    long busyNanos() {
        return busyNanos;
    }

    /** The fraction of built blocks that never became final. */
    double abandoned() {
        return proposed.isEmpty() ? 0 : Math.max(0, 1 - (double) highest / proposed.size());
    }
}
