package org.tallystick.testkit.sim.scenario;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.tallystick.model.Parameters;
import org.tallystick.testkit.sim.FaultType;
import org.tallystick.testkit.sim.SimCluster;
import org.tallystick.testkit.sim.SimEngine;
import org.tallystick.testkit.sim.SimFault;
import org.tallystick.testkit.sim.SimLatency;
import org.tallystick.testkit.sim.byzantine.KeyOnly;
import org.tallystick.testkit.sim.fault.FaultCatalogue;

/**
 * A proof-of-stake scenario, derived from a seed. {@link StakeRun} runs it.
 *
 * <p>The first machines are <em>suspects</em>: those that are faulty on purpose, and sometimes one more, whose clock and disk
 * may fail. They may be most of the validators. Unless a fork is wanted, their stake with all that is ever delegated to them is
 * less than a third of it together with the stake that never leaves.
 *
 * @param seed what all else was drawn from
 * @param shape the cluster; its observer, if any, becomes a candidate
 * @param suspects how many of the first machines are suspects
 * @param stakes the first stake of each validator
 * @param moves the changes of stake, in order
 * @param network between the machines
 * @param faults in the order of their height
 */
public record StakeScenario(
        long seed,
        SimCluster.Shape shape,
        int suspects,
        List<Long> stakes,
        List<Move> moves,
        SimLatency network,
        List<SimFault> faults) {
    /** The height that the chain must reach before the faults end. */
    static final int HEIGHTS = 30;

    static final long MIN_STAKE = 1_000;

    private static final int[] SIZES = {4, 4, 4, 5, 5, 7};
    private static final int MAX_FAULT_MS = 15_000;

    /** The type of a move. */
    public enum Kind {
        /** A delegator bonds stake. */
        DELEGATE,
        /** The delegator unbonds its stake. */
        UNDELEGATE,
        /** An observer registers as a candidate. */
        JOIN,
        /** An operator unbonds all its stake. */
        LEAVE
    }

    /**
     * A stake change. It is submitted once the chain reaches the given height and the previous move is final.
     *
     * @param machine the machine of the affected validator
     */
    public record Move(long atHeight, Kind kind, int machine, long amount) {}

    /** Copies the lists. */
    public StakeScenario {
        stakes = List.copyOf(stakes);
        moves = List.copyOf(moves);
        faults = List.copyOf(faults);
    }

    /** A scenario of 4, 5 or 7 validators with 2 to 7 moves and 2 to 5 faults, in which the suspects stay below a third. */
    public static StakeScenario random(long seed, SimEngine engine) {
        SplittableRandom random = Scenario.randomSource(seed, 6);
        int validators = SIZES[random.nextInt(SIZES.length)];
        int faulty = random.nextInt(5) == 0 ? 0 : 1 + random.nextInt(validators - 2);
        int suspects = Math.min(validators - 2, faulty + random.nextInt(2));
        int twins = random.nextInt(faulty + 1);
        List<String> byzantine = new ArrayList<>();
        while (twins + byzantine.size() < faulty) {
            byzantine.add(engine.byzantine()
                    .get(random.nextInt(engine.byzantine().size()))
                    .name());
        }
        if (!byzantine.isEmpty() && seed % 3 == 0) {
            byzantine.set(0, KeyOnly.NAME);
        }
        SimCluster.Shape shape = new SimCluster.Shape(
                validators, random.nextInt(3) == 0 ? 1 : 0, twins, byzantine, parameters(random), engine.name());

        long unit = random.nextBoolean() ? 100_000 : 1_000_000_000_000L; // the larger exceeds the maximum voting power
        List<Long> honest = LongStream.range(suspects, validators)
                .mapToObj(machine -> (long) (unit * Math.pow(20, random.nextDouble())))
                .toList();
        boolean lastLeaves = honest.size() > 2 && random.nextInt(3) == 0;
        long permanentStake = honest.stream()
                .limit(honest.size() - (lastLeaves ? 1L : 0L))
                .mapToLong(stake -> stake)
                .sum();
        long allowed = permanentStake / 2 - permanentStake / 1_000; // the margin is for the rounding of stake to power
        long bonded = random.nextBoolean() ? allowed : allowed / 2;
        List<Long> stakes = new ArrayList<>(split(bonded, suspects, random));
        stakes.addAll(honest);

        List<Move> moves = moves(random, shape, suspects, lastLeaves, permanentStake, allowed - bonded);
        if (lastLeaves) {
            moves.add(new Move(height(random), Kind.LEAVE, validators - 1, stakes.get(validators - 1)));
        }
        moves.sort(Comparator.comparingLong(Move::atHeight));
        return new StakeScenario(
                seed, shape, suspects, stakes, moves, latency(random), faults(random, shape, suspects));
    }

    /**
     * A scenario without faults, in which twins hold 34 to 60 percent of the stake. The other validators form two sides with
     * equal stake, the even and the odd machines; each side has a quorum together with the twins.
     */
    public static StakeScenario forking(long seed, SimEngine engine) {
        SplittableRandom random = Scenario.randomSource(seed, 7);
        int twins = 1 + random.nextInt(3);
        int eachSide = 1 + random.nextInt(2);
        long unit = 1_000_000;
        long percent = 34L + random.nextInt(27);
        List<Long> stakes = new ArrayList<>(split(2 * percent * unit, twins, random));
        List<Long> oneSide = split((100 - percent) * unit, eachSide, random);
        List<Long> otherSide = split((100 - percent) * unit, eachSide, random);
        for (int i = 0; i < eachSide; i++) {
            stakes.addAll(List.of(oneSide.get(i), otherSide.get(i)));
        }
        List<Move> moves = List.of( // too small to matter, but each begins an epoch
                new Move(0, Kind.DELEGATE, 0, MIN_STAKE), new Move(0, Kind.UNDELEGATE, 0, MIN_STAKE));
        SimCluster.Shape shape =
                new SimCluster.Shape(stakes.size(), 0, twins, List.of(), parameters(random), engine.name());
        return new StakeScenario(seed, shape, twins, stakes, moves, latency(random), List.of());
    }

    private static Parameters parameters(SplittableRandom random) {
        int timeout = random.nextBoolean() ? 200 : 500;
        int transactions = random.nextInt(4) == 0 ? 2 : Parameters.DEFAULT.maxBlockTransactions();
        return Scenario.parameters(timeout, timeout * (2 + random.nextInt(5)), transactions).toBuilder()
                .heartbeat(Duration.ofMinutes(1))
                .build();
    }

    private static SimLatency latency(SplittableRandom random) {
        return random.nextInt(5) == 0 ? SimLatency.WAN : SimLatency.LAN;
    }

    private static long height(SplittableRandom random) {
        return 1 + random.nextLong(HEIGHTS - 5);
    }

    /** Splits a sum into uneven parts, none below a fifth of another; rounding loses at most one unit per part. */
    private static List<Long> split(long sum, int parts, SplittableRandom random) {
        long[] weights =
                LongStream.range(0, parts).map(part -> 20 + random.nextInt(81)).toArray();
        long total = LongStream.of(weights).sum();
        return LongStream.of(weights).mapToObj(weight -> sum * weight / total).toList();
    }

    /** Stake on a departed validator triggers no election, so a remaining one always gets a delegation to ensure two elections. */
    private static List<Move> moves(
            SplittableRandom random,
            SimCluster.Shape shape,
            int suspects,
            boolean lastLeaves,
            long permanentStake,
            long suspectBudget) {
        int honest = suspects + random.nextInt(shape.validators() - suspects);
        List<Move> moves = new ArrayList<>(delegation(random, honest, permanentStake));
        if (lastLeaves && honest == shape.validators() - 1) {
            moves.addAll(delegation(random, suspects + random.nextInt(honest - suspects), permanentStake));
        }
        if (suspects > 0 && suspectBudget > 0) {
            moves.add(new Move(height(random), Kind.DELEGATE, random.nextInt(suspects), suspectBudget));
        }
        if (shape.observers() > 0) {
            moves.add(new Move(
                    height(random), Kind.JOIN, shape.validators(), MIN_STAKE + random.nextLong(permanentStake)));
        }
        return moves;
    }

    /** Up to four times the permanent stake, so that one validator often holds a quorum alone; some or all is unbonded again. */
    private static List<Move> delegation(SplittableRandom random, int machine, long permanentStake) {
        long amount = (long) (permanentStake / 10.0 * Math.pow(40, random.nextDouble()));
        long from = height(random);
        return List.of(
                new Move(from, Kind.DELEGATE, machine, amount),
                new Move(from + 5 + random.nextInt(10), Kind.UNDELEGATE, machine, 1 + random.nextLong(amount)));
    }

    /** Faults on any machine, except that clock faults and lost votes, which count towards the fault threshold, hit only suspects. */
    private static List<SimFault> faults(SplittableRandom random, SimCluster.Shape shape, int suspects) {
        boolean hasFragile = suspects > shape.faulty();
        List<FaultType> types = FaultCatalogue.types().stream()
                .filter(type -> type.scope().isInfrastructure() && (hasFragile || !isForSuspects(type)))
                .toList();
        List<SimFault> faults = new ArrayList<>();
        for (int left = 2 + random.nextInt(4); left > 0; left--) {
            FaultType type = types.get(random.nextInt(types.size()));
            faults.add(new SimFault(
                    type.draw(random),
                    1 + random.nextLong(HEIGHTS - 1),
                    random.nextLong(30_000_000),
                    (long) (1e6 * Math.pow(MAX_FAULT_MS, random.nextDouble())),
                    isForSuspects(type) ? suspects - 1 : random.nextInt(shape.validators() + shape.observers()),
                    random.nextLong(Long.MAX_VALUE)));
        }
        faults.sort(Comparator.comparingLong(SimFault::atHeight));
        return faults;
    }

    private static boolean isForSuspects(FaultType type) {
        return type.costsVotes() || type.scope() == FaultType.Scope.CLOCK;
    }

    /** Returns the cluster, network and faults, for reports. It cannot be run, as it lacks the stakes. */
    public Scenario outline() {
        return new Scenario(seed, shape, network, 1, 1, 0, false, HEIGHTS, 0, faults);
    }
}
