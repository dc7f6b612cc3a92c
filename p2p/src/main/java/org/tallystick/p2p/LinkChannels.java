package org.tallystick.p2p;

import io.netty.util.collection.IntObjectHashMap;
import io.netty.util.collection.IntObjectMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.tallystick.model.Hash;

/**
 * The channels of one link, at most one per ledger, and the peer's pending offers. The dialer uses odd channel numbers, the
 * listener even ones, and no number is reused. I/O thread only.
 */
final class LinkChannels {
    private final IntObjectMap<PeerChannel> byNumber = new IntObjectHashMap<>();
    private final Map<LedgerPeers, PeerChannel> byLedger = new HashMap<>();
    private final Map<Hash, PendingOffer> offers = new LinkedHashMap<>();
    private final Set<Hash> postponed = new HashSet<>();
    private int lastOwn;
    private int lastTheirs;
    private int lastReported;
    private long strayAllowance;

    LinkChannels(boolean inbound) {
        lastOwn = inbound ? 0 : -1;
        lastTheirs = inbound ? -1 : 0;
    }

    /** Allocates the channel number for a local offer. */
    int nextNumber() {
        lastOwn += 2;
        return lastOwn;
    }

    /** Returns the channel with the given number, or null. */
    PeerChannel get(int number) {
        return byNumber.get(number);
    }

    /** The channel of a ledger, or null. */
    PeerChannel of(LedgerPeers ledger) {
        return byLedger.get(ledger);
    }

    /** Returns a copy of all channels, established or not. */
    List<PeerChannel> all() {
        return List.copyOf(byLedger.values());
    }

    void add(PeerChannel channel) {
        byNumber.put(channel.number(), channel);
        byLedger.put(channel.ledger(), channel);
    }

    /** Removes a channel that may still have a number of units in flight. */
    void remove(PeerChannel channel, int unitsInFlight) {
        byNumber.remove(channel.number());
        byLedger.remove(channel.ledger());
        strayAllowance += unitsInFlight;
    }

    /** Accounts for a segment of a closed channel, which the peer may have sent before it learned of the close. */
    void dropStray(int number, int bodyBytes) throws ProtocolViolation {
        strayAllowance -= ReceiveWindow.cost(bodyBytes);
        if (strayAllowance < 0) {
            throw new ProtocolViolation("a frame of channel " + number + ", which is not open");
        }
    }

    /** Stores a pending offer. Its checks do not depend on the hosted ledgers. */
    void addOffer(PendingOffer offer) throws ProtocolViolation {
        if (offer.number() <= lastTheirs || (offer.number() - lastTheirs) % 2 != 0) {
            throw new ProtocolViolation("an offer of channel " + offer.number() + " out of sequence");
        }
        if (offers.size() >= PeerPort.MAX_LEDGERS) {
            throw new ProtocolViolation("more than " + PeerPort.MAX_LEDGERS + " pending offers");
        }
        if (offers.putIfAbsent(offer.tag(), offer) != null) {
            throw new ProtocolViolation("a second offer with the same tag");
        }
        lastTheirs = offer.number();
    }

    /** Returns the offer with the given tag, or null. */
    PendingOffer offer(Hash tag) {
        return offers.get(tag);
    }

    int offerCount() {
        return offers.size();
    }

    void dropOffers() {
        offers.clear();
    }

    /** A copy of the offers. */
    List<PendingOffer> offers() {
        return List.copyOf(offers.values());
    }

    /** The offers received since the last call that are still pending. */
    List<PendingOffer> newOffers() {
        int after = lastReported;
        lastReported = lastTheirs;
        return offers.values().stream().filter(offer -> offer.number() > after).toList();
    }

    void withdraw(int number) {
        offers.values().removeIf(offer -> offer.number() == number);
    }

    /** Removes an offer in order to respond. Another with the same tag is postponed, which rate-limits responses. */
    void takeOffer(PendingOffer offer) {
        offers.remove(offer.tag());
        postponed.add(offer.tag());
    }

    boolean isPostponed(PendingOffer offer) {
        return postponed.contains(offer.tag());
    }

    void endPostponements() {
        postponed.clear();
    }
}
