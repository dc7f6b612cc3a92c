package org.tallystick.internal.execution;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.governance.GovernanceState;
import org.tallystick.contract.governance.ScheduledChange;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contract.members.MembersState;
import org.tallystick.contract.registry.RegistryContract;
import org.tallystick.contract.registry.RegistryState;
import org.tallystick.contract.registry.Release;
import org.tallystick.contract.registry.Versions;
import org.tallystick.internal.common.schema.BuiltInVersions;
import org.tallystick.internal.execution.state.HashedKey;
import org.tallystick.internal.execution.state.SchemaHistory;
import org.tallystick.internal.execution.state.StateKey;
import org.tallystick.internal.execution.state.StateReads;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.NodeId;
import org.tallystick.model.ValidatorSet;

/** The last step of a block: activates the releases that are due at the next block and whose validators are ready. */
final class ReleaseActivation {
    private static final HashedKey VERSIONS = key(RegistryContract.ID, RegistryState.VERSIONS);

    private ReleaseActivation() {}

    /** Returns the contract versions after applying a block's changes. */
    static Versions versions(BlockState parent, Map<HashedKey, Optional<Bytes>> changes) {
        return changesVersions(changes) ? RegistryState.versions(key -> changes.get(VERSIONS)) : parent.versions();
    }

    static boolean changesVersions(Map<HashedKey, Optional<Bytes>> changes) {
        return changes.containsKey(VERSIONS);
    }

    static void apply(BlockState parent, StateOverlay block, long timestamp) {
        long next = parent.height() + 2;
        LedgerConfig config = parent.epochInfo().config();
        StateReader registry = block.of(RegistryContract.ID);
        if (!parent.versions().replaced().isEmpty()) {
            write(RegistryContract.ID, RegistryState.removeReplaced(registry), block);
        }
        for (Release release : versions(parent, block.changes()).coming()) {
            long since = release.isProtocol() ? next + 1 : next; // an empty block ends the epoch first
            if (release.height() <= since
                    && isReady(release, config.validators(), block, timestamp)
                    && remainsActive(config, block)) {
                if (release.isProtocol()) {
                    schedule(block, config, release.version(), next);
                    ProtocolHeights.record(block, config.parameters().protocol(), release.version(), since);
                    write(RegistryContract.ID, RegistryState.activate(registry, release, since), block);
                    upgradeBuiltIns(release.version(), since, block);
                } else {
                    activate(release, since, block);
                    upgradeBuiltIns(config.parameters().protocol(), since, block);
                }
            }
        }
    }

    /** Brings the built-in contracts to the versions that a protocol has. */
    private static void upgradeBuiltIns(int protocol, long since, StateOverlay block) {
        for (Versions.ActiveVersion active :
                RegistryState.versions(block.of(RegistryContract.ID)).active()) {
            int version = BuiltInVersions.versionIn(protocol, active.name());
            if (active.version() < version) {
                activate(new Release(active.name(), version, Optional.empty(), 0), since, block);
            }
        }
    }

    private static void activate(Release release, long since, StateOverlay block) {
        StateReader registry = block.of(RegistryContract.ID);
        var version = new Versions.ActiveVersion(release.name(), release.version(), release.code(), since);
        SchemaHistory.add(block, version, schemaOf(release, registry)).forEach(block::change);
        // The account follows from the name, so a gatekeeper can have admitted it in advance.
        AccountId account = new ContractId(release.name()).account();
        write(MembersContract.ID, MembersState.detach(block.of(MembersContract.ID), account), block);
        write(RegistryContract.ID, RegistryState.activate(registry, release, since), block);
    }

    private static Bytes schemaOf(Release release, StateReader registry) {
        return release.code()
                .map(hash -> RegistryState.code(registry, hash).orElseThrow().schema())
                .orElseGet(() -> BuiltInContracts.schema(release.name(), release.version()));
    }

    private static void write(ContractId contract, Map<Bytes, Optional<Bytes>> changes, StateOverlay block) {
        changes.forEach((key, value) -> block.change(key(contract, key), value));
    }

    /** Needs a quorum and, during the grace period, all validators. One whose node was removed executes nothing, and is ignored. */
    private static boolean isReady(Release release, ValidatorSet validators, StateReads block, long timestamp) {
        RegistryContract.Progress progress = RegistryState.progress(block.of(RegistryContract.ID), release.name());
        List<NodeId> admitted =
                MembersState.directory(block.of(MembersContract.ID)).nodes(); // none without members
        IntPredicate isAdmitted =
                i -> admitted.isEmpty() || admitted.contains(validators.get(i).node());
        long announced = validators.powerOf(isAdmitted.and(
                i -> progress.carriers().contains(validators.get(i).key())));
        return announced >= validators.quorum()
                && (announced == validators.powerOf(isAdmitted)
                        || !progress.isInGracePeriod(Instant.ofEpochMilli(timestamp)));
    }

    /** Announcements by validators that are about to be replaced say nothing about those that will execute the version. */
    private static boolean remainsActive(LedgerConfig config, StateReads block) {
        return GovernanceState.decided(block.of(GovernanceContract.ID))
                        .orElse(config)
                        .epoch()
                == config.epoch();
    }

    private static void schedule(StateOverlay block, LedgerConfig now, int protocol, long boundary) {
        LedgerConfig next = now.next(now.validators().validators())
                .with(now.parameters().toBuilder().protocol(protocol).build());
        GovernanceState.of(now, new ScheduledChange(boundary, next))
                .forEach((key, value) -> block.put(key(GovernanceContract.ID, key), value));
    }

    private static HashedKey key(ContractId contract, Bytes key) {
        return HashedKey.of(StateKey.of(contract, key));
    }
}
