package org.tallystick.p2p;

import io.netty.buffer.ByteBuf;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.tallystick.model.NodeId;
import org.tallystick.model.PublicKey;
import org.tallystick.p2p.wire.Wire;
import org.tallystick.spi.transport.PeerInfo;

/**
 * One ledger's connection to one peer, multiplexed on a {@link PeerLink}. It has its own queues and credit, and an error closes
 * only this channel. I/O thread only, except for {@link #offer}, {@link #info} and the load accessors.
 */
final class PeerChannel implements FrameAssembler.Sink {
    /** The phase of the channel. */
    enum Stage {
        /** This side has offered it and awaits a response. */
        OFFERED,
        /** This side has accepted it, and awaits the confirmation. */
        ACCEPTED,
        /** It carries messages. */
        UP,
        /** It is closed. */
        ENDED
    }

    private static final int MAX_RIVALS = 8;

    private final PeerLink link;
    private final LedgerPeers ledger;
    private final int number;
    private final SendQueue outbox;
    private final ReceiveWindow window;
    private final FrameAssembler assembler = new FrameAssembler(this);
    private final AtomicLong bytesReceived = new AtomicLong();

    private final AtomicLong bulkBytesReceived = new AtomicLong();
    private Stage stage;
    private NodeId peer;
    private NodeId addressee; // the expected responder; null if the offer is for any node
    private Wire.Address listenAddress;
    private final long openedAt;
    private final Set<PublicKey> rivals = new HashSet<>(0); // other ports that have proven the peer's key
    private volatile long upSince;
    private volatile boolean acceptsReports;
    private int creditHeldBack;
    private boolean starved;
    private long starvedSince;
    private final AtomicInteger unfinishedBytes = new AtomicInteger();
    private int slot = -1;

    /** Adds a channel to its link and its ledger; {@code offeredBy} is null if this side offers it. */
    static PeerChannel open(PeerLink link, LedgerPeers ledger, int number, NodeId offeredBy) {
        PeerChannel channel = new PeerChannel(link, ledger, number, offeredBy);
        link.channels().add(channel);
        ledger.onOpened(channel);
        return channel;
    }

    private PeerChannel(PeerLink link, LedgerPeers ledger, int number, NodeId offeredBy) {
        this.link = link;
        this.ledger = ledger;
        this.number = number;
        this.openedAt = ledger.io().now();
        this.peer = offeredBy;
        this.addressee = offeredBy;
        this.stage = offeredBy == null ? Stage.OFFERED : Stage.ACCEPTED;
        this.outbox = new SendQueue(number, ledger.limits(), ledger.memory().queues(), ledger.io()::now);
        this.window = new ReceiveWindow(ledger.limits());
    }

    // --- accessors ---

    PeerLink link() {
        return link;
    }

    LedgerPeers ledger() {
        return ledger;
    }

    int number() {
        return number;
    }

    Stage stage() {
        return stage;
    }

    boolean isUp() {
        return stage == Stage.UP;
    }

    /** The authenticated node; null while this side's offer is pending. */
    NodeId peer() {
        return peer;
    }

    /** The peer's advertised address; without a host, its link's address applies. */
    Wire.Address listenAddress() {
        return listenAddress;
    }

    /** The node that has proven its key on the link, and that this channel is with or was offered to; or null. */
    NodeId provenPeer() {
        return peer != null ? peer : addressee;
    }

    boolean acceptsReports() {
        return acceptsReports;
    }

    void setAcceptsReports(boolean accepts) {
        acceptsReports = accepts;
    }

    /** Records another port that has proven the peer's key; returns whether it is new. */
    boolean addRival(PublicKey port) {
        if (rivals.size() == MAX_RIVALS && !rivals.contains(port)) {
            rivals.clear();
        }
        return rivals.add(port);
    }

    long openedAt() {
        return openedAt;
    }

    long upSince() {
        return upSince;
    }

    int unfinishedBytes() {
        return unfinishedBytes.get();
    }

    SendQueue outbox() {
        return outbox;
    }

    long queuedBytes() {
        return outbox.bytes();
    }

    /** The total size of the queued non-urgent frames. */
    long queuedOtherBytes() {
        return outbox.otherBytes();
    }

    /** The total size of the queued frames that this node relays for others. */
    long queuedForeignBytes() {
        return outbox.foreignBytes();
    }

    /** Whether the peer, which must be known, is essential to the ledger. */
    boolean isEssential() {
        return ledger.peers().isEssential(peer);
    }

    /** The slot that the peer table assigns to this channel while it is up. */
    int slot() {
        return slot;
    }

    void setSlot(int given) {
        slot = given;
    }

    PeerInfo info() {
        return new PeerInfo(
                peer,
                link.address(),
                link.isInbound(),
                outbox.framesSent(),
                outbox.bytesSent(),
                bytesReceived.get(),
                outbox.bytes());
    }

    // --- load; see LinkStatus ---

    long sendCapacity() {
        return link.writer().windowSize() - outbox.bytesAheadOfTransaction();
    }

    long bulkBytesReceived() {
        return bulkBytesReceived.get();
    }

    /** Whether a frame of bulk data would not be sent within one window. */
    boolean wouldDelay(OutFrame frame) {
        return outbox.bytes() + frame.size() > link.writer().windowSize();
    }

