package org.tallystick.attachments.internal;

import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.tallystick.attachments.internal.IoFutures.step;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.tallystick.model.Hash;
import org.tallystick.model.PublicKey;

/**
 * Copies attachments from other custodians to this node. Thread-safe.
 *
 * <p>A copy must never outlive an erasure, so a transfer first marks its attachment as in flight and then checks for an order.
 * Any order that it misses sees the mark, and the {@link ErasureExecutor} waits for the transfer to finish.
 */
final class AttachmentCopier {

    /**
     * An attachment to copy.
     *
     * @param commitment its id
     * @param payer the organisation whose storage quota it is charged to
     * @param validUntil the deposit's expiry
     */
    record CopyRequest(Hash commitment, String payer, Instant validUntil) {}

    private final CustodianContext context;
    private final Map<Hash, Integer> inFlight = new ConcurrentHashMap<>(); // number of concurrent transfers

    AttachmentCopier(CustodianContext context) {
        this.context = context;
    }

    boolean isInFlight(Hash commitment) {
        return inFlight.containsKey(commitment);
    }

    /** Completes when this node has an intact copy. Fails with an {@link IOException} if the attachment has been erased. */
    CompletableFuture<Void> copy(PublicKey custodian, CopyRequest request, TransferLimiter.Throttle throttle) {
        return isInFlight(request.commitment())
                ? failedFuture(new IOException("it is being copied already"))
                : copyOffered(custodian, request, throttle);
    }

    /**
     * Like {@link #copy}, but may run concurrently with another transfer. Otherwise a custodian could make a deposit fail by
     * forwarding the offer first and then stalling. Each peer has one offer in flight.
     */
    CompletableFuture<Void> copyOffered(PublicKey custodian, CopyRequest request, TransferLimiter.Throttle throttle) {
        Hash commitment = request.commitment();
        inFlight.merge(commitment, 1, Integer::sum);
        return IoFutures.start(() -> copyIfAbsent(custodian, request, throttle))
                .whenComplete((copied, failure) -> land(commitment));
    }

    /** Copies an attachment from the mirror, on the caller's thread. */
    void restore(SealedFiles mirror, Hash commitment, String payer) throws IOException {
        inFlight.merge(commitment, 1, Integer::sum);
        try {
            context.registry().requireUnerased(commitment);
            context.files().putCopy(mirror, commitment, payer, context.runtime()::requireOpen);
        } finally {
            land(commitment);
        }
    }

    private void land(Hash commitment) {
        inFlight.compute(commitment, (same, copies) -> copies == 1 ? null : copies - 1);
    }

    private CompletableFuture<Void> copyIfAbsent(
            PublicKey custodian, CopyRequest request, TransferLimiter.Throttle throttle) throws IOException {
        context.registry().requireUnerased(request.commitment());
        if (context.files().hasIntact(request.commitment())) {
            return IoFutures.done();
        }
        RemoteChunks remote = RemoteChunks.forCopy(
                context, custodian, request.commitment(), CustodianClient.SlowPeerPolicy.INCLUDE_SLOW);
        ChunkSpool spool = context.files().newSpool(request.payer());
        return new Transfer(request, remote, spool, throttle).run().whenComplete((stored, failure) -> spool.close());
    }

    /** A single transfer: fetches the manifest, then the field chunks in order, then writes the file. */
    private final class Transfer {

        private final CopyRequest request;
        private final RemoteChunks remote;
        private final ChunkSpool spool;
        private final TransferLimiter.Throttle throttle;

        Transfer(CopyRequest request, RemoteChunks remote, ChunkSpool spool, TransferLimiter.Throttle throttle) {
            this.request = request;
            this.remote = remote;
            this.spool = spool;
            this.throttle = throttle;
        }

        CompletableFuture<Void> run() {
            return remote.manifest()
                    .thenCompose(step(content -> download(content).thenCompose(step(spooled -> store(content)))));
        }

        private CompletableFuture<Void> download(AttachmentContent content) throws IOException {
            spool.requireSpaceFor(content.fieldBytes());
            List<Integer> indices = IntStream.range(0, Chunk.countFor(content.fieldBytes()))
                    .boxed()
                    .toList();
            return IoFutures.inSequence(indices, this::downloadChunk).thenCompose(downloaded -> throttle.item());
        }

        private CompletableFuture<Void> downloadChunk(int index) throws IOException {
            if (index > 0) {
                context.registry().requireUnerased(request.commitment());
            }
            return remote.fetch(index).thenCompose(step(chunk -> {
                spool.add(chunk);
                return throttle.chunks(chunk.bytes().length / Chunk.SIZE);
            }));
        }

        /** Writing checks each field against the manifest. */
        private CompletableFuture<Void> store(AttachmentContent content) throws IOException {
            if (context.files().hasIntact(request.commitment())) { // another transfer finished first
                return IoFutures.done();
            }
            context.files()
                    .put(
                            request.payer(),
                            request.validUntil(),
                            context.runtime()::requireOpen,
                            out -> content.copy(spool.cached(), out));
            return IoFutures.done();
        }
    }
}
