package org.tallystick.contract.governance;

import java.util.ArrayList;
import java.util.List;
import org.tallystick.contract.governance.Change.AddValidator;
import org.tallystick.contract.governance.Change.RemoveValidator;
import org.tallystick.contract.governance.Change.ReplaceValidator;
import org.tallystick.contract.governance.Change.SetParameters;
import org.tallystick.model.Governance;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.Parameters;
import org.tallystick.model.PublicKey;
import org.tallystick.model.Validator;
import org.tallystick.model.ValidatorSet;

/** Applies changes to a configuration. */
public final class ConfigChanges {

    private ConfigChanges() {}

    /**
     * The configuration of the next epoch, or the same one without changes.
     *
     * @throws IllegalArgumentException when the changes do not fit the configuration, with the reason
     */
    public static LedgerConfig apply(LedgerConfig config, List<Change> changes) {
        if (changes.isEmpty()) {
            return config;
        }
        List<Validator> validators = new ArrayList<>(config.validators().validators());
        Parameters parameters = config.parameters();
        for (Change change : changes) {
            if (change instanceof AddValidator add) {
                validators.add(add.validator());
            } else if (change instanceof RemoveValidator remove) {
                validators.remove(indexOf(validators, remove.key()));
            } else if (change instanceof ReplaceValidator replace) {
                validators.set(indexOf(validators, replace.key()), replace.by());
            } else if (change instanceof SetParameters set) {
                parameters = set.parameters();
            }
        }
        if (validators.isEmpty() || validators.size() > Governance.MAX_VALIDATORS) {
            throw new IllegalArgumentException("there would be " + validators.size() + " validators; 1 to "
                    + Governance.MAX_VALIDATORS + " are possible");
        }
        if (parameters.protocol() != config.parameters().protocol()) {
            throw new IllegalArgumentException(
                    "the protocol stays " + config.parameters().protocol() + "; a Release raises it");
        }
        Governance.requireRoom(parameters);
        return new LedgerConfig(new ValidatorSet(config.epoch() + 1, validators), parameters);
    }

    private static int indexOf(List<Validator> validators, PublicKey key) {
        for (int i = 0; i < validators.size(); i++) {
            if (validators.get(i).key().equals(key)) {
                return i;
            }
        }
        throw new IllegalArgumentException("no validator votes with key " + key);
    }

    /** The validators that changes name as coming, whether they are there already or not. */
    public static List<Validator> brought(List<Change> changes) {
        List<Validator> coming = new ArrayList<>();
        for (Change change : changes) {
            if (change instanceof AddValidator add) {
                coming.add(add.validator());
            } else if (change instanceof ReplaceValidator replace) {
                coming.add(replace.by());
            }
        }
        return coming;
    }

    /** The validators of the second configuration that the first does not list with the same key and node. */
    public static List<Validator> newcomers(LedgerConfig before, LedgerConfig after) {
        return after.validators().validators().stream()
                .filter(validator -> before.validators().validators().stream()
                        .noneMatch(old ->
                                old.key().equals(validator.key()) && old.node().equals(validator.node())))
                .toList();
    }
}
