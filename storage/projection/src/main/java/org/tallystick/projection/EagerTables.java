package org.tallystick.projection;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The tables that are created while they are empty. The others are deferred until their first row.
 *
 * @param contracts the names of the contracts with such tables; empty for all contracts
 * @param ids further tables, by {@link SqlTable.Source#id()}
 */
record EagerTables(Optional<Set<String>> contracts, Set<String> ids) {
    static final EagerTables ALL = new EagerTables(Optional.empty(), Set.of());

    static EagerTables of(Set<String> contracts) {
        return new EagerTables(Optional.of(contracts), Set.of(SqlTable.OTHER_EVENTS));
    }

    EagerTables with(Set<String> more) {
        return new EagerTables(
                contracts, Stream.concat(ids.stream(), more.stream()).collect(Collectors.toUnmodifiableSet()));
    }

    boolean contains(String id) {
        return contracts.isEmpty()
                || ids.contains(id)
                || contracts.get().contains(id.substring(0, id.lastIndexOf('/')));
    }
}
