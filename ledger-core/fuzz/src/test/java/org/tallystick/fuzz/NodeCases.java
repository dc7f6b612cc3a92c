package org.tallystick.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.MalformedException;
import org.tallystick.consensus.bft.BftCases;
import org.tallystick.consensus.bft.BftSimEngine;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.common.codec.EvidenceCodec;
import org.tallystick.internal.node.block.DisputeCases;
import org.tallystick.internal.node.engine.EngineMessageCases;
import org.tallystick.internal.node.sync.SnapshotCases;
import org.tallystick.model.Bytes;
import org.tallystick.spi.transport.MessageKind;
import org.tallystick.spi.transport.Topic;
import org.tallystick.testkit.sim.SimEngine;
import org.tallystick.testkit.sim.byzantine.MessageMutator;

/**
 * Messages of a malicious validator to a running node, for each engine. An input is a moment and a message. No node may
 * throw; if the engine tolerates such a validator, the cluster must also stay safe and live.
 */
final class NodeCases {
    /** A run is slow, so from the input's moment on it also sends mutations of the attacker's own messages. */
    private static final int MUTATIONS_PER_MESSAGE = 8;

    private NodeCases() {}

    static List<FuzzCase> all() {
        return AttackedCluster.engines().stream()
                .map(engine -> FuzzCase.of("message to " + engine.name(), seeds(engine), input -> attack(engine, input))
                        .allocating(256))
                .toList();
    }

    private static List<Bytes> seeds(SimEngine engine) {
        AttackedCluster cluster = AttackedCluster.undisturbed(engine);
        List<PeerMessage> received = cluster.received();
        boolean isDefaultEngine = engine instanceof BftSimEngine; // only consensus messages depend on the engine
        Map<Object, Bytes> byKind = new LinkedHashMap<>();
        for (int moment = 0; moment < Math.min(received.size(), 256); moment++) {
            PeerMessage message = received.get(moment);
            if (isDefaultEngine || message.route() == PeerMessage.CONSENSUS) {
                Object kind = List.of(
                        message.route(), Integer.highestOneBit(message.payload().size() / 256));
                byKind.put(kind, FuzzCase.withChoices(message.encode(), moment));
            }
        }
        List<Bytes> seeds = new ArrayList<>(byKind.values());
        if (isDefaultEngine) {
            rareMessages(cluster)
                    .forEach(message -> seeds.add(FuzzCase.withChoices(message.encode(), received.size() / 2)));
        }
        return seeds;
    }

    /** Returns messages that a cluster without faults does not send. */
    private static List<PeerMessage> rareMessages(AttackedCluster cluster) {
        List<PeerMessage> messages = new ArrayList<>();
        Stream.concat(EngineMessageCases.all(cluster.lastBlock()).stream(), Stream.of(DisputeCases.dispute()))
                .flatMap(each -> each.seeds().stream())
                .forEach(payload -> messages.add(new PeerMessage(PeerMessage.CONSENSUS, payload)));
        Bytes evidence = EvidenceCodec.encode(BftCases.equivocation(cluster.genesis()));
        messages.add(new PeerMessage(PeerMessage.routeOf(Topic.EVIDENCE), evidence));
        SnapshotCases.requests(cluster.lastBlock().block().header().stateRoot())
                .forEach(request -> messages.add(new PeerMessage(MessageKind.SYNC_REQUEST.ordinal(), request)));
        return messages;
    }

    private static void attack(SimEngine engine, Bytes input) throws MalformedException {
        CanonicalReader in = CanonicalReader.of(input);
        int start = in.u8("moment");
        PeerMessage forged = PeerMessage.read(in);
        SplittableRandom random = new SplittableRandom(Sha256.hash(input).word(0));
        AttackedCluster cluster = new AttackedCluster(engine, (moment, honest, isFromAttacker) -> {
            if (moment == start) {
                return List.of(forged);
            }
            return moment > start && isFromAttacker ? mutations(honest, forged, random) : List.of();
        });
        boolean isLive = cluster.run();
        if (engine.toleratesTwins()) {
            assertThat(cluster.violations()).isEmpty();
            assertThat(isLive).as("the attacked node finalizes blocks").isTrue();
        } else {
            assertThat(cluster.violations())
                    .noneMatch(violation -> violation.contains("Exception") || violation.contains("Error"));
        }
    }

    private static List<PeerMessage> mutations(PeerMessage honest, PeerMessage other, SplittableRandom random) {
        return Stream.generate(() -> MessageMutator.mutate(
                        honest.payload().toArray(), other.payload().toArray(), random))
                .limit(MUTATIONS_PER_MESSAGE)
                .map(payload -> new PeerMessage(honest.route(), Bytes.wrap(payload)))
                .toList();
    }
}
