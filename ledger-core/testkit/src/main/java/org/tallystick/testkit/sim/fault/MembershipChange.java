package org.tallystick.testkit.sim.fault;

import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import org.tallystick.contract.governance.Change;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.NodeId;
import org.tallystick.model.Parameters;
import org.tallystick.model.Validator;
import org.tallystick.testkit.sim.Fault;
import org.tallystick.testkit.sim.FaultInjection;
import org.tallystick.testkit.sim.SimCluster;
import org.tallystick.testkit.sim.SimGovernors;
import org.tallystick.testkit.sim.SimMachine;

/**
 * A governance change of validators or parameters, concurrent with faults. The set never shrinks below its initial size, so at
 * most f validators are faulty. Nothing is proposed if there is nothing to add or remove, or if the incoming validator is
 * faulty.
 *
 * @param kind of change
 */
record MembershipChange(Kind kind) implements Fault {
    /** The type of change. */
    enum Kind {
        ADD("add-validator"),
        REMOVE("remove-validator"),
        REPLACE("replace-validator"),
        ROTATE("rotate-key"),
        PARAMETERS("set-parameters");

        private final String name;

        Kind(String name) {
            this.name = name;
        }
    }

    @Override
    public String name() {
        return kind.name;
    }

    @Override
    public void start(FaultInjection injection) {
        SimGovernors governors = injection.cluster().governors();
        governors.decide(active -> switch (kind) {
            case ADD -> add(injection, governors, active);
            case REMOVE -> remove(injection, active);
            case REPLACE -> replace(injection, governors, active);
            case ROTATE -> rotate(injection, governors, active);
            case PARAMETERS -> List.of(new Change.SetParameters(others(injection, active.parameters())));
        });
    }

    private static List<Change> add(FaultInjection injection, SimGovernors governors, LedgerConfig now) {
        OptionalInt nonMember = nonValidator(injection.cluster(), now);
        return nonMember.isEmpty()
                ? List.of()
                : List.of(new Change.AddValidator(governors.validator(nonMember.getAsInt())));
    }

    private static List<Change> remove(FaultInjection injection, LedgerConfig now) {
        boolean spare = now.validators().size() > injection.cluster().shape().validators();
        return spare
                ? List.of(new Change.RemoveValidator(
                        targetValidator(injection, now).key()))
                : List.of();
    }

    private static List<Change> replace(FaultInjection injection, SimGovernors governors, LedgerConfig now) {
        OptionalInt nonMember = nonValidator(injection.cluster(), now);
        return nonMember.isEmpty()
                ? List.of()
                : List.of(new Change.ReplaceValidator(
                        targetValidator(injection, now).key(), governors.validator(nonMember.getAsInt())));
    }

    private static List<Change> rotate(FaultInjection injection, SimGovernors governors, LedgerConfig now) {
        Validator old = targetValidator(injection, now);
        int machine = machineOf(injection.cluster(), old.node());
        if (!injection.cluster().isHonest(machine)) {
            return List.of();
        }
        Validator first = governors.validator(machine);
        Validator other = old.key().equals(first.key()) ? governors.rotated(machine) : first;
        return List.of(new Change.ReplaceValidator(old.key(), other));
    }

    private static Validator targetValidator(FaultInjection injection, LedgerConfig now) {
        return now.validators().get(injection.number() % now.validators().size());
    }

    private static int machineOf(SimCluster cluster, NodeId node) {
        return cluster.machines().stream()
                .filter(machine -> cluster.nodeOf(machine.number()).equals(node))
                .mapToInt(SimMachine::identity)
                .findFirst()
                .orElseThrow();
    }

    /** An honest machine whose node is not a validator. */
    private static OptionalInt nonValidator(SimCluster cluster, LedgerConfig now) {
        return cluster.machines().stream()
                .mapToInt(SimMachine::number)
                .filter(cluster::isHonest)
                .filter(machine ->
                        now.validators().indexOf(cluster.nodeOf(machine)).isEmpty())
                .findFirst();
    }

    /** Never slower than the initial parameters, from which the run's time limit is derived. */
    private static Parameters others(FaultInjection injection, Parameters now) {
        SplittableRandom random = injection.random();
        return now.toBuilder()
                .maxBlockTransactions(1 + random.nextInt(200))
                .viewTimeout(
                        Duration.ofMillis(Math.max(200, now.maxViewTimeoutMs() / (2 + random.nextInt(5)))),
                        Duration.ofMillis(now.maxViewTimeoutMs()))
                .build();
    }
}
