package org.tallystick.gateway.internal.reply;

import java.util.Map;
import org.tallystick.model.Bytes;

/**
 * A whole response.
 *
 * @param headers those that only this response has, by name in lower case
 */
public record HttpAnswer(HttpStatus status, String mediaType, Bytes body, Map<String, String> headers)
        implements GatewayReply {

    public static HttpAnswer ok(String mediaType, Bytes body) {
        return new HttpAnswer(HttpStatus.OK, mediaType, body, Map.of());
    }

    /** @param document a record of {@link Documents}, or a map of plain JSON values */
    public static HttpAnswer json(HttpStatus status, Object document) {
        return new HttpAnswer(status, MediaTypes.JSON, ReplyJson.bytes(document), Map.of());
    }
}
