package org.tallystick.gateway.internal.http;

import java.net.URI;
import java.util.List;
import org.tallystick.api.Metrics.Series;

/** A gateway that serves its ledger, on a port of its own or on a shared one. Thread-safe. */
public interface RunningGateway {
    /** The address of its page. */
    URI uri();

    /** What the node's health says of it. */
    List<String> warnings();

    /** What the node's metrics say of it. */
    List<Series> metrics();

    /** Ends its requests and streams, and returns when its threads have ended. Idempotent. */
    void close();
}
