package org.tallystick.internal.execution;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.common.codec.EncodedTransaction;
import org.tallystick.internal.common.codec.ReceiptCodec;
import org.tallystick.internal.execution.state.HashedKey;
import org.tallystick.internal.limiter.CallTimer;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.Receipt;
import org.tallystick.model.Transaction;

/**
 * Records the input and output of each transaction of a block, so that validators can locate a difference between their
 * results. Nothing is hashed until they need to. Not thread-safe; after a timeout, the executing thread no longer changes it.
 */
public final class ExecutionTrace {
    private static final int NO_RESULT = -1;

    /**
     * The digests of one transaction's execution. Equal inputs with different outputs show nondeterminism.
     *
     * @param input covers what it read from earlier transactions of the block
     * @param output covers its receipt and its writes
     */
    public record Fingerprint(int input, int output) {}

    /**
     * The time that an attempt to execute a transaction took.
     *
     * @param hasResult false if it timed out, or could not be included
     */
    public record Cost(Transaction body, long nanos, boolean hasResult) {}

    /** One transaction; its receipt is null if it has no result. */
    private record TracedCall(
            EncodedTransaction transaction, List<ContractId> contracts, StateOverlay.AccessLog log, Receipt receipt) {}

    private final CallTimer timer;
    private final LongSupplier nanoTime;
    private final List<TracedCall> calls = new ArrayList<>();
    private final List<Cost> costs = new ArrayList<>();
    private long startedAt;
    private EncodedTransaction current;

    /** Creates an empty trace for calls that run under the given timer. */
    ExecutionTrace(CallTimer timer, LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.timer = timer;
    }

    public CallTimer timer() {
        return timer;
    }

    /**
     * Executes a transaction and records it, even if it cannot be included.
     *
     * @param admitted the application contracts that it may reach
     */
    public Optional<Violation> add(
            Execution execution, EncodedTransaction transaction, Predicate<ContractId> admitted) {
        current = transaction;
        startedAt = nanoTime.getAsLong();
        timer.startCall(admitted);
        StateOverlay.AccessLog log = new StateOverlay.AccessLog(new ArrayList<>(), new ArrayList<>());
        execution.overlay().recordIn(log);
        Optional<Violation> violation = execution.add(transaction);
        timer.requireNotExpired();
        execution.overlay().recordIn(null);

        calls.add(new TracedCall(
                transaction, timer.contracts(), log, violation.isEmpty() ? execution.lastReceipt() : null));
        // A used sequence number usually means that the transaction is in a non-final ancestor, and was charged there.
        if (!(violation.orElse(null) instanceof Violation.SequenceUsed)) {
            recordCost(violation.isEmpty());
        }
        return violation;
    }

    private void recordCost(boolean hasResult) {
        costs.add(new Cost(current.transaction().body(), nanoTime.getAsLong() - startedAt, hasResult));
    }

    /** Records the transaction that was running when the timer expired. */
    public void recordTimeout() {
        calls.add(new TracedCall(current, timer.contracts(), new StateOverlay.AccessLog(List.of(), List.of()), null));
        recordCost(/* hasResult= */ false);
    }

    /** Names the transaction that was running when the timer expired, and its slowest contract. */
    public String describeTimeout() {
        return "transaction " + current.id() + " in contract "
                + timer.contracts().get(0);
    }

    /** Forgets the transaction that was recorded last. */
    public void removeLast() {
        calls.remove(calls.size() - 1);
    }

    public int size() {
        return calls.size();
    }

    public EncodedTransaction transaction(int index) {
        return calls.get(index).transaction();
    }

    /** Returns the application contracts that a transaction reached, or else the built-in contract that it called. */
    public List<ContractId> contracts(int index) {
        List<ContractId> reached = calls.get(index).contracts();
        return reached.isEmpty()
                ? List.of(transaction(index).transaction().body().contract())
                : reached;
    }

    /** Returns the measured time of each attempt, including those that were {@linkplain #removeLast removed}. */
    public List<Cost> costs() {
        return costs;
    }

    /** Returns whether any recorded transaction reached an application contract. */
    public boolean ranApplicationCode() {
        return calls.stream().anyMatch(call -> !call.contracts().isEmpty());
    }

    /** Returns the receipts of the recorded transactions that have a result. */
    public List<Receipt> receipts() {
        return calls.stream().map(TracedCall::receipt).filter(Objects::nonNull).toList();
    }

    /** Describes a recorded transaction for the quarantine. */
    public QuarantinedCall describe(int index, QuarantinedCall.Cause cause) {
        EncodedTransaction transaction = transaction(index);
        return new QuarantinedCall(
                transaction.id(), transaction.transaction().body().sender(), contracts(index), cause);
    }

    /** Computes the fingerprints. They are salted with the block hash, so a sender cannot prepare a collision. */
    public List<Fingerprint> fingerprints(Hash block) {
        MessageDigest digest = Sha256.digest();
        List<Fingerprint> fingerprints = new ArrayList<>(calls.size());
        for (TracedCall call : calls) {
            int input = hash(digest, block, call.log().reads());
            int output = call.receipt() == null
                    ? NO_RESULT
                    : hash(digest, block, call.log().writes()) + hash(digest, block, call.receipt());
            fingerprints.add(new Fingerprint(input, output));
        }
        return fingerprints;
    }

    /** Sums the entries' hashes, since their order may be that of a hash map. */
    private static int hash(MessageDigest digest, Hash salt, List<Map.Entry<HashedKey, Optional<Bytes>>> entries) {
        int sum = 0;
        for (Map.Entry<HashedKey, Optional<Bytes>> entry : entries) {
            salt.updateDigest(digest);
            entry.getKey().hash().updateDigest(digest);
            digest.update((byte) (entry.getValue().isPresent() ? 1 : 0));
            entry.getValue().orElse(Bytes.EMPTY).updateDigest(digest);
            sum += ByteBuffer.wrap(digest.digest()).getInt();
        }
        return sum;
    }

    /** Ignores the index, which shifts after a transaction without a result. */
    private static int hash(MessageDigest digest, Hash salt, Receipt receipt) {
        salt.updateDigest(digest);
        Receipt first = new Receipt(
                receipt.transactionId(),
                receipt.height(),
                0,
                receipt.outcome(),
                receipt.resourcesUsed(),
                receipt.events(),
                receipt.calls(),
                receipt.salt(),
                receipt.fee());
        ReceiptCodec.encode(first).updateDigest(digest);
        return ByteBuffer.wrap(digest.digest()).getInt();
    }
}
