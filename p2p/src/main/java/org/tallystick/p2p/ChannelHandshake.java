package org.tallystick.p2p;

import com.google.protobuf.ByteString;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.tallystick.crypto.Ed25519Verifier;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.model.PublicKey;
import org.tallystick.p2p.wire.Wire;

/**
 * The three-way channel handshake: offer, accept, confirm.
 *
 * <p>An offer gets no response until its sender has proven a key that the ledger admits, so an unknown peer cannot tell whether
 * the ledger is hosted here. The offer stays pending, and is re-evaluated when its ledger opens or in the link's next round,
 * which avoids polling.
 *
 * <p>An offer reveals its ledger to a receiver that knows the chain id. A closed ledger therefore sends offers only to a peer
 * that has proven an admitted key. Until then it introduces its node key, which identifies no ledger, and the peer's ledgers
 * that admit this key send the offers. I/O thread only.
 */
final class ChannelHandshake {
    private static final String INVALID_PROOF = "invalid node key proof";

    private final IoThread io;
    private final PublicKey self;
    private final Map<Hash, LedgerPeers> ledgers;
    private final RecentRejections rejections;
    private final SignatureVerifier verifier = new Ed25519Verifier();
    private Wire.Address listenAddress = Wire.Address.getDefaultInstance();

    /** {@code ledgers} maps tags to the port's ledgers. */
    ChannelHandshake(IoThread io, PublicKey self, Map<Hash, LedgerPeers> ledgers, RecentRejections rejections) {
        this.io = io;
        this.self = self;
        this.ledgers = ledgers;
        this.rejections = rejections;
    }

    /** Sets the address at which peers dial this port; if it has no host, peers use the host that they observe. */
    void setAdvertisedAddress(String host, int port) {
        listenAddress = Wire.Address.newBuilder().setHost(host).setPort(port).build();
    }

    Wire.Address listenAddress() {
        return listenAddress;
    }

    /** Requests a channel for a ledger that has none on the link. */
    void requestChannel(PeerLink link, LedgerPeers ledger) {
        if (ledger.isOpenTo(link)) {
            offer(link, ledger);
            return;
        }
        Optional<NodeId> member = link.proofs().findProven(ledger::admits);
        NodeId ownNode = ledger.context().self();
        if (member.isPresent()) {
            offer(link, ledger).offeredTo(member.get());
        } else if (!link.introductions().canIntroduce(ownNode)) {
            offer(link, ledger); // with one key per ledger, an introduction would reveal as much
        } else {
            introduce(link, ledger);
        }
    }

    /** Proves the ledger's node key, once per link. */
    private static void introduce(PeerLink link, LedgerPeers ledger) {
        NodeId ownNode = ledger.context().self();
        if (link.introductions().canIntroduce(ownNode) && link.introductions().addOwn(ownNode)) {
            Bytes proof = link.proofs().prove(ledger.context().nodeKey());
            link.send(Frames.control(
                    FrameType.INTRODUCE,
                    Wire.Introduce.newBuilder()
                            .setProof(ByteString.copyFrom(proof.toBuffer()))
                            .build()));
        }
    }

    /** Every introduction is verified, so neither its cost nor the handling of an invalid one depends on the hosted ledgers. */
    void onIntroduce(PeerLink link, Wire.Introduce message) throws ProtocolViolation {
        Bytes proof = Frames.readFixed(message.getProof(), LinkProofs.SIZE, "proof");
        link.introductions().onReceived();
        LinkProofs proofs = link.proofs();
        io.inParallel(() -> {
            boolean isTrue = proofs.verifies(proof, verifier);
            io.execute(() -> {
                if (isTrue) {
                    proofs.noteProven(LinkProofs.nodeOf(proof));
                    link.introductions().onProven(LinkProofs.nodeOf(proof));
                    examineAll(link);
                    inviteAll(link);
                } else {
                    link.onViolation(INVALID_PROOF);
                }
            });
        });
    }

    private void inviteAll(PeerLink link) {
        if (!link.introductions().theirs().isEmpty()) {
            Set<LedgerPeers> willing = new HashSet<>();
            for (LedgerPeers ledger : ledgers.values()) {
                if (invite(link, ledger)) {
                    willing.add(ledger);
                }
            }
            link.introductions().retainInviting(willing);
        }
    }

    /**
     * Lets a ledger respond once to the peer's introductions; returns whether it admits one of them. An open ledger does not
     * respond: its nodes send their own offers, and every unknown peer would receive one.
     */
    private boolean invite(PeerLink link, LedgerPeers ledger) {
        Optional<NodeId> member =
                link.introductions().theirs().stream().filter(ledger::admits).findAny();
        if (member.isEmpty() || ledger.isOpenTo(link) || !link.isUp()) {
            return false;
        }
        if (link.introductions().startInviting(ledger) && link.channels().of(ledger) == null) {
            offer(link, ledger).offeredTo(member.get());
        }
        return true;
    }

