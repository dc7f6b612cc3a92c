package org.tallystick.contract.governance;

import java.util.Objects;
import org.tallystick.contract.Call;
import org.tallystick.contract.Label;
import org.tallystick.model.Parameters;
import org.tallystick.model.PublicKey;
import org.tallystick.model.Validator;

/** The calls of the governance contract that change validators or parameters. They count only in a proposal. */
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
     * Replaces a validator in its position; with the same node, this replaces its key only.
     *
     * @param key the voting key of the old validator
     * @param by the new validator; must have another voting key
     */
    @Label(in = "en", value = "Replace the validator with the key {key} by {by.name}.")
    @Label(in = "nl", value = "Vervang de validator met de sleutel {key} door {by.name}.")
    record ReplaceValidator(PublicKey key, Validator by) implements Change, Call<Void> {
        /** Rejects null and an unchanged voting key. */
        public ReplaceValidator {
            Objects.requireNonNull(key, "key");
            if (by.key().equals(key)) {
                throw new IllegalArgumentException(
                        "a validator is replaced by one with another voting key: two machines must never hold one key");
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
}
