package org.tallystick.contract.registry;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.internal.common.schema.BuiltInVersions;
import org.tallystick.model.ContractRef;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;

/**
 * A ledger's contract versions after a block.
 *
 * @param active the active versions, which execute the next block
 * @param coming approved releases that are not active yet; at most one per name
 * @param replaced the versions replaced in this block. Their code is removed with the next block, so a node that stalls here
 *     for lack of the new version can still serve queries.
 */
public record Versions(List<ActiveVersion> active, List<Release> coming, List<ActiveVersion> replaced) {
    /** The value for a ledger without a registry, which only has its genesis contracts. */
    public static final Versions NONE = new Versions(List.of(), List.of(), List.of());

    /**
     * An active version.
     *
     * @param name the contract's id
     * @param version from 1
     * @param code the hash of its code; empty for a built-in contract
     * @param since the height of the first block that it executes
     */
    public record ActiveVersion(String name, int version, Optional<Hash> code, long since) {
        /** Creates the entry for a version listed in the genesis. */
        public static ActiveVersion of(ContractRef listed) {
            return new ActiveVersion(listed.id().name(), listed.version(), listed.codeHash(), 1);
        }

        private ActiveVersion in(int protocol) {
            return new ActiveVersion(name, Math.max(version, BuiltInVersions.versionIn(protocol, name)), code, since);
        }
    }

    /** Copies the lists. */
    public Versions {
        active = List.copyOf(active);
        coming = List.copyOf(coming);
        replaced = List.copyOf(replaced);
    }

    /** Returns the first versions of a ledger, in the order of its genesis. Its protocol determines those of built-in contracts. */
    public static Versions of(Genesis genesis) {
        int protocol = genesis.parameters().protocol();
        List<ActiveVersion> listed = genesis.contracts().stream()
                .map(contract -> ActiveVersion.of(contract).in(protocol))
                .toList();
        return new Versions(listed, List.of(), List.of());
    }

    /** Returns a contract's active version; 0 if the ledger has no such contract. */
    public int versionOf(String name) {
        return active.stream()
                .filter(contract -> contract.name().equals(name))
                .mapToInt(ActiveVersion::version)
                .findFirst()
                .orElse(0);
    }

    /** Returns the pending release with this name. */
    public Optional<Release> next(String name) {
        return coming.stream().filter(release -> release.name().equals(name)).findFirst();
    }

    Versions with(Release release) {
        return new Versions(
                active, Stream.concat(coming.stream(), Stream.of(release)).toList(), replaced);
    }

    Versions without(Release release) {
        return new Versions(
                active, coming.stream().filter(other -> !other.equals(release)).toList(), replaced);
    }

    /** Returns a copy with a pending release activated at a height. The protocol version is a parameter, and is not listed here. */
    Versions activate(Release release, long since) {
        List<ActiveVersion> next = new ArrayList<>(active);
        List<ActiveVersion> former = new ArrayList<>(replaced);
        if (!release.isProtocol()) {
            active.stream()
                    .filter(contract -> contract.name().equals(release.name()))
                    .forEach(former::add);
            next.removeAll(former);
            next.add(new ActiveVersion(release.name(), release.version(), release.code(), since));
        }
        return new Versions(next, without(release).coming(), former);
    }
}
