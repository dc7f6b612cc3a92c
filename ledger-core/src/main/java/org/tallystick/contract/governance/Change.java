package org.tallystick.contract.governance;

import java.util.Objects;
import org.tallystick.contract.Call;
import org.tallystick.contract.Label;
import org.tallystick.model.AccountId;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.Parameters;
import org.tallystick.model.PublicKey;
import org.tallystick.model.Validator;

/** Governance calls that change validators, parameters or governors. They are allowed only in a proposal, and end the epoch. */
public sealed interface Change extends Call<Void> {
    /** Adds a validator at the end of the list. */
    @Label(in = "en", value = "Add the validator {validator.name}.")
    @Label(in = "nl", value = "Voeg de validator {validator.name} toe.")
    record AddValidator(Validator validator) implements Change, Call<Void> {
        /** Rejects null. */
        public AddValidator {
            Objects.requireNonNull(validator, "validator");
        }
    }

    /** Removes a validator. */
    @Label(in = "en", value = "Remove the validator with the key {key}.")
    @Label(in = "nl", value = "Verwijder de validator met de sleutel {key}.")
    record RemoveValidator(PublicKey key) implements Change, Call<Void> {
        /** Rejects null. */
        public RemoveValidator {
            Objects.requireNonNull(key, "key");
        }
    }

    /**
     * Replaces a validator in place. If the node is unchanged, this only rotates its key.
     *
     * @param key the old validator's voting key
     * @param by the new validator; must have a different voting key
     */
    @Label(in = "en", value = "Replace the validator with the key {key} by {by.name}.")
    @Label(in = "nl", value = "Vervang de validator met de sleutel {key} door {by.name}.")
    record ReplaceValidator(PublicKey key, Validator by) implements Change, Call<Void> {
        /** Rejects null and an unchanged voting key. */
        public ReplaceValidator {
            Objects.requireNonNull(key, "key");
            if (by.key().equals(key)) {
                throw new IllegalArgumentException(
                        "the replacement validator needs a different voting key: two machines must never hold one key");
            }
        }
    }

    /** Replaces the parameters. */
    @Label(in = "en", value = "Change the ledger's parameters.")
    @Label(in = "nl", value = "Wijzig de parameters van het grootboek.")
    record SetParameters(Parameters parameters) implements Change, Call<Void> {
        /** Rejects null. */
        public SetParameters {
            Objects.requireNonNull(parameters, "parameters");
        }
    }

    /**
     * Adds a governor, and raises both thresholds to at least a majority, unless the proposal has a {@link SetThresholds}. Below
     * protocol 3 the approval threshold is unchanged, so {@code LedgerGovernance.proposal} adds that call.
     */
    @Label(in = "en", value = "Add the governor {governor.name}.")
    @Label(in = "nl", value = "Voeg de bestuurder {governor.name} toe.")
    record AddGovernor(Governor governor) implements Change, Call<Void> {
        /** Rejects null. */
        public AddGovernor {
            Objects.requireNonNull(governor, "governor");
        }
    }

    /** Removes a governor and its recovery key. Thresholds are capped at the number of remaining governors. */
    @Label(in = "en", value = "Remove the governor {governor}.")
    @Label(in = "nl", value = "Verwijder de bestuurder {governor}.")
    record RemoveGovernor(AccountId governor) implements Change, Call<Void> {
        /** Rejects null. */
        public RemoveGovernor {
            Objects.requireNonNull(governor, "governor");
        }
    }

    /**
     * Replaces a governor. If the account is unchanged, this only rotates its recovery key.
     *
     * @param governor the account of the old governor
     * @param by the new governor
     */
    @Label(in = "en", value = "Replace the governor {governor} by {by.name}.")
    @Label(in = "nl", value = "Vervang de bestuurder {governor} door {by.name}.")
    record ReplaceGovernor(AccountId governor, Governor by) implements Change, Call<Void> {
        /** Rejects null. */
        public ReplaceGovernor {
            Objects.requireNonNull(governor, "governor");
            Objects.requireNonNull(by, "by");
        }
    }

    /** Sets the approval and recovery thresholds, within the bounds of {@link Governance}. */
    @Label(in = "en", value = "Require {threshold} governors for a decision, and {recoveryThreshold} for a recovery.")
    @Label(in = "nl", value = "Eis {threshold} bestuurders voor een besluit, en {recoveryThreshold} voor een herstel.")
    record SetThresholds(int threshold, int recoveryThreshold) implements Change, Call<Void> {}

    /**
     * Sets the {@linkplain Governance#delayMs timelock} for later proposals. This change is still subject to the current
     * timelock.
     */
    @Label(in = "en", value = "Let decisions wait for {delayMs} milliseconds.")
    @Label(in = "nl", value = "Laat besluiten {delayMs} milliseconden wachten.")
    record SetDelay(long delayMs) implements Change, Call<Void> {}
}
