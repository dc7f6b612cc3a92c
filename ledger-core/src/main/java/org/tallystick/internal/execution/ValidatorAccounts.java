package org.tallystick.internal.execution;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.governance.GovernanceState;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;

/**
 * The accounts of the voting keys in the configuration that was decided last. Any stranger can make a node ask for them, before
 * a signature is checked, so the configuration is decoded only when its bytes have changed. Safe for use by several threads.
 */
final class ValidatorAccounts {
    private record Decoded(Optional<Bytes> row, Set<AccountId> accounts) {}

    private volatile Decoded last = new Decoded(Optional.empty(), Set.of());

    /** As of a state of the governance contract, of which it reads one row. False on a ledger without governors. */
    boolean contains(StateReader governance, AccountId account) {
        Optional<Bytes> row = governance.get(GovernanceState.DECIDED);
        Decoded known = last;
        if (!known.row().equals(row)) {
            known = new Decoded(row, accountsIn(row));
            last = known;
        }
        return known.accounts().contains(account);
    }

    private static Set<AccountId> accountsIn(Optional<Bytes> row) {
        return GovernanceState.decided(key -> row.filter(found -> key.equals(GovernanceState.DECIDED))).stream()
                .flatMap(config -> config.validators().validators().stream())
                .map(validator -> AccountCodec.idOf(validator.key()))
                .collect(Collectors.toUnmodifiableSet());
    }
}
