package org.tallystick.gateway.internal.routes;

import java.util.Map;
import java.util.Optional;
import org.tallystick.gateway.internal.reply.Documents;
import org.tallystick.gateway.internal.reply.HttpStatus;
import org.tallystick.gateway.internal.reply.MediaTypes;

/**
 * What only the OpenAPI document needs to know of a {@link Route}.
 *
 * @param summary for people
 * @param requestBody the record of {@link Documents} that a client sends
 * @param answer the body of the status 200
 * @param otherAnswers further statuses that have the same body, each with its meaning
 * @param expansion present if the document has a path for each such member of each contract, instead of this route's own
 */
public record RouteDescription(
        String summary,
        Optional<Class<?>> requestBody,
        AnswerFormat answer,
        Map<HttpStatus, String> otherAnswers,
        Optional<ContractMember> expansion) {

    /** What the parameter {@code name} in a route's path names. */
    public enum ContractMember {
        CALL,
        QUERY,
        TABLE_OR_EVENT,
        PERSONAL_RECORD
    }

    /**
     * The form of an answer's body.
     *
     * @param body a record of {@link Documents}; {@code Object} for any JSON; {@code String} for text; {@code byte[]} for bytes
     */
    public record AnswerFormat(String mediaType, Class<?> body) {
        static final AnswerFormat BINARY = new AnswerFormat(MediaTypes.BINARY, byte[].class);

        static AnswerFormat json(Class<?> document) {
            return new AnswerFormat(MediaTypes.JSON, document);
        }

        static AnswerFormat text(String mediaType) {
            return new AnswerFormat(mediaType, String.class);
        }
    }
}
