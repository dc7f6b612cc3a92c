package org.tallystick.gateway.spi;

/**
 * Collects the routes of a {@link RouteProvider}. Not thread-safe.
 *
 * <p>A path is relative to the provider's prefix. It is empty or starts with a slash, and has its parameters in braces:
 * {@code /{name}/history}. If several routes match a request, the first one declared handles it. Two routes with the same
 * method and path fail the start of the gateway.
 */
public interface RouteRegistry {
    /**
     * Starts a route for GET and HEAD requests.
     *
     * @param id the operation's name in the OpenAPI document and in generated clients, such as {@code getGreeting}
     * @param summary its description there
     * @throws IllegalArgumentException if the path is malformed
     */
    RouteSpec get(String path, String id, String summary);

    /**
     * Starts a route for POST requests, whose body is {@link RouteRequest#body()}.
     *
     * @see #get
     */
    RouteSpec post(String path, String id, String summary);
}
