package org.tallystick.gateway.internal.routes;

import java.util.Map;
import java.util.Optional;
import org.tallystick.gateway.internal.response.Documents;
import org.tallystick.gateway.internal.response.HttpStatus;
import org.tallystick.gateway.internal.response.MediaTypes;

/**
 * The OpenAPI metadata of a {@link Route}.
 *
 * @param summary a human-readable description
 * @param parameterHelp descriptions by name, for query parameters that are specific to this route
 * @param requestBody the record of {@link Documents} that a client sends
 * @param response the body of the status 200
 * @param otherResponses further statuses that have the same body, each with its meaning
 * @param expansion present if the document has a path for each such member of each contract, instead of this route's own
 */
public record RouteDescription(
        String summary,
        Map<String, String> parameterHelp,
        Optional<Class<?>> requestBody,
        ResponseFormat response,
        Map<HttpStatus, String> otherResponses,
        Optional<ContractMember> expansion) {

    /** The kind of contract member that the path parameter {@code name} refers to. */
    public enum ContractMember {
        CALL,
        QUERY,
        TABLE,
        TABLE_VALUE,
        TABLE_OR_EVENT,
        PERSONAL_RECORD
    }

    /**
     * The format of a response body.
     *
     * @param body a record of {@link Documents}; {@code Object} for any JSON; {@code String} for text; {@code byte[]} for bytes
     */
    public record ResponseFormat(String mediaType, Class<?> body) {
        static final ResponseFormat BINARY = new ResponseFormat(MediaTypes.BINARY, byte[].class);

        static ResponseFormat json(Class<?> document) {
            return new ResponseFormat(MediaTypes.JSON, document);
        }

        static ResponseFormat text(String mediaType) {
            return new ResponseFormat(mediaType, String.class);
        }
    }
}
