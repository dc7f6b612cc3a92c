package org.tallystick.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.api.FinalBlock;
import org.tallystick.consensus.bft.BftSimEngine;
import org.tallystick.consensus.poa.PoaSimEngine;
import org.tallystick.consensus.pow.PowSimEngine;
import org.tallystick.consensus.research.hotstuff.HotStuffEngine;
import org.tallystick.consensus.research.ibft.IbftEngine;
import org.tallystick.consensus.research.jolteon.JolteonEngine;
import org.tallystick.consensus.research.minimmit.MinimmitEngine;
import org.tallystick.consensus.research.raft.RaftEngine;
import org.tallystick.consensus.research.tendermint.TendermintEngine;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.model.Parameters;
import org.tallystick.model.PublicKey;
import org.tallystick.model.SignedTransaction;
import org.tallystick.spi.transport.MessageKind;
import org.tallystick.spi.transport.Network;
import org.tallystick.spi.transport.NetworkListener;
import org.tallystick.spi.transport.Topic;
import org.tallystick.spi.transport.Transport;
import org.tallystick.testkit.SimCrypto;
import org.tallystick.testkit.TokenCalls;
import org.tallystick.testkit.sim.LedgerNodes;
import org.tallystick.testkit.sim.SimCluster;
import org.tallystick.testkit.sim.SimEngine;
import org.tallystick.testkit.sim.SimNodes;
import org.tallystick.testkit.sim.byzantine.KeyOnly;
import org.tallystick.testkit.store.InMemoryStorage;

/**
 * A simulated cluster whose first validator attacks the last one. The victim starts late, so that it fetches a block before
 * it votes on others. The same attack always gives the same run.
 */
final class AttackedCluster {
    private static final long TIMEOUT = Duration.ofMinutes(2).toNanos();

    /** Enough for a block to be sent in its compact form. */
    private static final int TRANSACTIONS_PER_BLOCK = 5;

    private static final int ATTACKER = 0;
    private static final int CLIENT = 1;

    private final SimCluster cluster;
    private final int victim;
    private final List<PeerMessage> received = new ArrayList<>();
    private final Attack attack;

    /** Sends messages to the victim. */
    @FunctionalInterface
    interface Attack {
        /** Returns what the victim receives just before an honest message, given how many it has received. */
        List<PeerMessage> before(int moment, PeerMessage honest, boolean isFromAttacker);
    }

    /** Returns the adapters of all engines, those for research included. */
    static List<SimEngine> engines() {
        List<SimEngine> engines = new ArrayList<>(List.of(new BftSimEngine(), new PoaSimEngine(), new PowSimEngine()));
        Stream.of(
                        new HotStuffEngine(),
                        new IbftEngine(),
                        new JolteonEngine(),
                        new MinimmitEngine(),
                        new RaftEngine(),
                        new TendermintEngine())
                .forEach(engine -> engines.add(SimEngine.of(engine)));
        return engines;
    }

    /** Every signature of the attacking validator and of the transactions' sender is valid. */
    AttackedCluster(SimEngine engine, Attack attack) {
        this.attack = attack;
        this.victim = engine.clusterSizes().get(0) - 1;
        Set<PublicKey> stolen = Set.of(
                SimCrypto.MOCK.validator(ATTACKER).publicKey(),
                SimCrypto.nodeKey(ATTACKER).publicKey(),
                SampleLedger.SENDER.publicKey());
        SimCrypto crypto = new SimCrypto(
                SimCrypto.MOCK.signers(),
                (key, message, signature) -> (stolen.contains(key)
                                && signature.size() == key.scheme().signatureSize())
                        || SimCrypto.MOCK.verifier().verify(key, message, signature));
        Parameters parameters =
                Parameters.DEFAULT.toBuilder().engineSettings(engine.settings()).build();
        SimCluster.Shape shape =
                new SimCluster.Shape(victim + 1, 0, 0, List.of(KeyOnly.NAME), parameters, engine.name());
        LedgerNodes nodes = new LedgerNodes(engine);
        cluster = new SimCluster(shape, crypto, parts -> nodes.open(adapted(parts)), 1);
    }

    /** Returns a cluster after a run without an attack. */
    static AttackedCluster undisturbed(SimEngine engine) {
        AttackedCluster cluster = new AttackedCluster(engine, (moment, honest, isFromAttacker) -> List.of());
        assertThat(cluster.run())
                .as("%s: %s", engine.name(), cluster.violations())
                .isTrue();
        return cluster;
    }

