package org.tallystick.benchmarks.lab;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.tallystick.spi.consensus.ConsensusEngine;
import org.tallystick.spi.consensus.EnginePolicy;

/** The tables of what engines declare about themselves, for the report. The manual repeats the policies. */
final class PolicyTables {
    private PolicyTables() {}

    /** One row for each policy, with the engines that use it. */
    static ResultTable policies(List<ConsensusEngine> engines) {
        List<List<String>> rows = Arrays.stream(EnginePolicy.values())
                .map(policy -> List.of(policy.id(), usersOf(policy, engines), policy.description()))
                .toList();
        return new ResultTable("Policies", List.of("policy", "used by", "effect"), rows);
    }

    private static String usersOf(EnginePolicy policy, List<ConsensusEngine> engines) {
        List<String> names = engines.stream()
                .filter(engine -> engine.policies().contains(policy))
                .map(ConsensusEngine::name)
                .toList();
        return names.isEmpty() ? "none" : String.join(", ", names);
    }

    /** One row for each set of engines that share deviations, such as those of the toolkit, and one for each engine's own. */
    static ResultTable deviations(List<ConsensusEngine> engines) {
        Map<String, List<String>> enginesByDeviation = new LinkedHashMap<>();
        for (ConsensusEngine engine : engines) {
            for (String deviation : engine.deviations()) {
                enginesByDeviation
                        .computeIfAbsent(deviation, text -> new ArrayList<>())
                        .add(engine.name());
            }
        }
        Map<String, String> textByEngines = new LinkedHashMap<>();
        enginesByDeviation.forEach((deviation, names) ->
                textByEngines.merge(String.join(", ", names), deviation, (first, second) -> first + " " + second));
        List<List<String>> rows = textByEngines.entrySet().stream()
                .map(row -> List.of(row.getKey(), row.getValue()))
                .toList();
        return new ResultTable("Other deviations from the papers", List.of("engines", "deviations"), rows);
    }
}
