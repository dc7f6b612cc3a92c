package org.tallystick.gateway.internal.response;

import java.util.List;
import org.tallystick.model.Bytes;

/**
 * The parts of a shared request. Each is handled, limited and charged as a POST request of its own.
 *
 * @param path the route of every part; it must need the same access as that of the shared request
 */
public record RequestParts(String path, List<Bytes> bodies) implements GatewayReply {}
