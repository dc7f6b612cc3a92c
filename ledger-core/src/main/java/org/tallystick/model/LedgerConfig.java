package org.tallystick.model;

import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The configuration of an epoch: validators, parameters and governors. It is constant within the epoch, and its hash is in
 * every header. So the keys that it names, voting keys and recovery keys alike, have authority in this epoch only.
 *
 * @param validators the validators, with the epoch's number
 * @param parameters the settings
 * @param governance the governors and their rules; empty for a ledger that never changes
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

    /** The number of the epoch, from 0. */
    public long epoch() {
        return validators.epoch();
    }

    /**
     * The configuration of the next epoch, with the same parameters and governors. A validator that keeps its voting key
     * keeps its power; a new one has the power 1.
     *
     * @throws IllegalArgumentException when the validators are no {@link ValidatorSet}
     */
    public LedgerConfig next(List<Validator> nextValidators) {
        return next(
                nextValidators, nextValidators.stream().map(this::currentPower).toList());
    }

    /**
     * The configuration of the next epoch with other voting powers, and the same parameters and governors.
     *
     * @throws IllegalArgumentException when validators and powers are no {@link ValidatorSet}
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
