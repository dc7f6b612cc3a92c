package org.tallystick.examples.municipality.register;

import java.io.IOException;
import tools.jackson.databind.JsonNode;

/** Carries a query to the operation {@code POST /personen}. Implementations are thread-safe. */
@FunctionalInterface
public interface RegisterTransport {
    /**
     * Returns the body of a successful response. Blocks for a bounded time. A query changes nothing, so it can be repeated.
     *
     * @throws IOException for any other outcome; its message is shown to the operator and has no personal data
     */
    JsonNode send(JsonNode query) throws IOException;
}
