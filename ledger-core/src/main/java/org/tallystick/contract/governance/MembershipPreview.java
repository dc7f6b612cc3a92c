package org.tallystick.contract.governance;

import java.util.ArrayList;
import java.util.List;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.Validator;
import org.tallystick.model.ValidatorSet;

/**
 * The effect of proposed changes on a ledger's fault tolerance.
 *
 * @param config the resulting configuration
 * @param before the fault tolerance of the current validators
 * @param after that of the new ones
 * @param newcomers validators that must show that they have caught up before the change can be scheduled
 * @param warnings risks to consider before approving
 */
public record MembershipPreview(
        LedgerConfig config, Tolerance before, Tolerance after, List<Validator> newcomers, List<Warning> warnings) {
    /** Copies the lists. */
    public MembershipPreview {
        newcomers = List.copyOf(newcomers);
        warnings = List.copyOf(warnings);
    }

    /**
     * The fault tolerance of a validator set.
     *
     * @param validators the number of validators
     * @param faulty the number of Byzantine validators tolerated, even if they have the most voting power
     * @param quorum the number of validators sufficient for a quorum, even if they have the least voting power
     */
    public record Tolerance(int validators, int faulty, int quorum) {
        static Tolerance of(ValidatorSet set) {
            return new Tolerance(set.size(), set.toleratedCount(), set.sufficientCount());
        }
    }

    /** A risk to consider before approving. */
    public sealed interface Warning {
        /** Returns a human-readable description. */
        String message();

        /** The ledger would tolerate fewer faulty validators than now. */
        record ToleratesFewer(int before, int after) implements Warning {
            @Override
            public String message() {
                return "the ledger would tolerate " + after + " faulty validators instead of " + before;
            }
        }

        /** The new validator set would not tolerate any faulty validators. */
        record ToleratesNone(int validators) implements Warning {
            @Override
            public String message() {
                return "the ledger would stall as soon as one validator of " + validators + " fails";
            }
        }

        /** The remaining validators cannot form a quorum without the new ones. */
        record DependsOnNewcomers(int staying, int quorum) implements Warning {
            @Override
            public String message() {
                return "the ledger would stall without the new validators: " + staying + " remain and " + quorum
                        + " must agree";
            }
        }
    }

    /**
     * Computes the preview of changes.
     *
     * @throws IllegalArgumentException if they cannot be applied to the active configuration, with the reason
     */
    public static MembershipPreview of(LedgerConfig active, List<Change> changes) {
        LedgerConfig config = ConfigChanges.apply(active, changes);
        Tolerance before = Tolerance.of(active.validators());
        Tolerance after = Tolerance.of(config.validators());
        List<Validator> newcomers = ConfigChanges.newValidators(active, config);
        List<Warning> warnings = new ArrayList<>();
        if (after.faulty() < before.faulty()) {
            warnings.add(new Warning.ToleratesFewer(before.faulty(), after.faulty()));
        }
        boolean changesValidators =
                !config.validators().validators().equals(active.validators().validators());
        if (changesValidators && after.faulty() == 0) {
            warnings.add(new Warning.ToleratesNone(after.validators()));
        }
        int staying = after.validators() - newcomers.size();
        ValidatorSet next = config.validators();
        if (next.powerOf(i -> !newcomers.contains(next.get(i))) < next.quorum()) {
            warnings.add(new Warning.DependsOnNewcomers(staying, after.quorum()));
        }
        return new MembershipPreview(config, before, after, newcomers, warnings);
    }
}
