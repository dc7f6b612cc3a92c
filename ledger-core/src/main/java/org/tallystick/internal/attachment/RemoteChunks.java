package org.tallystick.internal.attachment;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.tallystick.internal.attachment.Steps.compute;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.PublicKey;

/**
 * One attachment at one other holder. Once the holder has answered, a chunk that is lost is asked for again, so a transfer
 * outlives a connection. Thread-safe.
 */
final class RemoteChunks {

    private static final int MAX_RETRIES = 20;
    private static final Duration RETRY_PAUSE = Duration.ofMillis(500);

    private final HolderParts parts;
    private final Hash commitment;
    private final IntFunction<CompletableFuture<Bytes>> askForChunk;
    private final Map<Integer, Chunk> kept = new ConcurrentHashMap<>();
    private final AtomicInteger retriesLeft = new AtomicInteger(MAX_RETRIES);
    private volatile boolean hasAnswered;

    private RemoteChunks(HolderParts parts, Hash commitment, IntFunction<CompletableFuture<Bytes>> askForChunk) {
        this.parts = parts;
        this.commitment = commitment;
        this.askForChunk = askForChunk;
    }

    /** Asks as a holder. */
    static RemoteChunks forCopy(HolderParts parts, PublicKey holder, Hash commitment, HolderClient.Patience patience) {
        return new RemoteChunks(
                parts,
                commitment,
                index -> parts.peers().ask(holder, new PeerRequest.CopyChunk(commitment, index), patience));
    }

    /** Asks for a reader. */
    static RemoteChunks forReader(
            HolderParts parts, PublicKey holder, Hash commitment, ReadTicket ticket, HolderClient.Patience patience) {
        return new RemoteChunks(
                parts,
                commitment,
                index -> parts.peers().ask(holder, new PeerRequest.ReadChunk(commitment, index, ticket), patience));
    }

    /** A chunk as the holder gives it; nothing has checked its bytes yet. */
    CompletableFuture<Chunk> fetch(int index) {
        Chunk known = kept.get(index);
        if (known != null) {
            return completedFuture(known);
        }
        return askForChunk
                .apply(index)
                .exceptionallyCompose(Steps.catching(IOException.class, failure -> askAgain(index, failure)))
                .thenApply(compute(answer -> {
                    hasAnswered = true;
                    return PeerRequestCodec.decodeChunk(answer);
                }));
    }

    private CompletableFuture<Bytes> askAgain(int index, IOException failure) throws IOException {
        boolean isFinal = failure instanceof SealedChannel.Denied || failure instanceof HolderClient.TooSlow;
        if (isFinal || !hasAnswered || retriesLeft.getAndDecrement() <= 0) {
            throw failure;
        }
        parts.register().requireUnerased(commitment); // a holder that stalls must not delay this node's confirmation
        return parts.runtime()
                .delay(RETRY_PAUSE)
                .thenCompose(paused -> askForChunk.apply(index))
                .exceptionallyCompose(Steps.catching(IOException.class, next -> askAgain(index, next)));
    }

    /** Fetches a chunk for {@link #keptChunks()}. */
    CompletableFuture<Void> keep(int index) {
        return fetch(index).thenAccept(chunk -> kept.put(index, chunk));
    }

    /** Fetches and keeps the chunks that hold the manifest, and checks the manifest against the commitment. */
    CompletableFuture<AttachmentContent> manifest() {
        return fetch(Chunk.LAST)
                .thenCompose(last -> {
                    kept.put(Chunk.LAST, last);
                    kept.put(last.lastIndex(), last);
                    boolean mayBeginEarlier = last.lastIndex() > 0 && last.bytes().length < AttachmentContent.MAX_TAIL;
                    return mayBeginEarlier ? keep(last.lastIndex() - 1) : Steps.done();
                })
                .thenApply(compute(fetched -> AttachmentContent.open(keptChunks(), commitment)));
    }

    /** Has only the chunks that have been kept, and never waits. */
    ChunkSource keptChunks() {
        return index -> Optional.ofNullable(kept.get(index)).orElseThrow(AttachmentContent::mismatch);
    }

    /** Has all chunks, and waits for each. Only for threads of the application. */
    ChunkSource blocking() {
        ChunkSource waiting = index -> parts.runtime().await(() -> fetch(index));
        return waiting.cached();
    }
}
