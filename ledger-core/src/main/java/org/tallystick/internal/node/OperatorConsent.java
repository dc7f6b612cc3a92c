package org.tallystick.internal.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.tallystick.api.ContractRefs;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.contract.Contract;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.code.VersionRewriter;
import org.tallystick.internal.execution.CodeConsent;
import org.tallystick.internal.node.chain.Backup;
import org.tallystick.model.AccountId;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.WriteBatch;
import org.tallystick.support.AtomicFiles;
import org.tallystick.support.ThrottledLogger;

/**
 * The operator's consent to released code. Consent that cannot be derived from the state is persisted on first use, so a node
 * that restarts with another application build, or without a setting, still runs the same code.
 *
 * <p>A marker file outside the store preserves that consent across a restore. The chain cannot: a node that replays it needs the
 * code before it reaches an approval that followed the activation.
 */
final class OperatorConsent {
    private static final ThrottledLogger LOG = ThrottledLogger.of(OperatorConsent.class);

    private final CodePolicy policy;
    private final Hash chainId;
    private final NodeId self;
    private final Optional<Path> markerDirectory;
    private final Optional<AccountId> governor;
    private final Set<Hash> accepted = ConcurrentHashMap.newKeySet();
    /** Code hashes of the host's copies; empty if a copy cannot be packaged. */
    private final Map<CopyVersion, Optional<Hash>> hashesOfCopies = new ConcurrentHashMap<>();

    /** The index of one of the host's copies, and a version number under which it may have been released. */
    private record CopyVersion(int index, int version) {}

    OperatorConsent(CodePolicy policy, Genesis genesis, NodeId self, Optional<Path> markerDirectory) {
        this.policy = policy;
        this.chainId = GenesisCodec.chainId(genesis);
        this.self = self;
        this.markerDirectory = markerDirectory;
        this.governor = policy.governorOf(self, genesis);
        accepted.addAll(policy.accepted());
    }

    /** Returns the consent check for a node that uses the given store. */
    CodeConsent with(LedgerStore store) {
        return (name, version, code, approvers) -> {
            if (governor.filter(approvers::contains).isPresent() || store.get(ColumnFamily.META, key(code)) != null) {
                return true;
            }
            boolean consents = policy.acceptsAll()
                    || accepted.contains(code)
                    || marker(code).filter(Files::exists).isPresent()
                    || isOfHost(name, version, code);
            if (consents) {
                persist(code, store);
            }
            return consents;
        };
    }

    /** Blocks until the consent is persisted. */
    void accept(Hash code, LedgerStore store) {
        persist(code, store);
        accepted.add(code); // also applies to a store that replaces a corrupt one
    }

    Optional<AccountId> governor() {
        return governor;
    }

    boolean hasAccepted(Hash code) {
        return accepted.contains(code);
    }

    private void persist(Hash code, LedgerStore store) {
        store.commit(new WriteBatch().put(ColumnFamily.META, key(code), new byte[] {1}));
        marker(code).ifPresent(this::createMarker);
    }

    private Optional<Path> marker(Hash code) {
        return markerDirectory.map(directory ->
                directory.resolve(chainId.toHex() + "." + Sha256.hash(key(code)).toHex() + ".consent"));
    }

    /** A failure is not fatal: the store has the consent, and an observer needs no writable directory outside it. */
    private synchronized void createMarker(Path file) {
        try {
            if (!Files.isDirectory(file.getParent())) {
                AtomicFiles.createOwnerOnlyDirectory(file.getParent());
            }
            if (!Files.exists(file)) {
                AtomicFiles.createOwnerOnly(file, file.resolveSibling(file.getFileName() + ".tmp"), out -> {});
            }
        } catch (IOException e) {
            LOG.warn("consent to code will not survive a restore, since {} cannot be written: {}", file, e.toString());
        }
    }

    /** The key includes the node id, so that copying another operator's store does not copy its consent. */
    private byte[] key(Hash code) {
        return new CanonicalWriter(80)
                .raw(Backup.CODE_CONSENT)
                .publicKey(self.key())
                .hash(code)
                .toArray();
    }

    /** Development mode releases a copy under a higher number than the one in its source. */
    private boolean isOfHost(String name, int version, Hash code) {
        List<Contract<?>> copies = policy.hostCopies();
        return IntStream.range(0, copies.size())
                .filter(i ->
                        copies.get(i).id().name().equals(name) && copies.get(i).version() <= version)
                .mapToObj(i -> hashesOfCopies.computeIfAbsent(
                        new CopyVersion(i, version), unused -> hashOf(copies.get(i), version)))
                .anyMatch(Optional.of(code)::equals);
    }

    private static Optional<Hash> hashOf(Contract<?> copy, int version) {
        try {
            return ContractRefs.of(copy)
                    .code()
                    .map(code -> VersionRewriter.withVersion(code, version).hash());
        } catch (RuntimeException e) {
            LOG.warn(
                    "the application's copy of {} does not count as consent to any code: {}",
                    copy.id(),
                    e.getMessage());
            return Optional.empty();
        }
    }
}
