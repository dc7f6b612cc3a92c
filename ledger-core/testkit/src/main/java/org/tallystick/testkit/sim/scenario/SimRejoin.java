package org.tallystick.testkit.sim.scenario;

import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import org.tallystick.model.LedgerConfig;
import org.tallystick.proof.Checkpoint;
import org.tallystick.testkit.sim.SimCluster;
import org.tallystick.testkit.sim.SimDisk;
import org.tallystick.testkit.sim.SimMachine;

/**
 * Replaces a node of a converged cluster by an empty one with a checkpoint, which may crash while it joins. It must reach the
 * checkpoint, and then know every epoch that the others know.
 */
record SimRejoin(SimCluster cluster, SplittableRandom random) {
    private static final long TIMEOUT = 120_000_000_000L;
    private static final int MAX_WRITES_BEFORE_CRASH = 10;

    void run() {
        List<SimMachine> running = cluster.running();
        SimMachine joiner = running.get(random.nextInt(running.size()));
        int number = joiner.number();
        Checkpoint checkpoint = joiner.ledger().governance().checkpoint();
        List<Optional<LedgerConfig>> epochs = configs(joiner, checkpoint);
        cluster.wipe(number);
        cluster.checks().joinsFromSnapshot(number);
        joiner.setCheckpoint(Optional.of(checkpoint));
        cluster.start(number);
        cluster.crashDuring(number, SimDisk.Target.COMMIT, random.nextInt(MAX_WRITES_BEFORE_CRASH));
        BooleanSupplier hasJoined =
                () -> joiner.isUp() && joiner.ledger().head().height() >= checkpoint.height();
        cluster.runUntil(() -> !joiner.isUp() || hasJoined.getAsBoolean(), TIMEOUT);
        cluster.crash(number);
        cluster.start(number);
        if (!cluster.runUntil(hasJoined, TIMEOUT)) {
            cluster.checks()
                    .violation("LIVENESS: n" + number + " does not join in epoch "
                            + checkpoint.config().epoch()
                            + (joiner.isUp() ? ": " + joiner.ledger().health() : ""));
        } else if (!configs(joiner, checkpoint).equals(epochs)) {
            cluster.checks().violation("n" + number + " has joined without the configurations of all epochs");
        }
    }

    private List<Optional<LedgerConfig>> configs(SimMachine machine, Checkpoint upTo) {
        return LongStream.rangeClosed(0, upTo.config().epoch())
                .mapToObj(epoch ->
                        cluster.await(machine, ledger -> ledger.governance().config(epoch)))
                .toList();
    }
}
