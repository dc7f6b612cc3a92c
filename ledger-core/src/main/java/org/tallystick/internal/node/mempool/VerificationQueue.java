package org.tallystick.internal.node.mempool;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.tallystick.api.Rejection;
import org.tallystick.internal.common.codec.EncodedTransaction;
import org.tallystick.internal.common.codec.TransactionDecoder;
import org.tallystick.internal.node.mempool.VerificationBacklogs.Slot;
import org.tallystick.model.Hash;
import org.tallystick.spi.runtime.NodeRuntime;

/**
 * The bounded queue for signature verification, shared by local submissions and peers. A transaction takes a slot in the
 * {@link VerificationBacklogs}, and waits for the {@link SignatureBatcher}. Concurrent copies are verified once. Thread-safe.
 */
public final class VerificationQueue {
    private final SignatureBatcher batcher;
    private final VerificationBacklogs backlogs;
    private final boolean isPermissionless;

    /** Verifications in progress, by the hash of the signed bytes. */
    private final Map<Hash, CompletableFuture<Void>> inFlight = new ConcurrentHashMap<>();

    private final AtomicLong remoteQueued = new AtomicLong();
    private final AtomicLong remoteDone = new AtomicLong();

    /** @param isPermissionless see {@link AdmissionFilter#isPermissionless} */
    public VerificationQueue(NodeRuntime runtime, TransactionValidator validator, boolean isPermissionless) {
        this.batcher = new SignatureBatcher(runtime.parallel(), runtime.parallelism(), validator);
        this.backlogs = new VerificationBacklogs(isPermissionless);
        this.isPermissionless = isPermissionless;
    }

    /** Reserves a slot for a local submission of the given size in bytes; empty if its source has used its fair share. */
    Optional<Slot> reserveLocal(Object source, int size) {
        return backlogs.forApplication(source, size);
    }

    /** Queues a submission, and releases its slot afterwards. A copy waits for the first, and then hits the signature cache. */
    void addLocal(EncodedTransaction transaction, Slot slot, SignatureBatcher.Entry entry) {
        CompletableFuture<Void> earlierCopy = inFlight.putIfAbsent(transaction.leaf(), new CompletableFuture<>());
        QueuedEntry queued = new QueuedEntry(entry, slot, /* isRemote= */ false);
        queued.inFlightLeaf = earlierCopy == null ? transaction.leaf() : null;
        if (isPermissionless && VerificationBacklogs.isOwnReserved(slot.source())) {
            batcher.addFirst(slot.source(), queued); // any number of clients may have a queue
        } else if (earlierCopy == null) {
            batcher.addLocal(slot.source(), queued);
        } else {
            earlierCopy.thenRun(() -> batcher.addLocal(slot.source(), queued));
        }
    }

    /** Queues a peer's encoded transaction. It is dropped if there is no slot; the sender retries if necessary. */
    void addRemote(Object source, byte[] payload, SignatureBatcher.Entry entry) {
        backlogs.forPeer(source, payload).ifPresent(slot -> {
            remoteQueued.incrementAndGet();
            batcher.addRemote(slot.source(), new QueuedEntry(entry, slot, /* isRemote= */ true));
        });
    }

    /** See {@link TransactionGossip#currentBacklog}. */
    BooleanSupplier remoteBacklog() {
        long queued = remoteQueued.get();
        return () -> remoteDone.get() < queued;
    }

    /** Returns the local submissions that await verification. */
    VerificationBacklog localBacklog() {
        return backlogs.ofApplication();
    }

    /** Limits the heap usage of unverified transactions in bytes, and returns the current usage. */
    long limitMemory(long bytes) {
        return backlogs.limitMemory(bytes);
    }

    /** Decorator that holds an entry's slot, and its place among the verifications in progress. */
    private final class QueuedEntry implements SignatureBatcher.Entry {
        private final SignatureBatcher.Entry delegate;
        private final Slot slot;
        private final boolean isRemote;
        private Hash inFlightLeaf; // null unless this is the first of the concurrent copies

        QueuedEntry(SignatureBatcher.Entry delegate, Slot slot, boolean isRemote) {
            this.delegate = delegate;
            this.slot = slot;
            this.isRemote = isRemote;
        }

        @Override
        public Optional<EncodedTransaction> open(TransactionDecoder decoder) {
            Optional<EncodedTransaction> transaction = delegate.open(decoder);
            if (isRemote && transaction.isPresent()) {
                Hash leaf = transaction.get().leaf();
                if (inFlight.putIfAbsent(leaf, new CompletableFuture<>()) != null) {
                    return Optional.empty(); // identical bytes give the same result
                }
                inFlightLeaf = leaf;
            }
            return transaction;
        }

        @Override
        public void onBadCall(EncodedTransaction transaction, Rejection rejection) {
            delegate.onBadCall(transaction, rejection);
        }

        @Override
        public void onVerified(EncodedTransaction transaction, boolean isValid) {
            delegate.onVerified(transaction, isValid);
        }

        @Override
        public void close() {
            if (inFlightLeaf != null) {
                inFlight.remove(inFlightLeaf).complete(null);
            }
            if (isRemote) {
                remoteDone.incrementAndGet();
            }
            slot.release();
            delegate.close();
        }
    }
}
