package org.tallystick.testkit.sim.scenario;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.tallystick.api.Rejection;
import org.tallystick.api.SubmitResult;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.Call;
import org.tallystick.contract.staking.StakingContract;
import org.tallystick.contract.staking.StakingRecords;
import org.tallystick.crypto.Signer;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;
import org.tallystick.model.SignedTransaction;
import org.tallystick.model.StakingTerms;
import org.tallystick.model.Transaction;
import org.tallystick.testkit.SimCrypto;
import org.tallystick.testkit.sim.SimClient;
import org.tallystick.testkit.sim.SimClock;
import org.tallystick.testkit.sim.SimCluster;
import org.tallystick.testkit.sim.SimContracts;
import org.tallystick.testkit.sim.SimFees;
import org.tallystick.testkit.sim.SimMachine;
import org.tallystick.testkit.sim.SimRuntime;
import org.tallystick.testkit.sim.SimStaking;
import org.tallystick.testkit.sim.SimTrace;
import org.tallystick.testkit.sim.scenario.StakeScenario.Move;

/** The operators and the delegator of a {@link StakeScenario}. They send each move to one node after another until it is final. */
final class SimStakers {
    private static final int DELEGATOR = SimStaking.CLIENTS - 1;
    private static final long RETRY_DELAY = 400_000_000;

    /** Elections run as often as allowed. No validator is suspended, as that could give the suspects a third of the power. */
    static final StakingTerms TERMS = new StakingTerms(
            16,
            Amount.of(StakeScenario.MIN_STAKE),
            Duration.ofSeconds(StakingTerms.MAX_ERAS),
            Duration.ofSeconds(1),
            Duration.ofSeconds(1),
            Integer.MAX_VALUE,
            10);

    private final SimCluster cluster;
    private final List<Move> moves;
    private final SplittableRandom random;
    private final Hash chainId;
    private final Map<AccountId, Long> sequences = new HashMap<>(); // looked up, never iterated
    private int done;
    private SignedTransaction current;

    SimStakers(SimCluster cluster, List<Move> moves, long seed) {
        this.cluster = cluster;
        this.moves = moves;
        this.random = new SplittableRandom(seed);
        this.chainId = GenesisCodec.chainId(cluster.genesis());
    }

    private static Signer senderOf(Move move, SimCrypto crypto) {
        return switch (move.kind()) {
            case DELEGATE, UNDELEGATE -> crypto.account(DELEGATOR);
            case JOIN, LEAVE -> SimStaking.operator(crypto, move.machine());
        };
    }

    /** Whether all moves are final. */
    boolean areDone() {
        return done == moves.size();
    }

    /** Starts sending moves as they become due. */
    void start() {
        if (areDone()) {
            return;
        }
        cluster.scheduler().after(RETRY_DELAY, this::start);
        List<SimMachine> running = cluster.running();
        if (running.isEmpty()) {
            return;
        }
        SimMachine machine = running.get(random.nextInt(running.size()));
        if (current == null && isDue(moves.get(done), machine)) {
            current = sign(moves.get(done));
        }
        if (current != null) {
            submit(machine, current);
        }
    }

    /** Nothing is undelegated before the first election, so that voting power both rises and falls. */
    private boolean isDue(Move move, SimMachine machine) {
        return move.atHeight() <= cluster.checks().head()
                && (move.kind() != StakeScenario.Kind.UNDELEGATE
                        || machine.ledger().config().epoch() > 0);
    }

    private void submit(SimMachine machine, SignedTransaction transaction) {
        SimRuntime life = machine.runtime();
        life.enter(
                SimTrace.Kind.SUBMIT,
                done,
                () -> machine.ledger().submitForOutcome(transaction).thenAccept(result -> {
                    if (life.isAlive() && transaction.equals(current) && isOver(machine, result)) {
                        sequences.merge(transaction.body().sender(), 1L, Long::sum);
                        current = null;
                        done++;
                    }
                }));
    }

    /** A move may revert: its validator may have been slashed, or have left. */
    private boolean isOver(SimMachine machine, SubmitResult result) {
        if (result instanceof SubmitResult.Final ended) {
            cluster.checks().acknowledged(machine.number(), ended.receipt());
            return true;
        }
        return result.refusal().map(Rejection::reason).orElse(null) == Rejection.Reason.SEQUENCE_USED;
    }

    private SignedTransaction sign(Move move) {
        Signer signer = senderOf(move, cluster.crypto());
        AccountId sender = SimClient.accountId(signer);
        Transaction.Builder body = Transaction.builder(chainId, sender)
                .laneAndSequence(0, sequences.getOrDefault(sender, 0L))
                .validUntil(Instant.ofEpochMilli(SimClock.EPOCH_MS)
                        .plusNanos(cluster.scheduler().now())
                        .plusMillis(cluster.genesis().parameters().maxTransactionLifetimeMs() / 2))
                .call(StakingContract.ID, SimContracts.encode(callOf(move)).call())
                .resourceLimit(SimClient.SUFFICIENT_UNITS);
        return TransactionCodec.sign(SimFees.offering(cluster.genesis(), 0, body), List.of(signer));
    }

    private Call<?> callOf(Move move) {
        AccountId operator = SimStaking.operatorId(cluster.crypto(), move.machine());
        Amount amount = Amount.of(move.amount());
        return switch (move.kind()) {
            case DELEGATE -> new StakingRecords.Bond(operator, amount);
            case UNDELEGATE, LEAVE -> new StakingRecords.Unbond(operator, amount);
            case JOIN -> SimStaking.register(cluster, move.machine(), move.amount());
        };
    }
}
