package org.tallystick.gateway;

import org.tallystick.model.Bytes;

/** A whole response. */
record HttpAnswer(int status, String type, Bytes body, boolean gzipped) {
    static HttpAnswer json(int status, Object document) {
        return new HttpAnswer(status, "application/json", RecordJson.bytes(document), false);
    }
}
