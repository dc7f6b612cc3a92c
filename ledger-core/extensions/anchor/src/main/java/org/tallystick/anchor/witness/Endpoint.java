package org.tallystick.anchor.witness;

import java.io.IOException;

/** A request-response endpoint. */
@FunctionalInterface
interface Endpoint {
    /**
     * Sends a request, and blocks until the response, a timeout or an interrupt.
     *
     * @throws IOException if no response arrived; the server may still have processed the request
     */
    byte[] post(byte[] request) throws IOException;
}
