package org.tallystick.gateway.internal.request;

import io.netty.handler.codec.http.QueryStringDecoder;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.tallystick.gateway.internal.response.HttpProblem;
import org.tallystick.gateway.internal.shares.GatewayPayer;

/**
 * The request line and headers. Immutable.
 *
 * @param method in upper case; GET for a HEAD request too
 * @param path without the gateway's prefix and the query string, and not decoded
 * @param gatewayAddresses those that the client can have used, the likeliest first; none for a probe. On a local
 *     port, each has the instance id as its fragment
 * @param address the client's IP address, as a payer
 */
public record GatewayRequest(
        String method,
        String path,
        RequestParameters parameters,
        HeaderLookup headers,
        List<URI> gatewayAddresses,
        GatewayPayer address) {

    /** The headers of a request. */
    public interface HeaderLookup {
        /** Returns the first value of the named header, matching the name case-insensitively. */
        Optional<String> find(String name);
    }

    /**
     * Creates a request from the method and target of its request line.
     *
     * @throws HttpProblem when the query string is malformed
     */
    public static GatewayRequest of(
            String method, String target, HeaderLookup headers, List<URI> gatewayAddresses, GatewayPayer address) {
        return new GatewayRequest(
                method.equals("HEAD") ? "GET" : method,
                pathOf(target),
                RequestParameters.parse(target),
                headers,
                gatewayAddresses,
                address);
    }

    /** Returns a target without its query string and fragment. Every decision that depends on the path must use this one. */
    public static String pathOf(String target) {
        return new QueryStringDecoder(target).rawPath();
    }

    /** Returns a copy for another path. */
    public GatewayRequest withPath(String other) {
        return new GatewayRequest(method, other, parameters, headers, gatewayAddresses, address);
    }

    /** Returns a copy with the path parameters that its route extracted. */
    public GatewayRequest withPathParameters(Map<String, String> ofPath) {
        return new GatewayRequest(method, path, parameters.with(ofPath), headers, gatewayAddresses, address);
    }
}
