package org.tallystick.contracts.agreement;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Optional;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Reason;
import org.tallystick.contract.StateReader;
import org.tallystick.model.Amount;

/** Checks shared by the {@link Agreement} rules. A failed check reverts the call. */
final class AgreementChecks {
    private AgreementChecks() {}

    static void require(boolean condition, Reason otherwise) throws ContractRevert {
        if (!condition) {
            throw new ContractRevert(otherwise);
        }
    }

    static void requireNone(Optional<Reason> fault) throws ContractRevert {
        if (fault.isPresent()) {
            throw new ContractRevert(fault.get());
        }
    }

    static boolean isAtMost(Amount amount, Amount limit) {
        return amount.compareTo(limit) <= 0;
    }

    /** Converts a time to the running clock, which does not advance while the contract is paused. */
    static Instant running(StateReader state, Instant now) {
        return now.minus(state.stoppedFor(now));
    }

    static LocalDate earlier(LocalDate first, LocalDate second) {
        return first.isBefore(second) ? first : second;
    }

    static LocalDate later(LocalDate first, LocalDate second) {
        return first.isAfter(second) ? first : second;
    }
}
