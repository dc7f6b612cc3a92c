package org.tallystick.gateway.spi;

import java.util.Optional;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;

/** An authorized request, valid while its handler runs. Parameters and body are untrusted input. Not thread-safe. */
public interface RouteRequest {
    /**
     * Returns a parameter of the route's path, percent-decoded as UTF-8. It can contain any character, including a slash.
     * A malformed encoding fails the request with status 400.
     *
     * @throws java.util.NoSuchElementException if the route has no such parameter
     */
    String pathParameter(String name);

    /** Returns the first value of a query parameter, decoded. */
    Optional<String> queryParameter(String name);

    /**
     * Returns a path or query parameter as a number; empty if it is absent.
     *
     * @throws IllegalArgumentException if it is not a number from {@code min} to {@code max}
     */
    Optional<Long> number(String name, long min, long max);

    /** Returns the body, regardless of its content type. Call it at most once: the gateway releases the body. */
    Bytes body();

    /** Returns the account that has signed in. Empty without an access token, and always for {@link AccessRule#ANYONE}. */
    Optional<AccountId> caller();
}
