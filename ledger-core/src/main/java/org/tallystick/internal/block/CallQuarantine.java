package org.tallystick.internal.block;

import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.api.Health.QuarantinedCall;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.block.DisputeMessage.QuarantineNotice;
import org.tallystick.internal.execution.AccountValidator.Violation;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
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

    /** How long the sender's other transactions are ordered last. */
    private static final long DEMOTION_NANOS = 60_000_000_000L;

    private static final int MAX_WARNINGS = 8;

    /** The limit for quarantined transactions, and for each validator's notices. The oldest are forgotten. */
    private static final int MAX_ENTRIES = 2_048;

    private record Finding(QuarantinedCall call, long since) {}

    private final BiConsumer<Hash, Violation> onExcluded;
    private final Consumer<byte[]> broadcast;
    private final LongSupplier nanoTime;
    private final AtomicLong counter;
    private final Map<Hash, Finding> findings = new LinkedHashMap<>(); // guarded by this
    private final Map<NodeId, Map<Hash, Hash>> notices = new HashMap<>(); // guarded by this; digests by transaction
    private volatile List<Finding> latest = List.of();

    /**
     * Creates an empty quarantine.
     *
     * @param onExcluded drops a transaction and notifies its sender
     * @param broadcast sends a message to all peers, if this node is a validator
     * @param counter counts the quarantined transactions
     */
    public CallQuarantine(
            BiConsumer<Hash, Violation> onExcluded,
            Consumer<byte[]> broadcast,
            LongSupplier nanoTime,
            AtomicLong counter) {

        this.onExcluded = onExcluded;
        this.broadcast = broadcast;
        this.nanoTime = nanoTime;
        this.counter = counter;
    }

    /** Drops a transaction without reporting it to operators or peers. */
    void exclude(Hash id, Violation violation) {
        onExcluded.accept(id, violation);
    }

    /** Quarantines a transaction, and tells its sender the reason. Idempotent. */
    void add(QuarantinedCall call, String reason) {
        if (remember(new Finding(call, nanoTime.getAsLong()))) {
            counter.incrementAndGet();
            broadcast.accept(noticeOf(call));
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

    static byte[] noticeOf(QuarantinedCall call) {
        return new QuarantineNotice(call).encode();
    }

    /** Returns the encoded notice for a transaction, if it is quarantined. */
    synchronized Optional<byte[]> noticeFor(Hash id) {
        return Optional.ofNullable(findings.get(id)).map(finding -> noticeOf(finding.call()));
    }

    /** Counts a validator's notice. The causes may differ, since a call can time out on one node and differ on another. */
    void onNotice(NodeId from, QuarantinedCall call, ValidatorSet validators) {
        if (count(from, call, validators) > validators.maxFaulty()) {
            add(call, call.reason());
        }
    }

    /** Returns the power of the validators that have named the same transaction, sender and contracts. */
    private synchronized long count(NodeId from, QuarantinedCall call, ValidatorSet validators) {
        Hash named = Sha256.hash(Bytes.utf8(call.sender() + " " + call.contracts()));
        notices.keySet().removeIf(node -> validators.indexOf(node).isEmpty());
        notices.computeIfAbsent(from, node -> new LinkedHashMap<>()).put(call.transaction(), named);
        trim(notices.get(from));
        return validators.powerOf(i -> named.equals(
                notices.getOrDefault(validators.get(i).node(), Map.of()).get(call.transaction())));
    }

    /** Returns the senders of recently quarantined transactions. */
    synchronized Set<AccountId> demotedSenders() {
        return recent(findings.values(), DEMOTION_NANOS)
                .map(QuarantinedCall::sender)
                .collect(Collectors.toSet());
    }

    /** Returns the latest quarantined transactions, newest first. Never blocks. */
    List<QuarantinedCall> warnings() {
        return recent(latest, WARNING_NANOS).toList();
    }

    private Stream<QuarantinedCall> recent(Collection<Finding> all, long nanos) {
        return all.stream()
                .filter(finding -> nanoTime.getAsLong() - finding.since() < nanos)
                .map(Finding::call);
    }
}
