package org.tallystick.internal.attachment;

import static org.tallystick.internal.attachment.Steps.compute;
import static org.tallystick.internal.attachment.Steps.step;

import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.attachments.AttachmentRecords.Registration;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.model.PublicKey;

/** Answers other nodes, in the turns of {@link PeerQueues} and only while this node is current. Thread-safe. */
final class AttachmentServer {

    private static final int MAX_REQUEST_BYTES = 4_096;
    private static final String NO_ROOM = "too many or too large requests";

    /** An answer about readings reads hundreds of lines, each from another place of the disk. */
    private static final Duration PAUSE_BEFORE_READINGS = Duration.ofMillis(100);

    private final HolderParts parts;
    private final RegisterClient register;
    private final SealedChannel channel;
    private final SignatureVerifier verifier;
    private final CustodyCollector collector;
    private final OfferAcceptor acceptor;
    private final PeerQueues queues;

    AttachmentServer(
            HolderParts parts,
            SealedChannel channel,
            SignatureVerifier verifier,
            CustodyCollector collector,
            OfferAcceptor acceptor) {
        this.parts = parts;
        this.register = parts.register();
        this.channel = channel;
        this.verifier = verifier;
        this.collector = collector;
        this.acceptor = acceptor;
        this.queues = new PeerQueues(
                parts.link()::isKnownNode, parts.limiter(), parts.runtime().newPool("peers"));
    }

    /** A message of a peer, on the transport's thread. */
    void received(NodeId from, byte[] payload) {
        channel.received(from, payload).ifPresent(this::enqueue);
    }

    private void enqueue(SealedChannel.Asked asked) {
        boolean isTaken = asked.body().size() <= MAX_REQUEST_BYTES
                && queues.add(asked.from(), PeerRequestCodec.isOffer(asked.body()), pace -> serve(asked, pace));
        if (!isTaken) {
            channel.deny(asked, NO_ROOM);
        }
    }

    private CompletableFuture<Void> serve(SealedChannel.Asked asked, TransferLimiter.Pace pace) {
        return parts.lease()
                .whenCurrent()
                .thenCompose(step(current -> answer(asked.from(), decode(asked.body()), pace)))
                .thenAccept(answer -> channel.answer(asked, answer))
                .exceptionallyCompose(failure -> {
                    channel.deny(asked, String.valueOf(Steps.causeOf(failure).getMessage()));
                    return pace.item();
                });
    }

    private static PeerRequest decode(Bytes body) throws IOException {
        try {
            return PeerRequestCodec.decode(body);
        } catch (MalformedException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** The right is checked for each chunk, after all waiting. */
    private CompletableFuture<Bytes> answer(NodeId from, PeerRequest request, TransferLimiter.Pace pace) {
        if (request instanceof PeerRequest.Offer offer) {
            return acceptor.accept(from, offer.deposit(), pace);
        }
        CompletableFuture<Void> paced = pace.chunks(1);
        if (request instanceof PeerRequest.CopyChunk copy) {
            return paced.thenApply(compute(ready -> chunkForHolder(from, copy)));
        } else if (request instanceof PeerRequest.ReadChunk read) {
            return paced.thenApply(compute(ready -> chunkForReader(from, read)));
        }
        return paced.thenCompose(step(ready -> readings(from, (PeerRequest.Readings) request)));
    }

    private boolean isHolder(NodeId peer, Registration entry) {
        return register.rules(entry).isHeldBy(peer.key());
    }

    private Bytes chunkForHolder(NodeId from, PeerRequest.CopyChunk request) throws IOException {
        boolean mayCopy = register.entry(request.commitment())
                .map(entry -> entry.erasure().isEmpty() && isHolder(from, entry))
                .orElseGet(() -> collector.isOfferedTo(from, request.commitment()));
        if (!mayCopy) {
            throw new IOException("it has been erased, or your node is not its holder");
        }
        return PeerRequestCodec.encodeChunk(
                parts.files().source(request.commitment()).read(request.index()));
    }

    /** A holder could read without asking, so its word counts for the reader's. */
    private Bytes chunkForReader(NodeId from, PeerRequest.ReadChunk request) throws IOException {
        ReadTicket ticket = request.ticket();
        Registration entry = register.requireReader(request.commitment(), ticket.reader(), ticket.purpose());
        if (!isHolder(from, entry) && !isSignedByReader(ticket, from, request.commitment())) {
            throw new IOException("a node that is no holder needs the reader's keys");
        }
        ChunkSource file = parts.files().source(request.commitment());
        parts.store()
                .logReading(
                        entry,
                        ticket.reader(),
                        ticket.purpose(),
                        register.organisationOf(from).orElse(""));
        return PeerRequestCodec.encodeChunk(file.read(request.index()));
    }

    private boolean isSignedByReader(ReadTicket ticket, NodeId from, Hash commitment) {
        AttachmentLink link = parts.link();
        if (link.now().isAfter(ticket.until())) {
            return false;
        }
        Set<PublicKey> signers = ticket.signers(new ReadTicket.Scope(link.chainId(), from, commitment), verifier);
        return AccountCodec.areKeysOf(ticket.reader(), link.keysOf(ticket.reader()), signers);
    }

    private CompletableFuture<Bytes> readings(NodeId from, PeerRequest.Readings request) throws IOException {
        for (Hash commitment : request.commitments()) {
            if (register.entry(commitment)
                    .filter(entry -> isHolder(from, entry))
                    .isEmpty()) {
                throw new IOException("your node is not its holder");
            }
        }
        return parts.runtime()
                .delay(PAUSE_BEFORE_READINGS)
                .thenApply(compute(paused -> parts.store().log().about(Set.copyOf(request.commitments()))));
    }
}
