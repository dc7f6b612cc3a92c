package org.tallystick.spi.transport;

import org.tallystick.model.NodeId;

/**
 * Address and traffic of a connected peer.
 *
 * @param id the node id
 * @param address the remote address
 * @param inbound whether the peer opened the connection
 * @param messagesSent the transport's frames since connecting, including those for gossip and flow control
 * @param bytesSent since connecting
 * @param bytesReceived since connecting
 * @param queuedBytes waiting to be written now
 */
public record PeerInfo(
        NodeId id,
        String address,
        boolean inbound,
        long messagesSent,
        long bytesSent,
        long bytesReceived,
        long queuedBytes) {}
