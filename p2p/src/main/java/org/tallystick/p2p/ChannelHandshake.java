package org.tallystick.p2p;

import com.google.protobuf.ByteString;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.internal.crypto.Ed25519Verifier;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.model.PublicKey;
import org.tallystick.p2p.wire.Wire;

/**
 * Opens channels: one side offers, the other accepts, the first confirms.
 *
 * <p>An offer gets no answer until its sender has proven a key that the ledger admits. So a stranger sees the same whether
 * the ledger is here or not. The offer stands meanwhile, and is looked at again when its ledger comes or in the next round of
 * the link, so that a ledger is found without being asked for again and again.
 *
 * <p>An offer shows its ledger to a receiver that knows the chain id. So a closed ledger offers only on a link whose other side has
 * proven a key that it admits. Until then it introduces its node key, which names no ledger; the ledgers on the other side that admit
 * this key make the offers. I/O thread only.
 */
final class ChannelHandshake {
    private static final String FALSE_PROOF = "a false proof of a node key";

    private final IoThread io;
    private final PublicKey self;
    private final Map<Hash, LedgerPeers> ledgers;
    private final RecentRejections rejections;
    private final SignatureVerifier verifier = new Ed25519Verifier();
    private Wire.Address listenAddress = Wire.Address.getDefaultInstance();

    /** {@code ledgers} has those of the port, by their tags. */
    ChannelHandshake(IoThread io, PublicKey self, Map<Hash, LedgerPeers> ledgers, RecentRejections rejections) {
        this.io = io;
        this.self = self;
        this.ledgers = ledgers;
        this.rejections = rejections;
    }

    /** Sets the address at which peers dial this port; without a host, the one that they see. */
    void canBeDialledAt(String host, int port) {
        listenAddress = Wire.Address.newBuilder().setHost(host).setPort(port).build();
    }

    Wire.Address listenAddress() {
        return listenAddress;
    }

    /** Asks for a channel for a ledger that has none on the link. */
    void approach(PeerLink link, LedgerPeers ledger) {
        if (ledger.isOpenTo(link)) {
            offer(link, ledger);
            return;
        }
        Optional<NodeId> member = link.proofs().findProven(ledger::admits);
        NodeId ownNode = ledger.context().self();
        if (member.isPresent()) {
            offer(link, ledger).offeredTo(member.get());
        } else if (!link.introductions().hasRoomFor(ownNode)) {
            offer(link, ledger); // where each ledger has a key of its own, an introduction would tell as much
        } else if (link.introductions().addOwn(ownNode)) {
            Bytes proof = link.proofs().prove(ledger.context().nodeKey());
            link.send(Frames.control(
                    FrameType.INTRODUCE,
                    Wire.Introduce.newBuilder()
                            .setProof(ByteString.copyFrom(proof.toBuffer()))
                            .build()));
        }
    }