    private PeerChannel offer(PeerLink link, LedgerPeers ledger) {
        PeerChannel channel = PeerChannel.open(link, ledger, link.channels().nextNumber(), null);
        Hash tag = LinkProofs.tag(ledger.context().chainId(), link.port());
        link.send(Frames.control(
                FrameType.OFFER,
                Wire.Offer.newBuilder()
                        .setChannel(channel.number())
                        .setTag(ByteString.copyFrom(tag.toArray()))
                        .setProof(proofFor(channel))
                        .setProtocolVersion(ledger.context().protocolVersion())
                        .build()));
        return channel;
    }

    void onOffer(PeerLink link, Wire.Offer message) throws ProtocolViolation {
        PendingOffer offer = new PendingOffer(
                message.getChannel(),
                Hash.of(Frames.readFixed(message.getTag(), Hash.SIZE, "tag").toArray()),
                Frames.readFixed(message.getProof(), LinkProofs.SIZE, "proof"),
                message.getProtocolVersion());
        link.channels().addOffer(offer);
        examine(link, offer);
    }

    /** A ledger was added to the port. */
    void onLedgerAdded(PeerLink link, Hash tag, LedgerPeers ledger) {
        PendingOffer offer = link.channels().offer(tag);
        if (offer != null) {
            examine(link, offer);
        }
        invite(link, ledger);
    }

    /** Re-evaluates a link's pending offers and introductions, since a ledger's admission may have changed. */
    void review(PeerLink link) {
        link.channels().endPostponements();
        link.channels().all().stream()
                // a former member could otherwise detect when the ledger closes
                .filter(PeerChannel::awaitsFormerMember)
                .forEach(channel -> channel.end(DisconnectReason.NOT_ADMITTED, "the ledger no longer admits it"));
        examineAll(link);
        inviteAll(link);
        logRejections(link);
        if (!link.wasUsed()) { // otherwise normal: the ledger is in another process of this organisation
            link.channels().all().forEach(this::checkForResponse);
        }
    }

    /**
     * Reports an overdue offer, which indicates a node with another genesis. That node cannot read the proof in the offer, so
     * it gets an introduction, and can then report this node in turn.
     */
    private void checkForResponse(PeerChannel channel) {
        PeerLink link = channel.link();
        LedgerPeers ledger = channel.ledger();
        if (channel.stage() == PeerChannel.Stage.OFFERED
                && io.now() - channel.openedAt() > ledger.responseTimeoutNanos()) {
            introduce(link, ledger);
            link.proofs()
                    .findProven(ledger::admits)
                    .ifPresent(node -> ledger.problems().onUnanswered(link, node));
        }
    }

    private void examineAll(PeerLink link) {
        for (PendingOffer offer : link.channels().offers()) {
            if (link.isUp() && ledgers.containsKey(offer.tag())) {
                examine(link, offer);
            }
        }
    }

    private void examine(PeerLink link, PendingOffer offer) {
        LedgerPeers ledger = ledgers.get(offer.tag());
        Bytes proof = proofIn(link, offer, ledger); // even without a ledger, to keep timing uniform
        NodeId node = LinkProofs.nodeOf(proof);
        if (ledger == null || !ledger.admits(node)) {
            return;
        }
        if (link.proofs().isProven(node)) {
            respond(link, offer, ledger, node);
        } else if (link.proofs().startCheck(offer.tag(), proof)) {
            check(link, proof);
        }
    }

    private static Bytes proofIn(PeerLink link, PendingOffer offer, LedgerPeers ledger) {
        Hash chainId = ledger == null ? Hash.ZERO : ledger.context().chainId();
        return link.proofs().unmask(offer.maskedProof(), chainId, offer.number());
    }

    /** Verifies on another thread, so that the sender cannot time the check with a ping. */
    private void check(PeerLink link, Bytes proof) {
        LinkProofs proofs = link.proofs();
        io.inParallel(() -> {
            boolean isTrue = proofs.verifies(proof, verifier);
            io.execute(() -> {
                proofs.endCheck(proof, isTrue);
                if (isTrue) {
                    examineAll(link);
                }
            });
        });
    }

    /** When both sides offer simultaneously, the offer from the smaller port key wins. */
    private void respond(PeerLink link, PendingOffer offer, LedgerPeers ledger, NodeId node) {
        PeerChannel own = link.channels().of(ledger);
        boolean yields = own == null || (own.stage() == PeerChannel.Stage.OFFERED && self.compareTo(link.port()) > 0);
        if (!yields || link.channels().isPostponed(offer)) {
            return;
        }
        link.channels().takeOffer(offer);
        if (own != null) {
            own.end(DisconnectReason.DUPLICATE, "offered by both sides");
        }
        PeerChannel channel = PeerChannel.open(link, ledger, offer.number(), node);
        int version = ledger.context().protocolVersion();
        if (offer.protocolVersion() != version) {
            channel.end(
                    DisconnectReason.WRONG_VERSION,
                    "protocol mismatch: local version " + version + ", remote version "
                            + Integer.toUnsignedString(offer.protocolVersion()));
        } else if (!closeIfRejected(channel)) {
            link.send(Frames.control(
                    FrameType.ACCEPT,
                    Wire.Accept.newBuilder()
                            .setChannel(channel.number())
                            .setProof(proofFor(channel))
                            .setListen(listenAddress)
                            .setAcceptsReports(true)
                            .build()));
        }
    }

