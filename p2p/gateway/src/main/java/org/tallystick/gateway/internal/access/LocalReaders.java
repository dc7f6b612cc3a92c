package org.tallystick.gateway.internal.access;

import java.util.List;
import java.util.Set;
import org.tallystick.model.AccountId;

/**
 * Those whom the operator lets read everything at this gateway.
 *
 * @param accounts whatever their roles
 * @param roles their holders, for as long as they hold them
 */
public record LocalReaders(Set<AccountId> accounts, List<ScopedRole> roles) {
    /** A role of the contract {@code access}, and where it must hold. */
    public record ScopedRole(String name, String scope) {}

    public LocalReaders {
        accounts = Set.copyOf(accounts);
        roles = List.copyOf(roles);
    }

    /** Only some accounts. */
    public static LocalReaders of(AccountId... accounts) {
        return new LocalReaders(Set.of(accounts), List.of());
    }
}
