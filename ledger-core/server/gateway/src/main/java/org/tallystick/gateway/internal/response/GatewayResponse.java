package org.tallystick.gateway.internal.response;

import java.util.Map;
import org.tallystick.model.Bytes;

/**
 * A fully buffered HTTP response.
 *
 * @param headers headers specific to this response, by lower-case name
 */
public record GatewayResponse(HttpStatus status, String mediaType, Bytes body, Map<String, String> headers)
        implements GatewayReply {

    public static GatewayResponse ok(String mediaType, Bytes body) {
        return new GatewayResponse(HttpStatus.OK, mediaType, body, Map.of());
    }

    /** @param document a record of {@link Documents}, or a map of plain JSON values */
    public static GatewayResponse json(HttpStatus status, Object document) {
        return new GatewayResponse(status, MediaTypes.JSON, ResponseJson.bytes(document), Map.of());
    }
}
