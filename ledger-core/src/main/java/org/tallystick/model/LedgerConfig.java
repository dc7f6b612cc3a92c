package org.tallystick.model;

import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The configuration of an epoch: validators, parameters and governors. It is constant within the epoch, and every header
 * contains its hash. Its voting and recovery keys therefore have authority in this epoch only.
 *
 * @param validators the validator set, including the epoch number
 * @param parameters the ledger parameters
 * @param governance the governors and their rules; empty if the configuration can never change
 */
public record LedgerConfig(ValidatorSet validators, Parameters parameters, Optional<Governance> governance) {
    public LedgerConfig {
        Objects.requireNonNull(validators, "validators");
        Objects.requireNonNull(parameters, "parameters");
        Objects.requireNonNull(governance, "governance");
    }

    /** The configuration of a ledger without governors. */
    public LedgerConfig(ValidatorSet validators, Parameters parameters) {
        this(validators, parameters, Optional.empty());
    }

    /** Returns the epoch number, starting at 0. */
    public long epoch() {
        return validators.epoch();
    }

    /**
     * Returns the next epoch's configuration, with the same parameters and governors. Validators with an unchanged voting key
     * keep their power; new ones get a power of 1.
     *
     * @throws IllegalArgumentException if the validators do not form a valid {@link ValidatorSet}
     */
    public LedgerConfig next(List<Validator> nextValidators) {
        return next(
                nextValidators, nextValidators.stream().map(this::currentPower).toList());
    }

    /**
     * Returns the next epoch's configuration, with new voting powers and the same parameters and governors.
     *
     * @throws IllegalArgumentException if the validators and powers do not form a valid {@link ValidatorSet}
     */
    public LedgerConfig next(List<Validator> nextValidators, List<Long> powers) {
        return with(new ValidatorSet(epoch() + 1, nextValidators, powers));
    }

    private long currentPower(Validator validator) {
        int index = validators.indexOf(validator.key()).orElse(-1);
        return index < 0 ? 1 : validators.power(index);
    }

    /** Returns a copy with other validators. */
    public LedgerConfig with(ValidatorSet other) {
        return new LedgerConfig(other, parameters, governance);
    }

    /** Returns a copy with other parameters. */
    public LedgerConfig with(Parameters other) {
        return new LedgerConfig(validators, other, governance);
    }

    /** Returns a copy with other governors. */
    public LedgerConfig with(Governance other) {
        return new LedgerConfig(validators, parameters, Optional.of(other));
    }
}
