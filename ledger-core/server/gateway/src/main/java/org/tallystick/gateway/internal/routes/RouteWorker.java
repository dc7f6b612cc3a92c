package org.tallystick.gateway.internal.routes;

/**
 * The bulkhead in which a handler runs. Each worker has a thread, so a slow database or contract delays only its own kind of
 * request.
 */
public enum RouteWorker {
    /** On the connection's thread, or on a separate one if the body is large. The handler must not block. */
    INLINE,
    /** For handlers that read the node's store. */
    BLOCKS,
    /** For handlers that run the code of a contract. */
    QUERIES,
    /** For handlers that read the projection's database. */
    LISTS,
    /** For the handlers of a route provider. Each provider has a worker of its own. */
    PROVIDER,
    /** For the chunks of a download. */
    DOWNLOADS,
    /** For the packaging of jars, which takes seconds. */
    PACKAGING,
    /** For handlers that can wait for other nodes. This worker has threads for each group of payers. */
    ATTACHMENTS
}