    // --- the stages ---

    /** Records the authenticated peer key that the local offer is addressed to. */
    void offeredTo(NodeId node) {
        addressee = node;
    }

    /** Whether it awaits a response from a node that the ledger no longer admits. */
    boolean awaitsFormerMember() {
        return !isUp() && addressee != null && !ledger.admits(addressee);
    }

    void acceptedBy(NodeId node) {
        peer = node;
    }

    void up(Wire.Address peersAddress) {
        listenAddress = peersAddress;
        stage = Stage.UP;
        upSince = ledger.io().now();
        link.onChannelUp();
    }

    // --- reading ---

    void onSegment(int typeByte, ByteBuf body) {
        bytesReceived.lazySet(bytesReceived.get() + Segments.CHANNEL_HEADER + body.readableBytes());
        FrameType type = FrameType.ofCode(typeByte & ~Segments.MORE);
        if (type != null && type.lane().isBulkData()) {
            bulkBytesReceived.lazySet(bulkBytesReceived.get() + body.readableBytes());
        }
        try {
            window.receive(body.readableBytes());
            assembler.add(typeByte, body);
        } catch (ProtocolViolation e) {
            onViolation(e.getMessage());
        }
        if (isUp() && window.ungranted() >= ReceiveWindow.MIN_GRANT) {
            ReceiveWindow.Grant grant = window.grant(link.lastReceived());
            ledger.throttle().after(grant.units(), grant.waitNanos(), () -> giveCredit(grant.units()));
        }
    }

    /** Each further item of a frame counts as a segment, so that batching evades neither credit nor rate limits. */
    void chargeFurtherItem() throws ProtocolViolation {
        window.receive(0);
    }

    private void giveCredit(int units) {
        if (isUp()) {
            window.onGranted(units);
            link.send(Frames.credit(number, units));
        }
    }

    @Override
    public void onFrame(FrameType type, ByteBuf body) throws ProtocolViolation {
        ledger.onFrame(this, type, body);
    }

    @Override
    public void onUnfinished(int change) {
        unfinishedBytes.addAndGet(change);
        ledger.memory().onUnfinished(change);
    }

    private void onViolation(String text) {
        ledger.penalize(peer, PeerReputation.VIOLATION, text);
        end(DisconnectReason.VIOLATION, text);
    }

    // --- writing ---

    /** Queues a frame; returns false if it was dropped. Thread-safe. */
    boolean offer(OutFrame frame) {
        SendQueue.Offer offer = outbox.offer(frame);
        if (offer == SendQueue.Offer.OVERFLOW) {
            ledger.io().execute(() -> end(DisconnectReason.TOO_SLOW, "the peer reads consensus messages too slowly"));
        } else if (offer == SendQueue.Offer.SHARED_OVERFLOW) {
            ledger.memory().onOverflow(frame, this);
        } else if (offer == SendQueue.Offer.DEFERRED) {
            ledger.io().execute(() -> {
                ledger.memory().admit(frame, this);
                link.writer().wake(outbox);
            });
        } else if (offer == SendQueue.Offer.QUEUED) {
            link.writer().wake(outbox);
        }
        return offer == SendQueue.Offer.QUEUED || offer == SendQueue.Offer.DEFERRED;
    }

    /** Writing also costs I/O thread time, so credit is applied only when the ledger's throttle allows. */
    void onCredit(int units) {
        if (units < ReceiveWindow.MIN_GRANT || units > ReceiveWindow.SIZE - outbox.credit() - creditHeldBack) {
            onViolation("credit of " + Integer.toUnsignedString(units) + " units, which were not sent or are too few");
            return;
        }
        resetStarvationTimer();
        creditHeldBack += units;
        ledger.throttle().after(units, 0, () -> {
            creditHeldBack -= units;
            outbox.addCredit(units);
            link.writer().wake(outbox);
        });
    }

    /** How long frames have been observed waiting for credit from the peer, in nanoseconds. */
    long starvedFor(long now) {
        boolean before = starved;
        starved = creditHeldBack == 0 && outbox.lacksCredit();
        if (!before) {
            starvedSince = now;
        }
        return starved ? now - starvedSince : 0;
    }

    /** Restarts the credit starvation timer. */
    void resetStarvationTimer() {
        starved = false;
    }

    // --- closing ---

    /** Closes the channel, sending the reason to the peer. Idempotent. */
    void end(DisconnectReason code, String text) {
        if (stage != Stage.ENDED) {
            link.send(Frames.close(number, code, text));
            finish(new DisconnectCause(true, code, text));
        }
    }

    /** Closes the channel without notifying the peer, which already knows. Idempotent. */
    void finish(DisconnectCause disconnectCause) {
        if (stage == Stage.ENDED) {
            return;
        }
        boolean wasUp = isUp();
        link.channels().remove(this, stage == Stage.OFFERED ? 0 : window.left());
        stage = Stage.ENDED;
        assembler.drop();
        outbox.close();
        ledger.throttle().charge(window.ungranted());
        ledger.onEnded(this, wasUp, disconnectCause);
        if (wasUp) {
            link.onChannelDown();
        }
    }

    /** Whether the peer has used at least half of its credit and is waiting for a new grant. */
    boolean isThrottled() {
        return window.left() <= ReceiveWindow.SIZE / 2;
    }
}
