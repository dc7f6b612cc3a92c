package org.tallystick.anchor.internal.witness;

import java.io.IOException;

/** A server that answers a request. */
@FunctionalInterface
public interface Endpoint {
    /**
     * Sends a request, and blocks until the answer, a time limit or an interrupt.
     *
     * @throws IOException when no answer came; the server may still have acted on the request
     */
    byte[] post(byte[] request) throws IOException;
}
