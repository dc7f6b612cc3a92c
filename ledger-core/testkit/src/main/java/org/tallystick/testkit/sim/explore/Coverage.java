package org.tallystick.testkit.sim.explore;

import java.util.Collections;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.tallystick.testkit.sim.SimFault;
import org.tallystick.testkit.sim.scenario.Scenario;
import org.tallystick.testkit.sim.scenario.StakeRun;
import org.tallystick.testkit.sim.scenario.StakeScenario;

/** Counts the features that an exploration's scenarios covered. Not thread-safe. */
public final class Coverage {
    private final Map<String, Long> runs = new TreeMap<>();
    private final Map<String, Long> injections = new TreeMap<>();

    Coverage() {}

    void add(Scenario scenario) {
        TreeSet<String> kinds = new TreeSet<>();
        kinds.add("validators " + scenario.shape().validators());
        if (scenario.shape().observers() > 0) {
            kinds.add("observer");
        }
        if (scenario.shape().twins() > 0) {
            kinds.add("faulty: twins " + scenario.shape().twins());
        }
        scenario.shape().byzantine().forEach(behaviour -> kinds.add("faulty: " + behaviour));
        if (scenario.maliciousClient()) {
            kinds.add("malicious client");
        }
        scenario.outage().ifPresent(outage -> {
            kinds.add("outage: " + outage.kind().name().toLowerCase(Locale.ROOT));
            kinds.add("outage with dead: " + outage.dead().size());
        });
        for (SimFault fault : scenario.faults()) {
            String name = "fault: " + fault.fault().name();
            kinds.add(name);
            injections.merge(name, 1L, Long::sum);
        }
        kinds.forEach(kind -> runs.merge(kind, 1L, Long::sum));
    }

    /** Records the staking-specific coverage of a run. */
    void add(StakeScenario scenario, StakeRun.StakeResult ending) {
        TreeSet<String> kinds = new TreeSet<>();
        scenario.moves()
                .forEach(move -> kinds.add("stake: " + move.kind().name().toLowerCase(Locale.ROOT)));
        if (3 * scenario.shape().faulty() >= scenario.shape().validators()) {
            kinds.add("faulty: a third by number");
        }
        if (ending.epochs().stream().anyMatch(set -> Collections.max(set.powers()) >= set.quorum())) {
            kinds.add("stake: one has a quorum");
        }
        if (ending.epochs().size() > 1) {
            kinds.add("stake: election");
            injections.merge("stake: election", ending.epochs().size() - 1L, Long::sum);
        }
        ending.evidence().forEach(proof -> kinds.add("fork: " + proof.kind()));
        if (ending.evidence().stream()
                .anyMatch(proof -> proof.epoch() < ending.epochs().size() - 1)) {
            kinds.add("fork: in an earlier epoch");
        }
        kinds.forEach(kind -> runs.merge(kind, 1L, Long::sum));
    }

    /** Returns the number of runs that had each feature, by name. */
    public Map<String, Long> runs() {
        return Collections.unmodifiableMap(runs);
    }

    /** Returns how often each fault was injected, by name. */
    public Map<String, Long> injections() {
        return Collections.unmodifiableMap(injections);
    }
}
