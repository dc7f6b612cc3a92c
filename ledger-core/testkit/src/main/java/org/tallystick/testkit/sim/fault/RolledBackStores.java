package org.tallystick.testkit.sim.fault;

import java.util.SplittableRandom;
import org.tallystick.testkit.sim.Fault;
import org.tallystick.testkit.sim.FaultInjection;
import org.tallystick.testkit.sim.SimCluster;
import org.tallystick.testkit.sim.SimCluster.StoreCopy;
import org.tallystick.testkit.sim.SimMachine;

/**
 * The stores of any number of honest nodes, often all, are rolled back to the start of the fault, and some other nodes crash.
 * The signing watermarks are intact, so this does not count towards f.
 *
 * <p>The ledger must halt while no node has the lost blocks. So the lost data returns when the fault ends.
 */
record RolledBackStores() implements Fault {
    @Override
    public String name() {
        return "rolled-back-stores";
    }

    @Override
    public void start(FaultInjection injection) {
        SimCluster cluster = injection.cluster();
        SplittableRandom random = injection.random();
        boolean affectsAll = random.nextInt(3) == 0;
        long delay = random.nextLong(1 + injection.duration() / 2);
        for (SimMachine machine : cluster.running()) {
            if (affectsAll || random.nextBoolean()) {
                StoreCopy old = cluster.copyStore(machine.number());
                injection.later(delay, () -> rollBack(injection, old));
            } else if (random.nextBoolean()) {
                injection.later(delay, () -> cluster.crash(machine.number()));
                injection.onUndo(() -> cluster.start(machine.number()));
            }
        }
    }

    @Override
    public void end(FaultInjection injection) {
        injection.undo();
    }

    private static void rollBack(FaultInjection injection, StoreCopy old) {
        SimCluster cluster = injection.cluster();
        StoreCopy lost = cluster.copyStore(old.machine());
        restartWith(cluster, old);
        injection.onUndo(() -> {
            StoreCopy current = cluster.copyStore(old.machine());
            StoreCopy longer = current.height() > lost.height() ? current : lost;
            longer.content().joinJournals(lost.content(), current.content());
            restartWith(cluster, longer);
        });
    }

    private static void restartWith(SimCluster cluster, StoreCopy store) {
        cluster.replaceStore(store);
        cluster.start(store.machine());
    }
}
