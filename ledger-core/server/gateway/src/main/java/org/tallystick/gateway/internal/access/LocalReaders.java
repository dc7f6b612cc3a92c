package org.tallystick.gateway.internal.access;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.tallystick.model.AccountId;

/**
 * The accounts and roles to which the operator grants read access at this gateway.
 *
 * @param accounts may read everything, unless they have been removed
 * @param scopesByRole what an account may read while it has each role
 * @param auxiliaryContracts the names of the contracts that the {@link TransactionFilter} disregards next to others
 */
public record LocalReaders(
        Set<AccountId> accounts, Map<ScopedRole, Set<AccessScope>> scopesByRole, Set<String> auxiliaryContracts) {
    /** A role of the {@code access} contract, and its required scope. */
    public record ScopedRole(String name, String scope) {}

    public LocalReaders {
        accounts = Set.copyOf(accounts);
        Map<ScopedRole, Set<AccessScope>> copy = new LinkedHashMap<>();
        scopesByRole.forEach((role, scopes) -> copy.put(role, Set.copyOf(scopes)));
        scopesByRole = Collections.unmodifiableMap(copy);
        auxiliaryContracts = Set.copyOf(auxiliaryContracts);
    }

    /** Creates an instance with accounts only. */
    public static LocalReaders of(AccountId... accounts) {
        return new LocalReaders(Set.of(accounts), Map.of(), Set.of());
    }

    /** Returns the roles that may read a scope. */
    Stream<ScopedRole> rolesFor(AccessScope scope) {
        return scopesByRole.entrySet().stream()
                .filter(entry -> entry.getValue().stream().anyMatch(granted -> granted.covers(scope)))
                .map(Map.Entry::getKey);
    }

    /** Whether any role is limited to some contracts. */
    boolean hasLimitedRoles() {
        return scopesByRole.values().stream().anyMatch(scopes -> !scopes.contains(AccessScope.ALL));
    }
}
