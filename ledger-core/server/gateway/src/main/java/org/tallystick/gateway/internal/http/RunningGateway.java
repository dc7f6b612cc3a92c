package org.tallystick.gateway.internal.http;

import java.net.URI;
import java.util.List;
import org.tallystick.api.Metrics.Series;

/** A started gateway, on a dedicated or shared port. Thread-safe. */
public interface RunningGateway {
    /** Returns the block explorer's URL. */
    URI uri();

    /** Returns that URL, with the instance id on a local port. */
    URI audience();

    /** Returns its health findings. */
    List<String> warnings();

    /** Returns its metrics. */
    List<Series> metrics();

    /** Terminates its requests and streams, and waits for its threads to stop. Idempotent. */
    void close();
}
