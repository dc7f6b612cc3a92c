package org.tallystick.internal.node;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.contract.Contract;
import org.tallystick.internal.execution.CodeConsent;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.WriteBatch;

/**
 * The operator's consent to released code. Consent that does not follow from the state is noted in the store when it is first
 * used, so a node that restarts with another build of the application, or without a setting, still runs what it ran.
 */
final class OperatorConsent {
    private static final Logger LOG = LoggerFactory.getLogger(OperatorConsent.class);
    private static final Bytes NOTE = Bytes.utf8("consent");

    private final CodePolicy policy;
    private final NodeId self;
    private final Optional<AccountId> governor;
    private final Set<Hash> accepted = ConcurrentHashMap.newKeySet();
    /** By the index of a host's copy; empty for one that cannot be packaged. */
    private final Map<Integer, Optional<Hash>> hashesOfCopies = new ConcurrentHashMap<>();

    OperatorConsent(CodePolicy policy, Genesis genesis, NodeId self) {
        this.policy = policy;
        this.self = self;
        this.governor = policy.governorOf(self, genesis);
        accepted.addAll(policy.accepted());
    }

    /** The consent of a node with this store. */
    CodeConsent with(LedgerStore store) {
        return (name, version, code, approvers) -> {
            if (governor.filter(approvers::contains).isPresent() || store.get(ColumnFamily.META, key(code)) != null) {
                return true;
            }
            boolean consents = policy.acceptsAll() || accepted.contains(code) || isOfHost(name, version, code);
            if (consents) {
                note(code, store);
            }
            return consents;
        };
    }

    /** Blocks until the consent is on the disk. */
    void accept(Hash code, LedgerStore store) {
        note(code, store);
        accepted.add(code); // also for a store that replaces a damaged one
    }

    Optional<AccountId> governor() {
        return governor;
    }

    boolean hasAccepted(Hash code) {
        return accepted.contains(code);
    }

    private void note(Hash code, LedgerStore store) {
        store.commit(new WriteBatch().put(ColumnFamily.META, key(code), new byte[] {1}));
    }

    /** It names the node, so that a copy of another operator's store brings no consent along. */
    private byte[] key(Hash code) {
        return new CanonicalWriter(80)
                .raw(NOTE)
                .publicKey(self.key())
                .hash(code)
                .toArray();
    }

    private boolean isOfHost(String name, int version, Hash code) {
        List<Contract<?>> copies = policy.hostCopies();
        return IntStream.range(0, copies.size())
                .filter(i ->
                        copies.get(i).id().name().equals(name) && copies.get(i).version() == version)
                .mapToObj(i -> hashesOfCopies.computeIfAbsent(i, unused -> hashOf(copies.get(i))))
                .anyMatch(Optional.of(code)::equals);
    }

    private static Optional<Hash> hashOf(Contract<?> copy) {
        try {
            return copy.ref().codeHash();
        } catch (RuntimeException e) {
            LOG.warn("the application's copy of {} is no consent to any code: {}", copy.id(), e.getMessage());
            return Optional.empty();
        }
    }
}
