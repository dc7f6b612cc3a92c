package org.tallystick.internal.node.query;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.tallystick.internal.code.RequestNames;
import org.tallystick.internal.execution.state.SchemaHistory;
import org.tallystick.model.ContractCode;
import org.tallystick.model.ContractId;

/**
 * Detects name conflicts. Calls and queries between contracts are resolved by class name, so exactly one contract must handle each
 * name. Versions are activated individually, even within one proposal, so a version must be compatible with both the active and
 * the pending versions of the other contracts.
 *
 * @param pending the approved versions, and those under review together
 */
record RequestConflicts(List<Party> active, List<Party> pending) {
    /** A contract version, with the names of all its classes and of the calls and queries that it handles. */
    record Party(ContractId id, Set<String> classes, Set<String> handledRequests) {
        /** The code must have passed the code check. */
        static Party of(ContractCode code) {
            Set<String> handledRequests =
                    code.schema().size() == 0 ? Set.of() : RequestNames.of(code, SchemaHistory.parse(code.schema()));
            return new Party(code.id(), Set.copyOf(code.classes().keySet()), handledRequests);
        }
    }

    /** Describes the calls and queries between contracts that a version would break. */
    List<String> causedBy(Party next) {
        List<Party> before = new ArrayList<>(active);
        pending.stream().filter(party -> !party.id().equals(next.id())).forEach(before::add);
        List<Party> after = new ArrayList<>(before);
        after.removeIf(party -> party.id().equals(next.id()));
        after.add(next);
        Map<String, Set<ContractId>> ownersByName = handlersByName(after);

        Set<String> problems = new LinkedHashSet<>();
        handlersByName(before).forEach((name, owners) -> {
            Set<ContractId> now = ownersByName.getOrDefault(name, Set.of());
            for (Party caller : after) {
                if (!caller.classes().contains(name) || owners.contains(caller.id()) || now.contains(caller.id())) {
                    continue;
                }
                String asks = caller.id() + " calls or queries " + names(owners) + " with the class " + name;
                if (now.isEmpty()) {
                    problems.add(asks + "; keep that class name");
                } else if (!owners.containsAll(now)) {
                    problems.add(asks + "; give your record another class name");
                } else if (now.size() > 1 && caller.id().equals(next.id())) {
                    problems.add(asks + "; only one of them may have a record of that class name");
                }
            }
        });
        return List.copyOf(problems);
    }

    /** Returns the contracts that handle each call or query, by class name. */
    private static Map<String, Set<ContractId>> handlersByName(List<Party> all) {
        Map<String, Set<ContractId>> byName = new TreeMap<>();
        for (Party party : all) {
            for (String name : party.handledRequests()) {
                byName.computeIfAbsent(name, unused -> new LinkedHashSet<>()).add(party.id());
            }
        }
        return byName;
    }

    private static String names(Set<ContractId> contracts) {
        return String.join(" and ", contracts.stream().map(ContractId::name).toList());
    }
}