    /** Returns whether the victim has kept finalizing blocks until the attacker, or each validator, has had its turn. */
    boolean run() {
        IntStream.range(0, victim).forEach(cluster::start);
        if (!finalizeBlock(0, CLIENT)) {
            return false;
        }
        cluster.start(victim);
        boolean isLive = cluster.runUntil(() -> heightOf(victim) > 0, TIMEOUT);
        for (int lane = 1; isLive && lane <= victim; lane++) {
            isLive = finalizeBlock(lane, victim);
            if (isLive
                    && lastBlock()
                            .block()
                            .header()
                            .proposer()
                            .equals(genesis().validators().get(ATTACKER).key())) {
                break;
            }
        }
        return isLive;
    }

    private boolean finalizeBlock(int lane, int observed) {
        long height = heightOf(CLIENT);
        for (int sequence = 0; sequence < TRANSACTIONS_PER_BLOCK; sequence++) {
            Bytes call = TokenCalls.issue("EUR", SampleLedger.ACCOUNT, 1);
            SignedTransaction transaction = SampleLedger.transaction(genesis(), lane, sequence, TokenContract.ID, call);
            cluster.machine(CLIENT).asApplication(ledger -> ledger.submitForOutcome(transaction));
        }
        boolean isFinal = cluster.runUntil(() -> heightOf(observed) > height, TIMEOUT);
        cluster.checkHealth();
        return isFinal;
    }

    private long heightOf(int machine) {
        return cluster.machine(machine).ledger().head().height();
    }

    Genesis genesis() {
        return cluster.genesis();
    }

    /** The honest messages that the victim has received. */
    List<PeerMessage> received() {
        return received;
    }

    /** What the simulator's checks have found, including exceptions in tasks. */
    /** Returns a copy of the first validator's store. */
    InMemoryStorage copyStore() {
        return cluster.copyStore(0).content();
    }

    List<String> violations() {
        return cluster.checks().violations();
    }

    FinalBlock lastBlock() {
        return cluster.await(
                        cluster.machine(victim),
                        ledger -> ledger.chain().block(ledger.head().height()))
                .orElseThrow();
    }

    /** The attacker counts as faulty for the simulator's checks, but its node follows the protocol. */
    private SimNodes.Parts adapted(SimNodes.Parts parts) {
        Transport transport = parts.machine() == victim
                ? (context, listener) -> withoutPenalties(parts.transport().open(context, new Tap(listener)))
                : parts.transport();
        return new SimNodes.Parts(
                parts.machine(),
                /* honest= */ true,
                parts.consents(),
                parts.genesis(),
                parts.nodeKey(),
                parts.voteKeys(),
                parts.storage(),
                parts.watermarks(),
                parts.declaredLosses(),
                parts.retention(),
                parts.checkpoint(),
                transport,
                parts.runtime(),
                parts.crypto(),
                Optional.empty(),
                parts.probe());
    }

    /** A ban would end the attack after a few messages. */
    private static Network withoutPenalties(Network network) {
        return (Network) Proxy.newProxyInstance(
                Network.class.getClassLoader(),
                new Class<?>[] {Network.class},
                (proxy, method, arguments) ->
                        method.getName().equals("penalize") ? null : method.invoke(network, arguments));
    }

    private final class Tap implements NetworkListener {
        private final NetworkListener node;

        Tap(NetworkListener node) {
            this.node = node;
        }

        private void attackBefore(NodeId from, int route, byte[] payload) {
            NodeId attacker = cluster.nodeOf(ATTACKER);
            PeerMessage honest = new PeerMessage(route, Bytes.wrap(payload));
            attack.before(received.size(), honest, from.equals(attacker))
                    .forEach(forged -> forged.deliver(attacker, node));
            received.add(honest);
        }

        @Override
        public void onMessage(NodeId from, MessageKind kind, byte[] payload) {
            attackBefore(from, kind.ordinal(), payload);
            node.onMessage(from, kind, payload);
        }

        @Override
        public void onGossip(NodeId from, Topic topic, Hash claimedId, byte[] payload) {
            attackBefore(from, PeerMessage.routeOf(topic), payload);
            node.onGossip(from, topic, claimedId, payload);
        }

        @Override
        public void onRelayed(NodeId relay, byte[] payload) {
            node.onRelayed(relay, payload);
        }

        @Override
        public void onConnected(NodeId peer) {
            node.onConnected(peer);
        }

        @Override
        public void onDisconnected(NodeId peer, String reason) {
            node.onDisconnected(peer, reason);
        }

        @Override
        public boolean wants(Topic topic, Hash id) {
            return node.wants(topic, id);
        }

        @Override
        public boolean isObsolete(Topic topic, Hash id) {
            return node.isObsolete(topic, id);
        }
    }
}
