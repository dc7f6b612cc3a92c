package org.tallystick.internal.attachment;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.attachments.AttachmentRecords.EntryOf;
import org.tallystick.contract.attachments.AttachmentRecords.Registration;
import org.tallystick.contract.attachments.AttachmentRecords.RequireReader;
import org.tallystick.internal.attachment.AttachmentContent.Chunk;
import org.tallystick.internal.attachment.SealedChannel.Asked;
import org.tallystick.model.AccountId;
import org.tallystick.model.AccountRecord;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.model.PublicKey;
import org.tallystick.model.TransactionSignature;

/** Answers other nodes, in the turns of {@link PeerQueues}. */
final class AttachmentServer {
    private static final int MAX_REQUEST_BYTES = 4_096;

    private final HolderState node;
    private final Depositor depositor;
    private final PeerQueues queues;

    AttachmentServer(HolderState node, Depositor depositor) {
        this.node = node;
        this.depositor = depositor;
        this.queues = new PeerQueues(
                ((AttachmentLink) node.ledger)::isKnownNode, node::pacer, node.runtime.callbacks("peers"));
    }

    /** On the transport's thread. */
    void take(Asked asked) throws MalformedException {
        int kind = asked.body().u8("kind");
        boolean isTaken = asked.body().remaining() <= MAX_REQUEST_BYTES
                && queues.add(asked.from(), kind == AttachmentClient.OFFER, pacer -> serve(kind, asked, pacer));
        if (!isTaken) {
            node.channel.deny(asked, "too many or too large requests");
        }
    }

    private void serve(int kind, Asked asked, IntConsumer pacer) {
        try {
            node.pause(0);
            node.awaitCurrent();
            if (kind != AttachmentClient.OFFER) {
                pacer.accept(AttachmentContent.CHUNK);
            }
            node.channel.answer(
                    asked,
                    switch (kind) {
                        case AttachmentClient.OFFER -> depositor.takeCustody(asked.from(), asked.body(), pacer);
                        case AttachmentClient.COPY, AttachmentClient.READ -> chunk(kind, asked.from(), asked.body());
                        case AttachmentClient.READINGS -> readings(asked.from(), asked.body());
                        default -> throw new MalformedException("unknown request " + kind);
                    });
        } catch (IOException | MalformedException | RuntimeException e) {
            node.channel.deny(asked, String.valueOf(e.getMessage()));
            pacer.accept(0);
        }
    }

    private boolean holds(NodeId peer, Optional<Registration> entry) throws IOException {
        return entry.isPresent() && node.rules(entry.get()).isHeldBy(peer.key());
    }

    /** The right is checked for each chunk. */
    private Bytes chunk(int kind, NodeId from, CanonicalReader in) throws IOException, MalformedException {
        Hash commitment = in.hash("commitment");
        int index = in.i32("chunk");
        Optional<Registration> entry = node.ask(new EntryOf(commitment));
        if (kind == AttachmentClient.READ) {
            admitReader(from, commitment, holds(from, entry), in);
        } else if (!(entry.isEmpty()
                ? depositor.wasOffered(commitment, from)
                : entry.get().erasure().isEmpty() && holds(from, entry))) {
            throw new IOException("it has been erased, or your node is not its holder");
        }
        Chunk chunk = node.files.source(commitment).read(index);
        return new CanonicalWriter(chunk.bytes().length + 8)
                .u32(chunk.total())
                .bytes32(Bytes.wrap(chunk.bytes()))
                .toBytes();
    }

    /** A holder could read without asking, so its word counts for the reader's. */
    private void admitReader(NodeId from, Hash commitment, boolean isHolder, CanonicalReader in)
            throws IOException, MalformedException {
        RequireReader ticket = new RequireReader(
                commitment,
                new AccountId(in.hash("reader")),
                in.text("purpose", 32),
                Instant.ofEpochMilli(in.u64("until")));
        Registration entry =
                node.ask(new RequireReader(commitment, ticket.reader(), ticket.purpose(), node.ledger.now()));
        if (!isHolder) {
            byte[] message = AttachmentClient.ticketMessage(node.ledger.chainId(), from, ticket);
            Set<PublicKey> signed = in
                    .list(
                            Math.min(in.u8("signatures"), AccountRecord.MAX_KEYS),
                            one -> new TransactionSignature(one.publicKey("key"), one.raw("signature", 64)))
                    .stream()
                    .filter(one -> node.verifier.verify(one.key(), message, one.signature()))
                    .map(TransactionSignature::key)
                    .collect(Collectors.toSet());
            if (node.ledger.now().isAfter(ticket.at())
                    || !AccountCodec.areKeysOf(
                            ticket.reader(), node.await(node.ledger.state().keys(ticket.reader())), signed)) {
                throw new IOException("a node that is no holder needs the reader's keys");
            }
        }
        node.files.source(commitment);
        String asker = node.organisationOf(from.key(), node.members()).orElse("");
        node.store.logReading(entry, ticket.reader(), ticket.purpose(), asker);
    }

    private Bytes readings(NodeId from, CanonicalReader in) throws IOException, MalformedException {
        List<Hash> wanted = in.list(in.u8("number"), one -> one.hash("commitment"));
        for (Hash commitment : wanted) {
            if (!holds(from, node.ask(new EntryOf(commitment)))) {
                throw new IOException("your node is not its holder");
            }
        }
        if (wanted.isEmpty()) {
            throw new MalformedException("no commitment");
        }
        node.pause(100); // it reads hundreds of lines, each from another place
        return node.log.about(Set.copyOf(wanted));
    }

    /** Completes when the requests taken so far have been served. */
    CompletableFuture<Void> idle() {
        return queues.idle();
    }
}
