package org.tallystick.contract;

import java.util.Optional;

/**
 * Whether an account is admitted to a closed or hybrid network, and how often it has been removed from it.
 *
 * <p>To make a right expire with the grantee's membership, store {@code removals} with the right, and honour the right only
 * while the number is the same. The right then does not come back when the account is admitted again. Roles work this way.
 * Do this only for an account that is admitted: a gatekeeper can admit and remove any other without its consent.
 *
 * @param organisation empty when the account is not admitted, and on a ledger without members
 * @param removals how often the account has been removed, alone or with its organisation
 */
public record Membership(Optional<String> organisation, long removals) {}
