package org.tallystick.consensus.bft.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.tallystick.api.BlockRef;
import org.tallystick.codec.RecoveryCertificate;
import org.tallystick.codec.RecoveryStatement;
import org.tallystick.consensus.bft.BftSimEngine;
import org.tallystick.consensus.poa.PoaSimEngine;
import org.tallystick.contract.governance.Change;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.Signer;
import org.tallystick.model.Amount;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.Parameters;
import org.tallystick.model.Validator;
import org.tallystick.testkit.SimCrypto;
import org.tallystick.testkit.sim.LedgerNodes;
import org.tallystick.testkit.sim.SimCaller;
import org.tallystick.testkit.sim.SimClient;
import org.tallystick.testkit.sim.SimCluster;
import org.tallystick.testkit.sim.SimGenesis;
import org.tallystick.testkit.sim.SimMachine;

/** Operates a simulated cluster: reads each node's health, and applies the remedy that it prints first. */
final class SimOperator {
    static final long SECOND = 1_000_000_000L;

    private static final Pattern REMEDY =
            Pattern.compile("tallystick propose epoch|tallystick recover|declare-loss=(\\w+)");

    /** The kinds of ledger. */
    enum Kind {
        BFT,
        BFT_WITHOUT_GOVERNORS,
        POA
    }

    final SimCluster cluster;
    private int nextAccount = 500;

    SimOperator(Kind kind, int validators, int observers, long seed) {
        SimCluster.Shape shape = new SimCluster.Shape(
                validators, observers, 0, List.of(), Parameters.DEFAULT, kind == Kind.POA ? "poa" : "bft");
        Genesis genesis = SimGenesis.builder(shape, SimCrypto.MOCK, 0).build();
        if (kind == Kind.BFT_WITHOUT_GOVERNORS) {
            Genesis.Builder builder = Genesis.builder("simulation", "bft", Instant.ofEpochMilli(genesis.timestamp()))
                    .contract(TokenContract.ID, TokenContract.VERSION);
            genesis.validators().validators().forEach(builder::validator);
            genesis = builder.build();
        }
        LedgerNodes nodes = new LedgerNodes(kind == Kind.POA ? new PoaSimEngine() : new BftSimEngine());
        cluster = new SimCluster(shape, SimCrypto.MOCK, nodes, seed, genesis);
    }

    void start(int... machines) {
        IntStream.of(machines).forEach(cluster::start);
        cluster.run(10 * SECOND);
    }

    String health(int machine) {
        return cluster.machine(machine).ledger().health().describe();
    }

    List<String> healthOfAll() {
        return cluster.running().stream()
                .map(machine -> "\nn" + machine.number() + ": " + health(machine.number()))
                .toList();
    }

    /** Submits a call from a new account, without waiting for its block. */
    void submit() {
        Signer key = cluster.crypto().account(nextAccount++);
        new SimCaller(cluster).submit(key, new TokenContract.Issue("EUR", SimClient.accountId(key), Amount.of(1)));
    }

    /** Submits a call, and returns whether the ledger grows. */
    boolean finalizesACall() {
        long height = cluster.checks().head();
        submit();
        cluster.runUntil(() -> cluster.checks().head() > height, 40 * SECOND);
        cluster.run(3 * SECOND);
        assertThat(cluster.checks().violations()).isEmpty();
        return cluster.checks().head() > height;
    }

    void assertFinalizesACall() {
        assertThat(finalizesACall()).as("%s", healthOfAll()).isTrue();
    }

    /** Applies what the nodes print now, and returns the names of those remedies. */
    List<String> applyRemedies() {
        List<String> applied = new ArrayList<>();
        List<SimMachine> declaring = new ArrayList<>();
        for (SimMachine machine : cluster.running()) {
            Matcher remedy = REMEDY.matcher(health(machine.number()));
            if (!remedy.find()) {
                continue;
            } else if (remedy.group(1) != null) {
                machine.declareLoss(remedy.group(1));
                declaring.add(machine);
            }
            applied.add(remedy.group().replaceAll("tallystick |=.*", ""));
        }
        declaring.forEach(machine -> cluster.crash(machine.number()));
        start(declaring.stream().mapToInt(SimMachine::number).toArray());
        if (applied.contains("recover")) {
            recover(cluster.genesis().validators().validators());
        } else if (applied.contains("propose epoch")) {
            cluster.governors()
                    .decide(new Change.SetParameters(cluster.genesis().parameters()));
            assertThat(cluster.runUntil(cluster.governors()::areDone, 60 * SECOND))
                    .as("%s", healthOfAll())
                    .isTrue();
        }
        cluster.run(10 * SECOND);
        return applied.stream().distinct().sorted().toList();
    }

    void recover(List<Validator> validators) {
        SimMachine first = cluster.running().get(0);
        BlockRef head = first.ledger().head();
        RecoveryCertificate certificate = cluster.governors()
                .sign(new RecoveryStatement(
                        head.height(),
                        head.hash(),
                        head.timestamp().toEpochMilli() + 1,
                        first.ledger().config().next(validators)));
        cluster.await(first, ledger -> ledger.governance().recover(certificate)).resultOrThrow();
        Hash id = certificate.statement().id(first.ledger().chainId());
        cluster.running().forEach(machine -> machine.ledger().governance().acceptRecovery(id));
        cluster.run(10 * SECOND);
    }
}