    /** Verifies the signature inline, once per admitted key. An invalid one closes the link. */
    void onAccept(PeerLink link, Wire.Accept message) throws ProtocolViolation {
        PeerChannel channel = awaiting(link, message.getChannel(), PeerChannel.Stage.OFFERED);
        Bytes masked = Frames.readFixed(message.getProof(), LinkProofs.SIZE, "proof");
        if (channel == null) {
            return;
        }
        Bytes proof = link.proofs().unmask(masked, channel.ledger().context().chainId(), channel.number());
        NodeId node = LinkProofs.nodeOf(proof);
        if (!channel.ledger().admits(node)) {
            DisconnectCause rejectionCause = LedgerPeers.notAdmitted(node);
            channel.end(rejectionCause.code(), rejectionCause.text());
            return;
        } else if (!link.proofs().isProven(node) && !link.proofs().verifies(proof, verifier)) {
            throw new ProtocolViolation(INVALID_PROOF);
        }
        link.proofs().noteProven(node);
        channel.acceptedBy(node);
        if (!closeIfRejected(channel) && !closeIfKeyIsInUse(channel)) {
            channel.setAcceptsReports(message.getAcceptsReports());
            link.send(Frames.control(
                    FrameType.CONFIRM,
                    Wire.Confirm.newBuilder()
                            .setChannel(channel.number())
                            .setListen(listenAddress)
                            .setAcceptsReports(true)
                            .build()));
            channel.ledger().establish(channel, message.getListen());
        }
    }

    void onConfirm(PeerLink link, Wire.Confirm message) throws ProtocolViolation {
        PeerChannel channel = awaiting(link, message.getChannel(), PeerChannel.Stage.ACCEPTED);
        if (channel != null && !closeIfRejected(channel) && !closeIfKeyIsInUse(channel)) {
            channel.setAcceptsReports(message.getAcceptsReports());
            channel.ledger().establish(channel, message.getListen());
        }
    }

    void onClose(PeerLink link, Wire.Close message) {
        PeerChannel channel = link.channels().get(message.getChannel());
        if (channel == null) {
            link.channels().withdraw(message.getChannel());
        } else {
            channel.finish(DisconnectCause.byPeer(message.getCode(), message.getText()));
        }
    }

    /** Logs why new offers and introductions got no response. Deferred, because logging on arrival would leak timing. */
    void logRejections(PeerLink link) {
        for (NodeId node : link.introductions().unreported()) {
            if (ledgers.values().stream().noneMatch(ledger -> ledger.admits(node))) {
                String text = "no ledger here admits node " + node;
                rejections.record(link, node, new DisconnectCause(true, DisconnectReason.NOT_ADMITTED, text));
            }
        }
        boolean anyUnknown = false;
        for (PendingOffer offer : link.channels().newOffers()) {
            LedgerPeers ledger = ledgers.get(offer.tag());
            anyUnknown |= ledger == null;
            if (ledger != null) {
                ledger.onUnanswered(link, LinkProofs.nodeOf(proofIn(link, offer, ledger)));
            }
        }
        if (anyUnknown && !link.wasUsed()) { // otherwise normal: the ledger is in another process of this organisation
            rejections.record(
                    link,
                    null,
                    new DisconnectCause(true, DisconnectReason.WRONG_CHAIN, "the requested ledger is not hosted here"));
        }
    }

    /** Returns the channel for a handshake frame; null if it has since closed. */
    private static PeerChannel awaiting(PeerLink link, int number, PeerChannel.Stage stage) throws ProtocolViolation {
        PeerChannel channel = link.channels().get(number);
        if (channel != null && channel.stage() != stage) {
            throw new ProtocolViolation("a handshake of channel " + number + " at the wrong time");
        }
        return channel;
    }

    /** Closes a channel, with the reason, if the ledger does not currently accept its peer. */
    private static boolean closeIfRejected(PeerChannel channel) {
        Optional<DisconnectCause> rejectionCause = channel.ledger().rejectionOf(channel.peer());
        rejectionCause.ifPresent(disconnectCause -> channel.end(disconnectCause.code(), disconnectCause.text()));
        return rejectionCause.isPresent();
    }

    /** Checked only after both sides have proven their keys, so that the rejected process knows which node rejected it. */
    private static boolean closeIfKeyIsInUse(PeerChannel channel) {
        Optional<DisconnectCause> rejectionCause = channel.ledger().rivalryOf(channel);
        rejectionCause.ifPresent(disconnectCause -> channel.end(disconnectCause.code(), disconnectCause.text()));
        return rejectionCause.isPresent();
    }

    private static ByteString proofFor(PeerChannel channel) {
        Bytes proof = channel.link()
                .proofs()
                .prove(
                        channel.ledger().context().nodeKey(),
                        channel.ledger().context().chainId(),
                        channel.number());
        return ByteString.copyFrom(proof.toBuffer());
    }
}
