/**
 * A transport on Netty: mutual TLS, handshake, framing, gossip, peer discovery and peer scoring.
 */
@NullMarked
package org.tallystick.p2p;

import org.jspecify.annotations.NullMarked;
