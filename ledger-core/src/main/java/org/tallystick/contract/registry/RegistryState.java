package org.tallystick.contract.registry;

import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.registry.RegistryContract.Announce;
import org.tallystick.contract.registry.RegistryContract.Name;
import org.tallystick.contract.registry.RegistryContract.Progress;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.PublicKey;
import org.tallystick.model.Validator;
import org.tallystick.model.ValidatorSet;

/** What nodes read in the state of the registry, and what a genesis and the end of a block write there. */
public final class RegistryState {
    private static final RegistryContract TABLES = new RegistryContract();

    /** The key of the {@link Versions}. */
    public static final Bytes VERSIONS = TABLES.versions.stateKey();

    private RegistryState() {}

    /** The state that a genesis gives the contract. */
    public static Map<Bytes, Bytes> of(Genesis genesis) {
        return Collections.singletonMap(VERSIONS, TABLES.versions.encode(Versions.of(genesis)));
    }

    /** The versions in force and to come. */
    public static Versions versions(StateReader state) {
        return TABLES.versions.get(state).orElse(Versions.NONE);
    }

    /** How far the coming version with a name has got. */
    public static Progress progress(StateReader state, String name) {
        return TABLES.progress.get(state, new Name(name)).orElse(Progress.NONE);
    }

    /** The schema of a coming version, once it was supplied. */
    public static Optional<Bytes> schema(StateReader state, String name) {
        return TABLES.schemas.get(state, new Name(name));
    }

    /** The changes that bring a release into force from a height; an empty value removes its key. */
    public static Map<Bytes, Optional<Bytes>> activate(StateReader state, Release release, long since) {
        Map<Bytes, Optional<Bytes>> changes = new TreeMap<>();
        changes.put(VERSIONS, Optional.of(TABLES.versions.encode(versions(state).activate(release, since))));
        changes.put(TABLES.progress.stateKey(new Name(release.name())), Optional.empty());
        changes.put(TABLES.schemas.stateKey(new Name(release.name())), Optional.empty());
        return changes;
    }

    /**
     * Whether a call is an announcement by which a validator changes the progress of a coming version. It has no bytes
     * of the validator's choice, and a validator can make only a few for each version.
     */
    public static boolean isNews(StateReader state, PublicKey key, Bytes call) {
        try {
            return TABLES.codec().call(call) instanceof Announce announce && isNews(state, key, announce);
        } catch (MalformedException e) {
            return false;
        }
    }

    private static boolean isNews(StateReader state, PublicKey key, Announce announce) {
        boolean hasReleasedSchema = announce.hasReleasedSchema();
        boolean hasOtherBytes = announce.schema().size() > 0 && !hasReleasedSchema;
        if (!versions(state).coming().contains(announce.release()) || hasOtherBytes) {
            return false;
        }
        Progress before = progress(state, announce.release().name());
        boolean isCarrier = before.carriers().contains(key);
        if (!announce.carries()) {
            return isCarrier && before.mayWithdraw(key);
        }
        boolean suppliesSchema = hasReleasedSchema && !before.hasSchema();
        return !isCarrier || suppliesSchema;
    }

    /** The voting key whose account this is. */
    public static Optional<PublicKey> votingKey(ValidatorSet validators, AccountId account) {
        return validators.validators().stream()
                .map(Validator::key)
                .filter(key -> AccountCodec.idOf(key).equals(account))
                .findFirst();
    }
}
