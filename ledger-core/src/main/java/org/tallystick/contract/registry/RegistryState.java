package org.tallystick.contract.registry;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.Call;
import org.tallystick.contract.EncodedCall;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.registry.RegistryContract.Announce;
import org.tallystick.contract.registry.RegistryContract.Name;
import org.tallystick.contract.registry.RegistryContract.Progress;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractCode;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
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

    /** The code with a hash, if it is released or completely uploaded. That of the genesis is not in the state. */
    public static Optional<ContractCode> code(StateReader state, Hash hash) {
        return TABLES.code.read(state, hash);
    }

    /** The governors that approved the release of code; empty unless it is released. */
    public static Optional<List<AccountId>> approvers(StateReader state, Hash hash) {
        return TABLES.code.released().get(state, hash).map(RegistryContract.ReleasedCode::approvers);
    }

    /** Whether a key of the contract is one under which code, or the place of code, is stored. */
    public static boolean holdsCode(Bytes key) {
        return key.get(0) >= TABLES.code.uploads().stateKey().get(0);
    }

    /** The changes that bring a release into force from a height; an empty value removes its key. */
    public static Map<Bytes, Optional<Bytes>> activate(StateReader state, Release release, long since) {
        Map<Bytes, Optional<Bytes>> changes = new TreeMap<>();
        changes.put(VERSIONS, Optional.of(TABLES.versions.encode(versions(state).activate(release, since))));
        changes.put(TABLES.progress.stateKey(new Name(release.name())), Optional.empty());
        return changes;
    }

    /** The changes that remove the {@linkplain Versions#replaced replaced} versions with their code. */
    public static Map<Bytes, Optional<Bytes>> removeReplaced(StateReader state) {
        Versions all = versions(state);
        Map<Bytes, Optional<Bytes>> changes = new TreeMap<>();
        all.replaced().stream()
                .flatMap(version -> version.code().stream())
                .flatMap(hash -> TABLES.code.stateKeys(state, hash).stream())
                .forEach(key -> changes.put(key, Optional.empty()));
        changes.put(
                VERSIONS, Optional.of(TABLES.versions.encode(new Versions(all.inForce(), all.coming(), List.of()))));
        return changes;
    }

    /** The release that a call is, if it is one. */
    public static Optional<Release> release(EncodedCall call) {
        try {
            return call.contract().equals(RegistryContract.ID.name())
                            && TABLES.codec().call(call.call()) instanceof Release release
                    ? Optional.of(release)
                    : Optional.empty();
        } catch (MalformedException e) {
            return Optional.empty();
        }
    }

    /** The bytes of a call of the registry. */
    public static Bytes encode(Call<?> call) {
        return TABLES.codec().encode(call);
    }

    /** How far each coming version has got. */
    public static Map<Release, Progress> coming(StateReader state) {
        Map<Release, Progress> coming = new LinkedHashMap<>();
        versions(state).coming().forEach(release -> coming.put(release, progress(state, release.name())));
        return coming;
    }

    /**
     * Whether a call is an announcement by which a validator changes the progress of a coming version. It has no bytes
     * of the validator's choice, and a validator can make only a few for each version.
     *
     * @param coming as {@link #coming} gives it
     */
    public static boolean isNews(Map<Release, Progress> coming, PublicKey key, Bytes call) {
        try {
            return TABLES.codec().call(call) instanceof Announce announce && isNews(coming, key, announce);
        } catch (MalformedException e) {
            return false;
        }
    }

    private static boolean isNews(Map<Release, Progress> coming, PublicKey key, Announce announce) {
        Progress before = coming.get(announce.release());
        if (before == null) {
            return false;
        }
        boolean isCarrier = before.carriers().contains(key);
        return announce.carries() ? !isCarrier : isCarrier && before.mayWithdraw(key);
    }

    /** The voting key whose account this is. */
    public static Optional<PublicKey> votingKey(ValidatorSet validators, AccountId account) {
        return validators.validators().stream()
                .map(Validator::key)
                .filter(key -> AccountCodec.idOf(key).equals(account))
                .findFirst();
    }
}
