package org.tallystick.p2p;

import io.netty.buffer.ByteBuf;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.p2p.wire.Wire;
import org.tallystick.support.internal.KeyedRateLimiter;
import org.tallystick.support.internal.RateLimit;

/**
 * Peer discovery for one ledger: a new peer receives the addresses of connected peers, and they receive its address. Acceptable
 * addresses are added to the address book, subject to a rate limit. I/O thread only.
 */
final class PeerExchange {
    private static final int MAX_ADDRESSES = 32;
    private static final RateLimit ADDRESS_LIMIT = RateLimit.perSecond(1).withBurst(4L * MAX_ADDRESSES);

    private final IoThread io;
    private final PeerTable peers;
    private final AddressBook book;
    private final PeerSearch search;
    private final KeyedRateLimiter<PeerChannel> rateLimiter = new KeyedRateLimiter<>(ADDRESS_LIMIT);

    PeerExchange(IoThread io, PeerTable peers, AddressBook book, PeerSearch search) {
        this.io = io;
        this.peers = peers;
        this.book = book;
        this.search = search;
    }

    void onUp(PeerChannel newcomer) {
        learnFrom(newcomer);
        Wire.Address itsAddress = addressOf(newcomer);
        List<Wire.Address> others = new ArrayList<>();
        for (PeerChannel peer : validatorsFirst()) {
            if (peer == newcomer) {
                continue;
            }
            if (itsAddress != null) {
                send(peer, List.of(itsAddress));
            }
            Wire.Address address = addressOf(peer);
            if (address != null && others.size() < MAX_ADDRESSES) {
                others.add(address);
            }
        }
        send(newcomer, others);
    }

    /** Validators come first; otherwise one member's nodes could fill the list sent to a new validator. */
    private List<PeerChannel> validatorsFirst() {
        Map<Boolean, List<PeerChannel>> byRank =
                peers.all().stream().collect(Collectors.partitioningBy(PeerChannel::isEssential));
        return Stream.concat(byRank.get(true).stream(), byRank.get(false).stream())
                .toList();
    }

    void onDown(PeerChannel peer) {
        rateLimiter.remove(peer);
    }

    void onPeers(PeerChannel from, ByteBuf body) throws ProtocolViolation {
        Wire.Peers message = Frames.read(Wire.Peers.parser(), body);
        if (message.getAddressesCount() > MAX_ADDRESSES) {
            throw new ProtocolViolation(
                    message.getAddressesCount() + " addresses in one message, above " + MAX_ADDRESSES);
        }
        for (Wire.Address address : message.getAddressesList()) {
            if (rateLimiter.tryAcquire(from, 1, io.now())) {
                learn(address.getHost(), address.getPort(), from);
            }
        }
    }

    private void learnFrom(PeerChannel newcomer) {
        Wire.Address address = addressOf(newcomer);
        if (address != null) {
            AddressBook.Entry entry = book.learn(address.getHost(), address.getPort(), newcomer.peer());
            if (entry != null) {
                // Only dialling proves that an address belongs to a node, and another node's claim must not stop a
                // configured address from being dialled.
                entry.claimant = newcomer.peer();
                if (!entry.isConfigured() && entry.node == null) {
                    search.associate(entry, newcomer.peer());
                }
                entry.needed |= peers.isEssential(newcomer.peer());
            }
        }
    }

    private void learn(String host, int port, PeerChannel from) {
        if (AddressBook.acceptable(host, port, from.link().remote().getAddress())) {
            AddressBook.Entry entry = book.learn(host, port, from.peer());
            if (entry != null) {
                search.connect(entry);
            }
        }
    }

    private static void send(PeerChannel peer, List<Wire.Address> addresses) {
        if (!addresses.isEmpty()) {
            peer.offer(Frames.control(
                    FrameType.PEERS,
                    Wire.Peers.newBuilder().addAllAddresses(addresses).build()));
        }
    }

    /** A peer's advertised address, or null. */
    private static Wire.Address addressOf(PeerChannel peer) {
        Wire.Address advertised = peer.listenAddress();
        InetAddress from = peer.link().remote().getAddress();
        String host = advertised.getHost().isEmpty() ? from.getHostAddress() : advertised.getHost();
        int port = advertised.getPort();
        return AddressBook.acceptable(host, port, from)
                ? Wire.Address.newBuilder().setHost(host).setPort(port).build()
                : null;
    }
}
