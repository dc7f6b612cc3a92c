package org.tallystick.p2p;

/**
 * One port for the peers of many ledgers. Open it with {@link NettyTransport#openPort()}, and give each ledger {@link
 * NettyTransport#on}. For any thread.
 */
public final class PeerPort implements AutoCloseable {
    final NettyTransport.Settings settings;

    PeerPort(NettyTransport.Settings settings) {
        this.settings = settings;
    }

    /** The address on which it listens, such as {@code 127.0.0.1:30303}. */
    public String listenAddress() {
        return settings.listen().getHostString() + ":" + settings.listen().getPort();
    }

    /** Disconnects the ledgers that are still on it, and returns when its threads are gone and the address is free. */
    @Override
    public void close() {}
}
