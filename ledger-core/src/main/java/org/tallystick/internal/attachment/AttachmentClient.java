package org.tallystick.internal.attachment;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
import org.tallystick.api.LedgerAttachments;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.attachments.AttachmentRecords.EntryOf;
import org.tallystick.contract.attachments.AttachmentRecords.Registration;
import org.tallystick.contract.attachments.AttachmentRecords.RequireReader;
import org.tallystick.crypto.Signer;
import org.tallystick.crypto.SigningDomain;
import org.tallystick.internal.attachment.AttachmentContent.Chunk;
import org.tallystick.internal.attachment.AttachmentContent.ChunkSource;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.model.PublicKey;

/**
 * Reads and copies attachments from other holders. Thread-safe.
 *
 * @param isPatient false for work that others wait behind; it asks no holder that {@linkplain SlowHolders counts as slow}
 */
record AttachmentClient(HolderState node, boolean isPatient) {
    static final int OFFER = 1;
    static final int COPY = 2;
    static final int READ = 3;
    static final int READINGS = 4;
    static final Duration PATIENCE = Duration.ofSeconds(5);

    private static final int MAX_RETRIES = 20;

    /** The holder has not been asked, so this says nothing about its copy. */
    static final class TooSlow extends IOException {
        private static final long serialVersionUID = 1L;

        TooSlow() {
            super("it has answered too slowly, and is not asked for some seconds");
        }
    }

    /** A patient client. */
    AttachmentClient(HolderState node) {
        this(node, true);
    }

    /** Fails with an {@link IOException}. */
    CompletableFuture<Bytes> ask(PublicKey holder, CanonicalWriter request) {
        if (!isPatient && node.slowHolders.now().contains(holder)) {
            return CompletableFuture.failedFuture(new TooSlow());
        }
        long sentAt = node.runtime.nanoTime();
        return node.channel
                .ask(new NodeId(holder), request, PATIENCE)
                .whenComplete((answer, fault) -> node.slowHolders.waitedFor(holder, sentAt));
    }

    /** The chunks of a holder. Once it has answered, a chunk that is lost is asked for again, so a transfer outlives a connection. */
    ChunkSource source(PublicKey holder, int kind, Hash commitment, Bytes ticket) {
        AtomicInteger retries = new AtomicInteger(-1);
        return AttachmentContent.cached(index -> {
            while (true) {
                try {
                    CanonicalReader in = CanonicalReader.of(node.await(ask(
                            holder,
                            new CanonicalWriter(256)
                                    .u8(kind)
                                    .hash(commitment)
                                    .i32(index)
                                    .raw(ticket))));
                    retries.compareAndSet(-1, MAX_RETRIES);
                    return new Chunk(
                            in.u32("size", 2 * LedgerAttachments.MAX_BYTES),
                            in.bytes32("chunk", AttachmentContent.CHUNK).toArray());
                } catch (MalformedException e) {
                    throw new IOException(e.getMessage(), e);
                } catch (IOException e) {
                    if (e instanceof SealedChannel.Denied || e instanceof TooSlow || retries.get() <= 0) {
                        throw e;
                    }
                    retries.decrementAndGet();
                    requireUnerased(commitment); // a holder that stalls must not delay this node's word
                    node.pause(500);
                }
            }
        });
    }

    /** Stores a holder's attachment here in an organisation's share, unless it is here or has been erased. */
    void copy(PublicKey holder, Hash commitment, String payer, Instant validUntil, IntConsumer pacer)
            throws IOException {
        if (!node.arriving.add(commitment)) {
            throw new IOException("it is being copied already");
        }
        try {
            requireUnerased(commitment); // after it is marked: an order that comes later waits for this copy
            if (!node.files.hasSound(commitment)) {
                ChunkSource source = source(holder, COPY, commitment, Bytes.EMPTY);
                AttachmentContent content = AttachmentContent.open(source, commitment);
                ChunkSource watched = AttachmentContent.cached(index -> {
                    if (index > 0) {
                        requireUnerased(commitment);
                    }
                    return source.read(index);
                });
                node.files.put(payer, validUntil, pacer, out -> content.copy(watched, out));
            }
        } finally {
            node.arriving.remove(commitment);
        }
    }

    private void requireUnerased(Hash commitment) throws IOException {
        if (node.ask(new EntryOf(commitment)).flatMap(Registration::erasure).isPresent()) {
            throw new IOException("it has been erased");
        }
    }

    /** What a reader signs so that one node may read for it until a time. */
    static byte[] ticketMessage(Hash chainId, NodeId through, RequireReader ask) {
        return SigningDomain.READING.message(
                chainId,
                new CanonicalWriter(256)
                        .publicKey(through.key())
                        .hash(ask.commitment())
                        .hash(ask.reader().hash())
                        .text(ask.purpose())
                        .u64(ask.at().toEpochMilli())
                        .toArray());
    }

    Bytes ticket(Hash commitment, AccountId reader, String purpose, Signer... keys) {
        Instant until = node.ledger.now().plusSeconds(600);
        byte[] message = ticketMessage(
                node.ledger.chainId(), node.ledger.nodeId(), new RequireReader(commitment, reader, purpose, until));
        CanonicalWriter out = new CanonicalWriter(256)
                .hash(reader.hash())
                .text(purpose)
                .u64(until.toEpochMilli())
                .u8(keys.length);
        Stream.of(keys).forEach(key -> out.publicKey(key.publicKey()).raw(key.sign(message)));
        return out.toBytes();
    }
}
