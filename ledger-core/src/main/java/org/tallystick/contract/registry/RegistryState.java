package org.tallystick.contract.registry;

import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.Call;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.EncodedCall;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.registry.RegistryContract.Announce;
import org.tallystick.contract.registry.RegistryContract.EndGracePeriod;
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
import org.tallystick.support.Experimental;

/** Direct access to the registry's state, for nodes, the genesis and end-of-block processing. */
@Experimental
public final class RegistryState {
    private static final RegistryContract TABLES = new RegistryContract();

    /** The key of the {@link Versions}. */
    public static final Bytes VERSIONS = TABLES.versions.stateKey();

    private RegistryState() {}

    /** Returns the contract's genesis state. */
    public static Map<Bytes, Bytes> of(Genesis genesis) {
        return Collections.singletonMap(VERSIONS, TABLES.versions.encode(Versions.of(genesis)));
    }

    /** Returns the active and pending versions. */
    public static Versions versions(StateReader state) {
        return TABLES.versions.get(state).orElse(Versions.NONE);
    }

    /** Returns the activation progress of a pending version. */
    public static Progress progress(StateReader state, String name) {
        return TABLES.progress.get(state, new Name(name)).orElse(Progress.NONE);
    }

    /** Looks up released or fully uploaded code by hash. Genesis code is not stored in the state. */
    public static Optional<ContractCode> code(StateReader state, Hash hash) {
        return TABLES.code.read(state, hash);
    }

    /** Returns the governors that approved the code's release; empty if it is unreleased. */
    public static Optional<List<AccountId>> approvers(StateReader state, Hash hash) {
        return TABLES.code.released().get(state, hash).map(RegistryContract.ReleasedCode::approvers);
    }

    /** Returns the releases of an executed proposal; empty for any other id. */
    public static List<Release> releasesOf(StateReader state, Hash proposal) {
        return TABLES.proposals
                .get(state, proposal)
                .map(RegistryContract.Releases::all)
                .orElse(List.of());
    }

    /** Records a governor's consent to the code of an executed proposal. Returns whether that proposal released anything. */
    public static boolean approveLate(CallContext registry, Hash proposal, AccountId governor) {
        List<Release> releases = releasesOf(registry, proposal);
        for (Release release : releases) {
            release.code().ifPresent(hash -> TABLES.code.addApprover(hash, governor, registry));
        }
        return !releases.isEmpty();
    }

    /** Returns whether a state key stores the code, approvals or progress of a release. */
    public static boolean isReleaseDetail(Bytes key) {
        return key.get(0) > VERSIONS.get(0);
    }

    /** Returns the state changes that activate a release at a height; an empty value removes its key. */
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
        changes.put(VERSIONS, Optional.of(TABLES.versions.encode(new Versions(all.active(), all.coming(), List.of()))));
        return changes;
    }

    /** Decodes a call as a release, if it is one. */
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

    /** Encodes a registry call. */
    public static Bytes encode(Call<?> call) {
        return TABLES.codec().encode(call);
    }

    /** Returns the activation progress of each pending version. */
    public static Map<Release, Progress> pendingReleases(StateReader state) {
        Map<Release, Progress> pending = new LinkedHashMap<>();
        versions(state).coming().forEach(release -> pending.put(release, progress(state, release.name())));
        return pending;
    }

    /**
     * Returns whether a validator's call changes a pending version's progress. Such a call contains no
     * validator-chosen bytes, and a validator can send only a few per version.
     *
     * @param pending the result of {@link #pendingReleases}
     */
    public static boolean changesProgress(Map<Release, Progress> pending, PublicKey key, Bytes call) {
        try {
            Call<?> decoded = TABLES.codec().call(call);
            if (decoded instanceof EndGracePeriod end) {
                return pending.getOrDefault(end.release(), Progress.NONE)
                        .graceEndsAt()
                        .isPresent();
            }
            return decoded instanceof Announce announce && changesProgress(pending, key, announce);
        } catch (MalformedException e) {
            return false;
        }
    }

    private static boolean changesProgress(Map<Release, Progress> pending, PublicKey key, Announce announce) {
        Progress before = pending.get(announce.release());
        if (before == null) {
            return false;
        }
        boolean isCarrier = before.carriers().contains(key);
        return announce.carries() ? !isCarrier : isCarrier && before.mayWithdraw(key);
    }

    /** Returns whether a call tries to end a grace period that has not elapsed at the given time. */
    public static boolean isPremature(Map<Release, Progress> pending, Bytes call, Instant time) {
        try {
            return TABLES.codec().call(call) instanceof EndGracePeriod end
                    && pending.getOrDefault(end.release(), Progress.NONE).isInGracePeriod(time);
        } catch (MalformedException e) {
            return false;
        }
    }

    /** Returns the voting key that corresponds to an account. */
    public static Optional<PublicKey> votingKey(ValidatorSet validators, AccountId account) {
        return validators.validators().stream()
                .map(Validator::key)
                .filter(key -> AccountCodec.idOf(key).equals(account))
                .findFirst();
    }
}
