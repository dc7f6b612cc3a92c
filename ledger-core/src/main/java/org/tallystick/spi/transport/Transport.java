package org.tallystick.spi.transport;

/** A pluggable peer-to-peer transport. Constructors must not perform I/O. */
public interface Transport {
    /**
     * Starts listening and dialling. May block until the node is reachable; peers connect asynchronously. May be called once
     * for each of several nodes.
     *
     * @throws TransportException naming the address if it cannot be bound; all resources are then released
     */
    Network open(NetworkContext context, NetworkListener listener);
}
