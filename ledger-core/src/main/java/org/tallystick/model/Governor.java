package org.tallystick.model;

import java.util.Objects;
import org.tallystick.internal.common.text.Names;

/**
 * An organisation that votes on governance proposals, such as changes of validators and parameters.
 *
 * @param name a display name, by the same rule as a {@link Validator}'s
 * @param account proposes and approves changes in its name
 * @param recoveryKey signs recoveries in its name, of the epochs in which it governs; kept offline, and used for nothing else
 */
public record Governor(@MaxBytes(64) String name, AccountId account, PublicKey recoveryKey) {
    public Governor {
        Objects.requireNonNull(account, "account");
        Objects.requireNonNull(recoveryKey, "recoveryKey");
        Names.require(name, "a governor's name");
    }
}
