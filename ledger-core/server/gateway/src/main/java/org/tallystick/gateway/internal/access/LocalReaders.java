package org.tallystick.gateway.internal.access;

import java.util.List;
import java.util.Set;
import org.tallystick.model.AccountId;

/**
 * The accounts and roles to which the operator grants full read access at this gateway.
 *
 * @param accounts allowed regardless of their roles
 * @param roles accounts are allowed while they have one of these
 */
public record LocalReaders(Set<AccountId> accounts, List<ScopedRole> roles) {
    /** A role of the {@code access} contract, and its required scope. */
    public record ScopedRole(String name, String scope) {}

    public LocalReaders {
        accounts = Set.copyOf(accounts);
        roles = List.copyOf(roles);
    }

    /** Creates an instance with accounts only. */
    public static LocalReaders of(AccountId... accounts) {
        return new LocalReaders(Set.of(accounts), List.of());
    }
}
