package org.tallystick.internal.node.health;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.tallystick.api.Health;
import org.tallystick.api.Metrics.Connection;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.node.chain.FinalChain;
import org.tallystick.internal.node.engine.ConsensusDriver;
import org.tallystick.internal.node.health.Observations.ObservedValidator;
import org.tallystick.internal.node.lifecycle.NodeLifecycle;
import org.tallystick.internal.node.peers.NodePermissioning;
import org.tallystick.internal.node.peers.PeerNetwork;
import org.tallystick.internal.node.sync.ChainSynchronizer;
import org.tallystick.internal.node.sync.ValidatorLiveness;
import org.tallystick.model.NodeId;
import org.tallystick.model.Validator;
import org.tallystick.model.ValidatorSet;

/** Collects the {@link Observations} of a node, which may have failed or be closed. Thread-safe; never blocks. */
public record DiagnosisCollector(
        NodeId self,
        NodeLifecycle lifecycle,
        FinalChain chain,
        ConsensusDriver driver,
        ChainSynchronizer synchronizer,
        PeerNetwork peerNetwork,
        NodePermissioning permissioning,
        HealthMonitor monitor,
        ChainFindings chainFindings) {
    /** Diagnoses the node, given the health that its own components report. */
    Diagnostician diagnose(Health health) {
        BlockState head = chain.head();
        ValidatorSet validators = head.epochInfo().config().validators();
        boolean isOnNetwork = lifecycle.isAlive() && driver.hasStarted();
        return new Diagnostician(new Observations(
                self,
                health,
                isOnNetwork ? monitor.suspension() : Optional.empty(),
                validators.epoch(),
                head.height(),
                synchronizer.target(),
                isOnNetwork ? driver.leader() : Optional.empty(),
                isOnNetwork,
                permissioning.admits(self),
                permissioning.hasMembers(),
                observe(validators, isOnNetwork ? monitor.present(validators) : new BitSet()),
                validators.maxFaulty(),
                isOnNetwork ? peerNetwork.problems() : List.of()));
    }

    private List<ObservedValidator> observe(ValidatorSet validators, BitSet voting) {
        Map<NodeId, Connection> connections = new HashMap<>();
        peerNetwork
                .peers()
                .forEach(peer -> connections.put(peer.id(), peer.inbound() ? Connection.INBOUND : Connection.OUTBOUND));
        connections.put(self, Connection.SELF);
        ValidatorLiveness liveness = synchronizer.liveness();
        List<String> names = uniqueNames(validators);
        List<ObservedValidator> observed = new ArrayList<>();
        for (int i = 0; i < validators.size(); i++) {
            NodeId node = validators.get(i).node();
            observed.add(new ObservedValidator(
                    names.get(i),
                    node,
                    validators.get(i).key(),
                    validators.power(i),
                    connections.getOrDefault(node, Connection.NONE),
                    liveness.isAlive(node),
                    voting.get(i),
                    liveness.heightOf(node),
                    monitor.reports().observationOf(node)));
        }
        return observed;
    }

    /** Returns the validators' names, each followed by a key prefix if it is not unique. */
    private static List<String> uniqueNames(ValidatorSet validators) {
        Map<String, Integer> counts = new HashMap<>();
        validators.validators().forEach(validator -> counts.merge(validator.name(), 1, Integer::sum));
        return validators.validators().stream()
                .map(validator -> counts.get(validator.name()) == 1 ? validator.name() : withKeyPrefix(validator))
                .toList();
    }

    private static String withKeyPrefix(Validator validator) {
        return validator.name() + " " + validator.key().encoded().slice(0, 4).toHex();
    }
}
