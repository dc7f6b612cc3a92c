package org.tallystick.internal.query;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.tallystick.internal.code.QueryNames;
import org.tallystick.internal.state.SchemaHistory;
import org.tallystick.model.ContractCode;
import org.tallystick.model.ContractId;

/**
 * A contract finds another by the class name of a query, so exactly one must answer to that name. Versions come into force one by
 * one, also those of one proposal. So a version must fit both what the other contracts are and what they will be.
 *
 * @param coming the versions that are decided, and those that are under review together
 */
record QueryClashes(List<Party> inForce, List<Party> coming) {
    /** A version of a contract, with the names of all its classes and of the queries that it answers. */
    record Party(ContractId id, Set<String> classes, Set<String> answers) {
        /** For code that has passed the check. */
        static Party of(ContractCode code) {
            Set<String> answers =
                    code.schema().size() == 0 ? Set.of() : QueryNames.of(code, SchemaHistory.parse(code.schema()));
            return new Party(code.id(), Set.copyOf(code.classes().keySet()), answers);
        }
    }

    /** The queries between contracts that a version would make fail, in words. */
    List<String> causedBy(Party next) {
        List<Party> before = new ArrayList<>(inForce);
        coming.stream().filter(party -> !party.id().equals(next.id())).forEach(before::add);
        List<Party> after = new ArrayList<>(before);
        after.removeIf(party -> party.id().equals(next.id()));
        after.add(next);
        Map<String, Set<ContractId>> answering = answering(after);

        Set<String> problems = new LinkedHashSet<>();
        answering(before).forEach((query, owners) -> {
            Set<ContractId> now = answering.getOrDefault(query, Set.of());
            for (Party caller : after) {
                if (!caller.classes().contains(query) || owners.contains(caller.id()) || now.contains(caller.id())) {
                    continue;
                }
                String asks = caller.id() + " asks " + names(owners) + " with the class " + query;
                if (now.isEmpty()) {
                    problems.add(asks + "; keep that name for the query");
                } else if (!owners.containsAll(now)) {
                    problems.add(asks + "; give your query another class name");
                } else if (now.size() > 1 && caller.id().equals(next.id())) {
                    problems.add(asks + "; only one of them may have a query of that class name");
                }
            }
        });
        return List.copyOf(problems);
    }

    /** The contracts that answer each query, by the name of its class. */
    private static Map<String, Set<ContractId>> answering(List<Party> all) {
        Map<String, Set<ContractId>> byQuery = new TreeMap<>();
        for (Party party : all) {
            for (String query : party.answers()) {
                byQuery.computeIfAbsent(query, unused -> new LinkedHashSet<>()).add(party.id());
            }
        }
        return byQuery;
    }

    private static String names(Set<ContractId> contracts) {
        return String.join(" and ", contracts.stream().map(ContractId::name).toList());
    }
}
