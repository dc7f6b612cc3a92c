package org.tallystick.consensus.bft;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.tallystick.api.Ledger;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.ValidatorSet;
import org.tallystick.spi.consensus.Effect;
import org.tallystick.spi.consensus.EngineEvent;
import org.tallystick.spi.storage.VoteJournal;
import org.tallystick.testkit.SimCrypto;
import org.tallystick.testkit.sim.FaultType;
import org.tallystick.testkit.sim.LedgerNodes;
import org.tallystick.testkit.sim.SimCluster;
import org.tallystick.testkit.sim.SimFault;
import org.tallystick.testkit.sim.SimNodes;
import org.tallystick.testkit.sim.SimProbe;
import org.tallystick.testkit.sim.fault.FaultCatalogue;
import org.tallystick.testkit.sim.scenario.Scenario;
import org.tallystick.testkit.sim.scenario.SimRun;

/**
 * Records what the honest nodes of a simulation sign, receive and finalize, for {@code consensus/model/trace.pml}. It judges
 * nothing: the rules are in the model. A node whose disk loses synced votes counts as faulty, and is not recorded.
 */
public final class BftTraceRecorder implements SimNodes, SimProbe {
    private final SimNodes nodes = new LedgerNodes(new BftSimEngine());
    private final Set<Integer> faulty = new HashSet<>();
    private final Map<Integer, Parts> honest = new HashMap<>();
    private final Map<Long, BftEpochTrace> epochs = new TreeMap<>();

    private BftTraceRecorder(Scenario scenario) {
        scenario.faults().stream()
                .filter(planned -> FaultCatalogue.type(planned.fault().name()).costsVotes())
                .map(SimFault::machine)
                .forEach(faulty::add);
    }

    /**
     * Runs the random scenario of a seed without its sync faults, and writes one trace for each epoch. The signature has only JDK
     * types, so that a test can call a copy of this class that runs a mutant.
     *
     * @return the files
     */
    public static List<Path> record(long seed, Path directory) throws IOException {
        Scenario drawn = Scenario.random(seed, new BftSimEngine());
        Scenario scenario = drawn.with(drawn.faults().stream()
                .filter(planned -> FaultCatalogue.type(planned.fault().name()).scope() != FaultType.Scope.SYNC)
                .toList());
        BftTraceRecorder recorder = new BftTraceRecorder(scenario);
        SimRun.run(scenario, SimCrypto.MOCK, recorder, null, recorder);
        Files.createDirectories(directory);
        List<Path> files = new ArrayList<>();
        for (Map.Entry<Long, BftEpochTrace> epoch : recorder.epochs.entrySet()) {
            Path file = directory.resolve("seed-" + seed + "-epoch-" + epoch.getKey() + ".trace");
            files.add(Files.write(file, epoch.getValue().lines()));
        }
        return files;
    }

    @Override
    public Ledger open(Parts parts) {
        if (parts.honest() && !faulty.contains(parts.machine())) {
            honest.put(parts.machine(), parts);
        }
        return nodes.open(parts);
    }

    @Override
    public long recoveryBound(SimCluster.Shape shape) {
        return nodes.recoveryBound(shape);
    }

    @Override
    public long recoveryBound(SimCluster.Shape shape, int dead) {
        return nodes.recoveryBound(shape, dead);
    }

    @Override
    public void event(int machine, long now, EngineEvent event) {
        if (!honest.containsKey(machine)) {
            return;
        }
        if (event instanceof EngineEvent.Received received) {
            receive(machine, received.message());
        } else if (event instanceof EngineEvent.Finalized last) {
            commit(machine, last.head(), last.hash(), last.epochInfo().config().validators());
            receive(machine, last.certificate());
        } else if (event instanceof EngineEvent.Start start) {
            ValidatorSet validators = start.epochInfo().config().validators();
            commit(machine, start.head(), start.headHash(), validators);
            receive(machine, start.certificate());
            epoch(validators.epoch()).restart(machine, envelopes(start.journal()));
        }
    }

    @Override
    public void effect(int machine, long now, Effect effect) {
        if (!honest.containsKey(machine)) {
            return;
        }
        if (effect instanceof Effect.Broadcast broadcast) {
            epoch(BftMessageCodec.epochOf(broadcast.message())).broadcast(machine, broadcast.message());
        } else if (effect instanceof Effect.Finalize finalize) {
            epoch(BftMessageCodec.epochOf(finalize.certificate())).decide(machine, finalize.certificate());
        }
    }

    private void receive(int machine, Bytes message) {
        BftEpochTrace trace = epochs.get(BftMessageCodec.epochOf(message));
        if (trace != null) {
            trace.receive(machine, message);
        }
    }

    /** Records a node's new head. The given validators decide the next block, so a boundary starts their epoch. */
    private void commit(int machine, BlockHeader head, Hash hash, ValidatorSet validators) {
        Genesis genesis = honest.get(machine).genesis();
        epochs.computeIfAbsent(
                validators.epoch(), epoch -> new BftEpochTrace(GenesisCodec.chainId(genesis), validators, hash));
        epochs.forEach((epoch, trace) -> {
            if (head.height() > 0 && head.engineFields().equals(Committee.engineFields(epoch))) {
                trace.commit(machine, head, hash);
            }
        });
    }

    private BftEpochTrace epoch(long epoch) {
        return epochs.get(epoch);
    }

    /** The envelopes in the records of a journal. */
    private static List<Bytes> envelopes(List<VoteJournal.Entry> journal) {
        List<Bytes> envelopes = new ArrayList<>();
        try {
            for (VoteJournal.Entry entry : journal) {
                CanonicalReader in = new CanonicalReader(entry.data());
                in.u8("kind of record");
                in.u64("epoch");
                in.u64("floor");
                in.u64("highest view voted in");
                envelopes.add(in.bytes32("items", VoteJournal.MAX_RECORD));
            }
        } catch (MalformedException e) {
            throw new IllegalStateException("the format of the journal has changed", e);
        }
        return envelopes;
    }
}
