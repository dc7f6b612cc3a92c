package org.tallystick.internal.attachment;

import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.tallystick.internal.attachment.Steps.step;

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
 * Copies attachments from other holders to this node. Thread-safe.
 *
 * <p>A copy must never outlive an erasure. So it first marks its attachment as arriving, and then looks for an order. An order
 * that it does not see finds the mark, and the {@link ErasureExecutor} waits for the copy to end.
 */
final class AttachmentCopier {

    /**
     * An attachment to copy.
     *
     * @param commitment its id
     * @param payer the organisation whose share of the volume it takes
     * @param validUntil the end of its deposit
     */
    record Wanted(Hash commitment, String payer, Instant validUntil) {}

    private final HolderParts parts;
    private final Map<Hash, Integer> arriving = new ConcurrentHashMap<>(); // the number of copies under way

    AttachmentCopier(HolderParts parts) {
        this.parts = parts;
    }

    boolean isArriving(Hash commitment) {
        return arriving.containsKey(commitment);
    }

    /** Completes when this node has a sound copy. Fails with an {@link IOException} if the attachment has been erased. */
    CompletableFuture<Void> copy(PublicKey holder, Wanted wanted, TransferLimiter.Pace pace) {
        return isArriving(wanted.commitment())
                ? failedFuture(new IOException("it is being copied already"))
                : copyOffered(holder, wanted, pace);
    }

    /**
     * As {@link #copy}, but also beside another copy. Else a holder could make a deposit fail: it would pass the offer on first, and
     * then stall. Each peer has one offer under way.
     */
    CompletableFuture<Void> copyOffered(PublicKey holder, Wanted wanted, TransferLimiter.Pace pace) {
        Hash commitment = wanted.commitment();
        arriving.merge(commitment, 1, Integer::sum);
        return Steps.start(() -> copyUnlessHere(holder, wanted, pace))
                .whenComplete((copied, failure) ->
                        arriving.compute(commitment, (same, copies) -> copies == 1 ? null : copies - 1));
    }

    private CompletableFuture<Void> copyUnlessHere(PublicKey holder, Wanted wanted, TransferLimiter.Pace pace)
            throws IOException {
        parts.register().requireUnerased(wanted.commitment());
        if (parts.files().hasSound(wanted.commitment())) {
            return Steps.done();
        }
        RemoteChunks remote = RemoteChunks.forCopy(parts, holder, wanted.commitment(), HolderClient.Patience.ASK_ALL);
        ChunkSpool spool = parts.files().newSpool(wanted.payer());
        return new Transfer(wanted, remote, spool, pace).run().whenComplete((stored, failure) -> spool.close());
    }

    /** One copy: the manifest, then the chunks of the fields in their order, then the file. */
    private final class Transfer {

        private final Wanted wanted;
        private final RemoteChunks remote;
        private final ChunkSpool spool;
        private final TransferLimiter.Pace pace;

        Transfer(Wanted wanted, RemoteChunks remote, ChunkSpool spool, TransferLimiter.Pace pace) {
            this.wanted = wanted;
            this.remote = remote;
            this.spool = spool;
            this.pace = pace;
        }

        CompletableFuture<Void> run() {
            return remote.manifest()
                    .thenCompose(step(content -> download(content).thenCompose(step(spooled -> store(content)))));
        }

        private CompletableFuture<Void> download(AttachmentContent content) throws IOException {
            spool.requireRoomFor(content.fieldBytes());
            List<Integer> indices = IntStream.range(0, Chunk.countFor(content.fieldBytes()))
                    .boxed()
                    .toList();
            return Steps.inSequence(indices, this::downloadChunk).thenCompose(downloaded -> pace.item());
        }

        private CompletableFuture<Void> downloadChunk(int index) throws IOException {
            if (index > 0) {
                parts.register().requireUnerased(wanted.commitment());
            }
            return remote.fetch(index).thenCompose(step(chunk -> {
                spool.add(chunk);
                return pace.chunks(chunk.bytes().length / Chunk.SIZE);
            }));
        }

        /** Writing checks each field against the manifest. */
        private CompletableFuture<Void> store(AttachmentContent content) throws IOException {
            if (parts.files().hasSound(wanted.commitment())) { // another copy was faster
                return Steps.done();
            }
            parts.files()
                    .put(
                            wanted.payer(),
                            wanted.validUntil(),
                            parts.runtime()::requireOpen,
                            out -> content.copy(spool.cached(), out));
            return Steps.done();
        }
    }
}
