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
 * The channels of one link, at most one for a ledger, and the peer's offers that have no answer. The side that dialled gives
 * its offers odd numbers, the other side even ones, and no number is used twice. I/O thread only.
 */
final class LinkChannels {
    private final IntObjectMap<PeerChannel> byNumber = new IntObjectHashMap<>();
    private final Map<LedgerPeers, PeerChannel> byLedger = new HashMap<>();
    private final Map<Hash, StandingOffer> offers = new LinkedHashMap<>();
    private final Set<Hash> postponed = new HashSet<>();
    private int lastOwn;
    private int lastTheirs;
    private int lastReported;
    private long strayAllowance;

    LinkChannels(boolean inbound) {
        lastOwn = inbound ? 0 : -1;
        lastTheirs = inbound ? -1 : 0;
    }

    /** The number for an offer of this side. */
    int nextNumber() {
        lastOwn += 2;
        return lastOwn;
    }

    /** The channel with a number, or null. */
    PeerChannel get(int number) {
        return byNumber.get(number);
    }

    /** The channel of a ledger, or null. */
    PeerChannel of(LedgerPeers ledger) {
        return byLedger.get(ledger);
    }

    /** A copy of all, up or not. */
    List<PeerChannel> all() {
        return List.copyOf(byLedger.values());
    }

    void add(PeerChannel channel) {
        byNumber.put(channel.number(), channel);
        byLedger.put(channel.ledger(), channel);
    }

    /** Takes out a channel for which a number of units may still be on their way. */
    void remove(PeerChannel channel, int unitsOnTheirWay) {
        byNumber.remove(channel.number());
        byLedger.remove(channel.ledger());
        strayAllowance += unitsOnTheirWay;
    }

    /** Accounts for a segment without a channel, which a peer may have sent before it heard of the channel's end. */
    void dropStray(int number, int bodyBytes) throws ProtocolViolation {
        strayAllowance -= ReceiveWindow.cost(bodyBytes);
        if (strayAllowance < 0) {
            throw new ProtocolViolation("a frame of channel " + number + ", which is not open");
        }
    }

    /** Keeps an offer. What it checks does not depend on the ledgers that are here. */
    void keep(StandingOffer offer) throws ProtocolViolation {
        if (offer.number() <= lastTheirs || (offer.number() - lastTheirs) % 2 != 0) {
            throw new ProtocolViolation("an offer of channel " + offer.number() + " out of turn");
        }
        if (offers.size() >= PeerPort.MAX_LEDGERS) {
            throw new ProtocolViolation("more than " + PeerPort.MAX_LEDGERS + " offers without an answer");
        }
        if (offers.putIfAbsent(offer.tag(), offer) != null) {
            throw new ProtocolViolation("a second offer with the same tag");
        }
        lastTheirs = offer.number();
    }

    /** The offer with a tag, or null. */
    StandingOffer offer(Hash tag) {
        return offers.get(tag);
    }

    /** A copy of the offers. */
    List<StandingOffer> offers() {
        return List.copyOf(offers.values());
    }

    /** The offers that have come since the last call, and still stand. */
    List<StandingOffer> newOffers() {
        int after = lastReported;
        lastReported = lastTheirs;
        return offers.values().stream().filter(offer -> offer.number() > after).toList();
    }

    void withdraw(int number) {
        offers.values().removeIf(offer -> offer.number() == number);
    }

    /** Takes out an offer to answer it. Another with its tag is postponed, so that a peer cannot have answers without end. */
    void answer(StandingOffer offer) {
        offers.remove(offer.tag());
        postponed.add(offer.tag());
    }

    boolean isPostponed(StandingOffer offer) {
        return postponed.contains(offer.tag());
    }

    void endPostponements() {
        postponed.clear();
    }
}
