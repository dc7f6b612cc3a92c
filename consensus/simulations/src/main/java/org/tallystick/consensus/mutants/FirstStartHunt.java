package org.tallystick.consensus.mutants;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.tallystick.consensus.bft.BftSimEngine;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.Signer;
import org.tallystick.model.Amount;
import org.tallystick.model.Parameters;
import org.tallystick.testkit.SimCrypto;
import org.tallystick.testkit.sim.LedgerNodes;
import org.tallystick.testkit.sim.SimCaller;
import org.tallystick.testkit.sim.SimClient;
import org.tallystick.testkit.sim.SimCluster;
import org.tallystick.testkit.sim.SimWorkload;

/** Attacks the rule First start of {@code bft}. Loaded again for every mutant, so its API has only the JDK's types. */
public final class FirstStartHunt {
    private static final long SECOND = 1_000_000_000L;
    private static final int FAULT_STEPS = 12;
    private static final int FIRST_SPARE_ACCOUNT = 500;
    private static final List<String> BEHAVIOURS = List.of("silent", "forging", "replaying", "equivocating");

    private final Random random;
    private final int validators;
    private final int maxFaulty;
    private SimCluster cluster;

    private FirstStartHunt(long seed) {
        random = new Random(seed * 0x9E3779B97F4A7C15L);
        maxFaulty = 1 + random.nextInt(2);
        validators = 3 * maxFaulty + 1;
    }

    /** As {@link Hunt#hunt}, but always on the caller's thread. */
    public static Map<String, Object> hunt(long firstSeed, long maxRuns, long maxProcessorNanos, int threads) {
        return AttachmentHunt.hunt(firstSeed, maxRuns, maxProcessorNanos, FirstStartHunt::run);
    }

    private static List<String> run(long seed) {
        FirstStartHunt hunt = new FirstStartHunt(seed);
        if (seed % 3 == 1) {
            hunt.startAgainWithWipedDisks();
        } else {
            hunt.startAmidFaults();
        }
        return hunt.cluster.checks().violations();
    }

    /** A quorum starts the ledger. Later, a quorum of wiped and never started validators must not start a second one. */
    private void startAgainWithWipedDisks() {
        create(0, List.of());
        List<Integer> order =
                new ArrayList<>(IntStream.range(0, validators).boxed().toList());
        Collections.shuffle(order, random);
        int quorum = validators - maxFaulty;
        order.subList(0, quorum).forEach(cluster::start);
        submit(0);
        require(() -> cluster.checks().head() > 0, "a quorum does not start the ledger");

        order.forEach(cluster::crash);
        int first = 1 + random.nextInt(maxFaulty);
        for (int machine : order.subList(first, first + quorum)) {
            if (cluster.machine(machine).startCount() > 0) {
                cluster.wipe(machine);
                cluster.start(machine); // creates a watermark, which must not count at the next start
                cluster.crash(machine);
            }
        }
        order.subList(first, first + quorum).forEach(cluster::start);
        submit(1);
        cluster.run(20 * SECOND);
    }

    /** Validators start one by one, amid partitions and crashes. Twins, Byzantine and wiped validators are f in total. */
    private void startAmidFaults() {
        int twins = random.nextInt(maxFaulty + 1);
        List<String> byzantine = random.ints(random.nextInt(maxFaulty - twins + 1), 0, BEHAVIOURS.size())
                .mapToObj(BEHAVIOURS::get)
                .toList();
        create(twins, byzantine);
        int firstWiped = cluster.shape().faulty();
        int machines = cluster.shape().machines();
        new SimWorkload(cluster, 2, 1, SECOND / 2, random.nextLong()).start();
        for (int step = 0; step < FAULT_STEPS; step++) {
            random.ints(maxFaulty + 1L, 0, machines).forEach(cluster::start);
            int machine = random.nextInt(machines);
            if (machine >= firstWiped && machine < maxFaulty) {
                cluster.wipe(machine);
            } else if (random.nextInt(3) == 0) {
                cluster.crash(machine);
            }
            cluster.healNetwork();
            if (random.nextInt(3) == 0) {
                int cut = random.nextInt(machines);
                cluster.partition(
                        true,
                        IntStream.range(0, cut).toArray(),
                        IntStream.range(cut, machines).toArray());
            }
            cluster.separateTwins(random.nextBoolean());
            cluster.run(random.nextLong(2 * SECOND));
        }
        cluster.healNetwork();
        IntStream.range(0, maxFaulty).forEach(cluster::crash);
        IntStream.range(validators, machines).forEach(cluster::crash);
        IntStream.range(maxFaulty, validators).forEach(cluster::start);
        long height = cluster.checks().head();
        require(() -> cluster.checks().head() > height + 2, "the honest validators do not continue on their own");
    }

    private void create(int twins, List<String> byzantine) {
        SimCluster.Shape shape = new SimCluster.Shape(validators, 0, twins, byzantine, Parameters.DEFAULT, "bft");
        cluster = new SimCluster(shape, SimCrypto.MOCK, new LedgerNodes(new BftSimEngine()), random.nextLong());
    }

    private void submit(int account) {
        cluster.run(3 * SECOND);
        Signer key = cluster.crypto().account(FIRST_SPARE_ACCOUNT + account);
        new SimCaller(cluster).submit(key, new TokenContract.Issue("EUR", SimClient.accountId(key), Amount.of(1)));
    }

    private void require(BooleanSupplier condition, String violation) {
        if (!cluster.runUntil(condition, 180 * SECOND)) {
            cluster.checks().violation(violation);
        }
    }
}