    /** Every introduction is checked, so neither the work nor the end of a false one depends on the ledgers that are here. */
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
                    link.onViolation(FALSE_PROOF);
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
     * Lets a ledger answer the peer's introductions, once; returns whether it admits one of them. An open ledger does not, as its
     * nodes offer by themselves, and every stranger would get its offer.
     */
    private boolean invite(PeerLink link, LedgerPeers ledger) {
        Optional<NodeId> member =
                link.introductions().theirs().stream().filter(ledger::admits).findAny();
        if (member.isEmpty() || ledger.isOpenTo(link) || !link.isUp()) {
            return false;
        }
        if (link.introductions().beginInviting(ledger) && link.channels().of(ledger) == null) {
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
        StandingOffer offer = new StandingOffer(
                message.getChannel(),
                Hash.of(Frames.readFixed(message.getTag(), Hash.SIZE, "tag").toArray()),
                Frames.readFixed(message.getProof(), LinkProofs.SIZE, "proof"),
                message.getProtocolVersion());
        link.channels().keep(offer);
        examine(link, offer);
    }

    /** A ledger has come to the port. */
    void onLedgerAdded(PeerLink link, Hash tag, LedgerPeers ledger) {
        StandingOffer offer = link.channels().offer(tag);
        if (offer != null) {
            examine(link, offer);
        }
        invite(link, ledger);
    }

    /** Looks at the offers and introductions of a link again, since a ledger may admit other nodes by now. */
    void review(PeerLink link) {
        link.channels().endPostponements();
        link.channels().all().stream()
                .filter(PeerChannel::awaitsFormerMember) // which would otherwise see when the ledger closes
                .forEach(channel -> channel.end(DisconnectReason.NOT_ADMITTED, "the ledger no longer admits it"));
        examineAll(link);
        inviteAll(link);
        reportRefusals(link);
    }

    private void examineAll(PeerLink link) {
        for (StandingOffer offer : link.channels().offers()) {
            if (link.isUp() && ledgers.containsKey(offer.tag())) {
                examine(link, offer);
            }
        }
    }

    private void examine(PeerLink link, StandingOffer offer) {
        LedgerPeers ledger = ledgers.get(offer.tag());
        Bytes proof = proofIn(link, offer, ledger); // also without a ledger, to take the same time
        NodeId node = LinkProofs.nodeOf(proof);
        if (ledger == null || !ledger.admits(node)) {
            return;
        }
        if (link.proofs().isProven(node)) {
            answer(link, offer, ledger, node);
        } else if (link.proofs().beginCheck(offer.tag(), proof)) {
            check(link, proof);
        }
    }

    private static Bytes proofIn(PeerLink link, StandingOffer offer, LedgerPeers ledger) {
        Hash chainId = ledger == null ? Hash.ZERO : ledger.context().chainId();
        return link.proofs().unmask(offer.maskedProof(), chainId, offer.number());
    }

    /** On another thread, where the sender cannot time it with a ping. */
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

    /** When both sides offer at once, the offer of the smaller port key counts. */
    private void answer(PeerLink link, StandingOffer offer, LedgerPeers ledger, NodeId node) {
        PeerChannel own = link.channels().of(ledger);
        boolean yields = own == null || (own.stage() == PeerChannel.Stage.OFFERED && self.compareTo(link.port()) > 0);
        if (!yields || link.channels().isPostponed(offer)) {
            return;
        }
        link.channels().answer(offer);
        if (own != null) {
            own.end(DisconnectReason.DUPLICATE, "offered by both sides");
        }
        PeerChannel channel = PeerChannel.open(link, ledger, offer.number(), node);
        int version = ledger.context().protocolVersion();
        if (offer.protocolVersion() != version) {
            channel.end(
                    DisconnectReason.WRONG_VERSION,
                    "here messages have version " + version + ", there "
                            + Integer.toUnsignedString(offer.protocolVersion()));
        } else if (!refuses(channel)) {
            link.send(Frames.control(
                    FrameType.ACCEPT,
                    Wire.Accept.newBuilder()
                            .setChannel(channel.number())
                            .setProof(proofFor(channel))
                            .setListen(listenAddress)
                            .build()));
        }
    }

    /** The signature is checked here: once for each admitted key, and a false one ends the link. */
    void onAccept(PeerLink link, Wire.Accept message) throws ProtocolViolation {
        PeerChannel channel = awaiting(link, message.getChannel(), PeerChannel.Stage.OFFERED);
        Bytes masked = Frames.readFixed(message.getProof(), LinkProofs.SIZE, "proof");
        if (channel == null) {
            return;
        }
        Bytes proof = link.proofs().unmask(masked, channel.ledger().context().chainId(), channel.number());
        NodeId node = LinkProofs.nodeOf(proof);
        if (!channel.ledger().admits(node)) {
            Ending refusal = LedgerPeers.notAdmitted(node);
            channel.end(refusal.code(), refusal.text());
            return;
        } else if (!link.proofs().isProven(node) && !link.proofs().verifies(proof, verifier)) {
            throw new ProtocolViolation(FALSE_PROOF);
        }
        link.proofs().noteProven(node);
        channel.acceptedBy(node);
        if (!refuses(channel)) {
            link.send(Frames.control(
                    FrameType.CONFIRM,
                    Wire.Confirm.newBuilder()
                            .setChannel(channel.number())
                            .setListen(listenAddress)
                            .build()));
            channel.ledger().establish(channel, message.getListen());
        }
    }

    void onConfirm(PeerLink link, Wire.Confirm message) throws ProtocolViolation {
        PeerChannel channel = awaiting(link, message.getChannel(), PeerChannel.Stage.ACCEPTED);
        if (channel != null && !refuses(channel)) {
            channel.ledger().establish(channel, message.getListen());
        }
    }

    void onClose(PeerLink link, Wire.Close message) {
        PeerChannel channel = link.channels().get(message.getChannel());
        if (channel == null) {
            link.channels().withdraw(message.getChannel());
        } else {
            channel.finish(Ending.byPeer(message.getCode(), message.getText()));
        }
    }

    /** Tells the operator of this side why new offers and introductions have no answer. Not when they come, as logging takes time. */
    void reportRefusals(PeerLink link) {
        for (NodeId node : link.introductions().unreported()) {
            if (ledgers.values().stream().noneMatch(ledger -> ledger.admits(node))) {
                String text = "no ledger here admits node " + node;
                rejections.note(link, node, new Ending(true, DisconnectReason.NOT_ADMITTED, text));
            }
        }
        boolean anyUnknown = false;
        for (StandingOffer offer : link.channels().newOffers()) {
            LedgerPeers ledger = ledgers.get(offer.tag());
            anyUnknown |= ledger == null;
            if (ledger != null) {
                ledger.onUnanswered(link, LinkProofs.nodeOf(proofIn(link, offer, ledger)));
            }
        }
        if (anyUnknown && !link.wasUsed()) { // else it is usual: the ledger is in another process of this organisation
            rejections.note(
                    link,
                    null,
                    new Ending(true, DisconnectReason.WRONG_CHAIN, "it asks for a ledger that is not here"));
        }
    }

    /** The channel for a frame of the handshake; null if it has ended in the meantime. */
    private static PeerChannel awaiting(PeerLink link, int number, PeerChannel.Stage stage) throws ProtocolViolation {
        PeerChannel channel = link.channels().get(number);
        if (channel != null && channel.stage() != stage) {
            throw new ProtocolViolation("a handshake of channel " + number + " at the wrong time");
        }
        return channel;
    }

    /** Ends a channel with the reason if the ledger does not take its peer now. */
    private static boolean refuses(PeerChannel channel) {
        Optional<Ending> refusal = channel.ledger().refusalOf(channel.peer());
        refusal.ifPresent(ending -> channel.end(ending.code(), ending.text()));
        return refusal.isPresent();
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
