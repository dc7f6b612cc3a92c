package org.tallystick.attachments.internal;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.tallystick.attachments.internal.IoFutures.compute;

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
 * Reads one attachment from a remote custodian. After the first response, lost chunks are retried, so a transfer survives a
 * reconnect. Thread-safe.
 */
final class RemoteChunks {

    private static final int MAX_RETRIES = 20;
    private static final Duration RETRY_DELAY = Duration.ofMillis(500);

    private final CustodianContext context;
    private final Hash commitment;
    private final IntFunction<CompletableFuture<Bytes>> requestChunk;
    private final Map<Integer, Chunk> cache = new ConcurrentHashMap<>();
    private final AtomicInteger retriesLeft = new AtomicInteger(MAX_RETRIES);
    private volatile boolean hasResponded;

    private RemoteChunks(
            CustodianContext context, Hash commitment, IntFunction<CompletableFuture<Bytes>> requestChunk) {
        this.context = context;
        this.commitment = commitment;
        this.requestChunk = requestChunk;
    }

    /** Requests chunks as a custodian. */
    static RemoteChunks forCopy(
            CustodianContext context,
            PublicKey custodian,
            Hash commitment,
            CustodianClient.SlowPeerPolicy slowPeerPolicy) {
        return new RemoteChunks(
                context,
                commitment,
                index -> context.peers()
                        .request(custodian, new PeerRequest.CopyChunk(commitment, index), slowPeerPolicy));
    }

    /** Requests chunks on behalf of a reader. */
    static RemoteChunks forReader(
            CustodianContext context,
            PublicKey custodian,
            Hash commitment,
            ReadTicket ticket,
            CustodianClient.SlowPeerPolicy slowPeerPolicy) {
        return new RemoteChunks(
                context,
                commitment,
                index -> context.peers()
                        .request(custodian, new PeerRequest.ReadChunk(commitment, index, ticket), slowPeerPolicy));
    }

    /** Fetches a chunk without verifying it. */
    CompletableFuture<Chunk> fetch(int index) {
        Chunk known = cache.get(index);
        if (known != null) {
            return completedFuture(known);
        }
        return requestChunk
                .apply(index)
                .exceptionallyCompose(IoFutures.catching(IOException.class, failure -> retry(index, failure)))
                .thenApply(compute(response -> {
                    hasResponded = true;
                    return PeerRequestCodec.decodeChunk(response);
                }));
    }

    private CompletableFuture<Bytes> retry(int index, IOException failure) throws IOException {
        boolean isFinal =
                failure instanceof SealedChannel.Denied || failure instanceof CustodianClient.SlowPeerException;
        if (isFinal || !hasResponded || retriesLeft.getAndDecrement() <= 0) {
            throw failure;
        }
        context.registry().requireUnerased(commitment); // a stalling custodian must not delay this node's confirmation
        return context.runtime()
                .delay(RETRY_DELAY)
                .thenCompose(paused -> requestChunk.apply(index))
                .exceptionallyCompose(IoFutures.catching(IOException.class, next -> retry(index, next)));
    }

    /** Fetches a chunk for {@link #cachedChunks()}. */
    CompletableFuture<Void> prefetch(int index) {
        return fetch(index).thenAccept(chunk -> cache.put(index, chunk));
    }

    /** Fetches and caches the manifest chunks, and verifies the manifest against the commitment. */
    CompletableFuture<AttachmentContent> manifest() {
        return fetch(Chunk.LAST)
                .thenCompose(last -> {
                    cache.put(Chunk.LAST, last);
                    cache.put(last.lastIndex(), last);
                    boolean mayBeginEarlier = last.lastIndex() > 0 && last.bytes().length < AttachmentContent.MAX_TAIL;
                    return mayBeginEarlier ? prefetch(last.lastIndex() - 1) : IoFutures.done();
                })
                .thenApply(compute(fetched -> AttachmentContent.open(cachedChunks(), commitment)));
    }

    /** Returns a non-blocking source of the cached chunks only. */
    ChunkSource cachedChunks() {
        return index -> Optional.ofNullable(cache.get(index)).orElseThrow(AttachmentContent::mismatch);
    }

    /** Returns a blocking source of all chunks. For application threads only. */
    ChunkSource blocking() {
        ChunkSource waiting = index -> context.runtime().await(() -> fetch(index));
        return waiting.cached();
    }
}
