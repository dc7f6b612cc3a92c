package org.tallystick.gateway.spi;

/**
 * Handles the requests of a route. {@link RouteSpec} says on which thread it runs.
 *
 * @param <T> the result, from which the gateway builds the response
 */
@FunctionalInterface
public interface RequestHandler<T> {
    /**
     * Returns the result for an authorized request. An exception becomes an {@code application/problem+json} response:
     *
     * <ul>
     *   <li>a {@link RouteException} has its own status;
     *   <li>an {@link IllegalArgumentException} is status 400, and the client sees its message;
     *   <li>a reverted call is status 422, and a busy or closing node is 503;
     *   <li>any other exception is logged, and the client gets status 500 without its message.
     * </ul>
     */
    T handle(RouteRequest request) throws Exception;
}
