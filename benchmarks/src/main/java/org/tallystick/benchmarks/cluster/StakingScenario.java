package org.tallystick.benchmarks.cluster;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.tallystick.benchmarks.cluster.control.ControlCodec;
import org.tallystick.benchmarks.cluster.control.ControlResponse;
import org.tallystick.benchmarks.cluster.node.Cluster;
import org.tallystick.benchmarks.cluster.node.ClusterException;
import org.tallystick.benchmarks.cluster.node.ControlRequests;
import org.tallystick.benchmarks.cluster.node.NodeHandle;
import org.tallystick.benchmarks.cluster.node.OpenNetwork;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.Call;
import org.tallystick.contract.staking.StakingContract;
import org.tallystick.contract.staking.StakingRecords.Bond;
import org.tallystick.contract.staking.StakingRecords.Standing;
import org.tallystick.contract.staking.StakingRecords.Summary;
import org.tallystick.crypto.Signer;
import org.tallystick.internal.execution.BuiltInContracts;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Economy;
import org.tallystick.model.Transaction;
import org.tallystick.node.cluster.LocalCluster;

/** The staking scenario of an open network: elects a new validator before the load, and checks the accounting afterwards. */
record StakingScenario(OpenNetwork network, LocalCluster local, Cluster cluster) {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final long POLL_MS = 250;

    /** Registers the last node and delegates to the first, unless an earlier run did so; blocks until no round is due. */
    void elect() throws ClusterException, InterruptedException {
        int last = local.size() - 1;
        Summary before = summary();
        if (before.candidates().size() < local.size()) {
            call(network.operator(last), network.registration(local, last));
        }
        if (before.round() == 0) {
            call(network.delegator(), new Bond(OpenNetwork.idOf(network.operator(0)), OpenNetwork.DELEGATION));
        }
        awaitSettled();
    }

    private void call(Signer key, Call<?> call) throws ClusterException, InterruptedException {
        AccountId sender = OpenNetwork.idOf(key);
        long sequence = ControlRequests.sequences(first(), List.of(new ControlCodec.Lane(sender, 0)))
                .get(0);
        Transaction body = Transaction.builder(GenesisCodec.chainId(local.genesis()), sender)
                .laneAndSequence(0, sequence)
                .validUntil(Instant.now().plus(TIMEOUT))
                .call(StakingContract.ID, BuiltInContracts.staking().codec().encode(call))
                .fee(OpenNetwork.FEE)
                .build();
        ControlResponse response = ControlRequests.submit(first(), TransactionCodec.sign(body, List.of(key)));
        if (!(response instanceof ControlResponse.Final done && done.succeeded())) {
            throw new ClusterException(call.getClass().getSimpleName() + " did not succeed: " + response);
        }
    }

    /** Waits until all fees are distributed and the elections are over, after which no more blocks are produced. */
    Summary awaitSettled() throws ClusterException, InterruptedException {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        Summary summary = summary();
        while (!summary.settled()) {
            if (System.nanoTime() > end) {
                throw new ClusterException("the staking rounds did not finish within " + TIMEOUT.toSeconds() + " s; "
                        + cluster.describe());
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MS);
            summary = summary();
        }
        return summary;
    }

    /** Returns the accounting violations after a run. */
    List<String> problems(Summary summary) {
        Economy economy = local.genesis().economy().orElseThrow();
        Amount first = Stream.concat(
                        economy.balances().stream().map(Economy.FirstBalance::amount),
                        economy.staking().orElseThrow().initialStakes().stream().map(Economy.InitialStake::stake))
                .reduce(Amount.ZERO, Amount::plus);
        List<String> problems = new ArrayList<>();
        if (!summary.token().supply().plus(summary.token().burned()).equals(first)) {
            problems.add("supply and burned do not add up to " + first + ": " + summary.token());
        }
        summary.candidates().stream()
                .filter(profile -> profile.candidate().standing() == Standing.CONVICTED)
                .forEach(profile ->
                        problems.add(profile.candidate().validator().name() + " was convicted of equivocation"));
        if (summary.candidates().stream().allMatch(profile -> profile.earned().isZero())) {
            problems.add("no validator was rewarded for its blocks");
        }
        return problems;
    }

    private Summary summary() throws ClusterException, InterruptedException {
        return ControlRequests.staking(first());
    }

    private NodeHandle first() {
        return cluster.nodes().get(0);
    }
}
