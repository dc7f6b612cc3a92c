package org.tallystick.internal.node.block;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.codec.MalformedException;
import org.tallystick.crypto.Ed25519Verifier;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.crypto.Signer;
import org.tallystick.internal.execution.QuarantinedCall;
import org.tallystick.internal.execution.Violation;
import org.tallystick.internal.node.block.DisputeMessage.QuarantineNotice;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.model.ValidatorSet;

/**
 * Drops and reports transactions that would prevent blocks from becoming final. A node quarantines a transaction on its own
 * finding, or on notices from validators with more power than may be faulty. Held in memory only. Thread-safe.
 */
public final class CallQuarantine {
    /** How long health reports a transaction. */
    static final long WARNING_NANOS = 600_000_000_000L;

    private static final int MAX_WARNINGS = 8;

    /** The limit for quarantined transactions, and for each validator's notices. The oldest are forgotten. */
    private static final int MAX_ENTRIES = 2_048;

    private record Finding(QuarantinedCall call, long since) {}

    private final Hash chainId;
    private final Signer nodeKey;
    private final SignatureVerifier verifier = new Ed25519Verifier();
    private final BiConsumer<Hash, Violation> onExcluded;
    private final Consumer<byte[]> broadcast;
    private final LongSupplier nanoTime;
    private final AtomicLong counter;
    private final Map<Hash, Finding> findings = new LinkedHashMap<>(); // guarded by this
    private final Map<NodeId, Map<Hash, QuarantineNotice>> notices = new LinkedHashMap<>(); // guarded by this
    private volatile List<Finding> latest = List.of();

    /**
     * Creates an empty quarantine.
     *
     * @param onExcluded drops a transaction and notifies its sender
     * @param broadcast sends a message to all peers
     * @param counter counts the quarantined transactions
     */
    public CallQuarantine(
            Hash chainId,
            Signer nodeKey,
            BiConsumer<Hash, Violation> onExcluded,
            Consumer<byte[]> broadcast,
            LongSupplier nanoTime,
            AtomicLong counter) {
        this.chainId = chainId;
        this.nodeKey = nodeKey;
        this.onExcluded = onExcluded;
        this.broadcast = broadcast;
        this.nanoTime = nanoTime;
        this.counter = counter;
    }

    /** Drops a transaction without reporting it to operators or peers. */
    void exclude(Hash id, Violation violation) {
        onExcluded.accept(id, violation);
    }

    /** Quarantines a transaction on this node's own finding, and tells its sender the reason. Idempotent. */
    void add(QuarantinedCall call, String reason) {
        if (!contains(call.transaction())) {
            store(QuarantineNotice.sign(chainId, call, nodeKey));
            stored(call.transaction()).forEach(notice -> broadcast.accept(notice.encode()));
        }
        drop(call, reason);
    }

    private void drop(QuarantinedCall call, String reason) {
        if (remember(new Finding(call, nanoTime.getAsLong()))) {
            counter.incrementAndGet();
        }
        String message = reason
                + "; the transaction is quarantined, and its lane continues when another one uses its sequence number";
        exclude(call.transaction(), new Violation.ContractError(message));
    }

    private synchronized boolean remember(Finding finding) {
        if (findings.putIfAbsent(finding.call().transaction(), finding) != null) {
            return false;
        }
        trim(findings);
        latest = Stream.concat(Stream.of(finding), latest.stream())
                .limit(MAX_WARNINGS)
                .toList();
        return true;
    }

    private static void trim(Map<Hash, ?> entries) {
        if (entries.size() > MAX_ENTRIES) {
            entries.remove(entries.keySet().iterator().next());
        }
    }

    synchronized boolean contains(Hash id) {
        return findings.containsKey(id);
    }

    /** Returns the encoded notices for a transaction, if it is quarantined. */
    synchronized List<byte[]> noticesFor(Hash id) {
        return contains(id) ? stored(id).stream().map(QuarantineNotice::encode).toList() : List.of();
    }

    /** Counts a notice from any peer. Once there are enough, forwards them, and ignores further ones. Returns whether it counted. */
    boolean onNotice(QuarantineNotice notice, ValidatorSet validators) throws MalformedException {
        QuarantinedCall call = notice.call();
        if (validators.indexOf(notice.validator()).isEmpty()
                || stored(call.transaction()).stream()
                        .anyMatch(known -> known.validator().equals(notice.validator()))
                || isConfirmed(call, validators)) {
            return false;
        }
        if (!verifier.verify(notice.validator().key(), QuarantineNotice.message(chainId, call), notice.signature())) {
            throw new MalformedException("a quarantine notice has a bad signature");
        }
        store(notice);
        if (isConfirmed(call, validators)) {
            drop(call, call.reason());
            noticesFor(call.transaction()).forEach(broadcast);
        }
        return true;
    }

    private synchronized void store(QuarantineNotice notice) {
        Map<Hash, QuarantineNotice> ofValidator =
                notices.computeIfAbsent(notice.validator(), node -> new LinkedHashMap<>());
        ofValidator.put(notice.call().transaction(), notice);
        trim(ofValidator);
    }

    private synchronized List<QuarantineNotice> stored(Hash id) {
        return notices.values().stream()
                .map(ofValidator -> ofValidator.get(id))
                .filter(Objects::nonNull)
                .toList();
    }

    /** Whether more than f name the same sender and contracts. A call can time out on one node and differ on another. */
    private synchronized boolean isConfirmed(QuarantinedCall call, ValidatorSet validators) {
        notices.keySet().removeIf(node -> validators.indexOf(node).isEmpty());
        Set<NodeId> signers = stored(call.transaction()).stream()
                .filter(notice -> notice.call().sender().equals(call.sender())
                        && notice.call().contracts().equals(call.contracts()))
                .map(QuarantineNotice::validator)
                .collect(Collectors.toSet());
        return validators.powerOf(i -> signers.contains(validators.get(i).node())) > validators.maxFaulty();
    }

    /** Returns the latest quarantined transactions, newest first. Never blocks. */
    List<QuarantinedCall> warnings() {
        return latest.stream()
                .filter(finding -> nanoTime.getAsLong() - finding.since() < WARNING_NANOS)
                .map(Finding::call)
                .toList();
    }
}
