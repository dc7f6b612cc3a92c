package org.tallystick.gateway.internal;

import java.util.List;
import org.tallystick.model.Bytes;

/**
 * A whole response.
 *
 * @param allowed the methods for the header {@code Allow}; empty unless the status is 405
 */
record HttpAnswer(int status, String type, Bytes body, boolean gzipped, List<String> allowed) {
    HttpAnswer(int status, String type, Bytes body, boolean gzipped) {
        this(status, type, body, gzipped, List.of());
    }

    static HttpAnswer json(int status, Object document) {
        return new HttpAnswer(status, "application/json", RecordJson.bytes(document), false);
    }
}
