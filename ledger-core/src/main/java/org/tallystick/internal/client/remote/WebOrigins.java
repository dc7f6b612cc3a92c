package org.tallystick.internal.client.remote;

import java.net.URI;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Normalises gateway URLs and web origins, so that they can be compared and signed. */
public final class WebOrigins {
    /** Scheme and authority, then the path prefix as group 1. No segment of the prefix starts with a dot. */
    private static final Pattern ADDRESS = Pattern.compile("https?://[^/?#@]+((?:/[\\w~-][\\w.~-]*)*)/?");

    /** Includes {@code relay}, which is reserved for the ballot extension even where that is absent. */
    private static final Pattern GATEWAY_PATHS = Pattern.compile("/(v1|app|js|health|metrics|relay)(/.*)?");

    private static final Pattern LOOPBACK = Pattern.compile("localhost|127(\\.\\d{1,3}){3}|::1|\\[::1]");
    private static final Pattern INSTANCE_ID = Pattern.compile("[0-9a-f]{32}");
    private static final int HTTP_PORT = 80;
    private static final int HTTPS_PORT = 443;

    private WebOrigins() {}

    /**
     * The origin of an address, followed by its path prefix and a slash if it has a prefix.
     *
     * @throws IllegalArgumentException when it has a user, a query or a fragment, or a prefix that is a path of the gateway
     */
    public static URI normalize(URI address) {
        Matcher parts = ADDRESS.matcher(address.toString());
        if (address.getHost() == null || !parts.matches()) {
            throw new IllegalArgumentException("an address must be https://HOST[:PORT][/PREFIX], not " + address);
        }
        String prefix = parts.group(1);
        if (GATEWAY_PATHS.matcher(prefix).matches()) {
            throw new IllegalArgumentException(
                    "the gateway uses the path " + prefix + " itself; choose another prefix");
        }
        return URI.create(origin(address) + (prefix.isEmpty() ? "" : prefix + "/"));
    }

    /** Whether an address is {@code http(s)://HOST[:PORT][/PATH]}, with no character that a header would have to escape. */
    public static boolean isWellFormed(URI address) {
        return address.getHost() != null && ADDRESS.matcher(address.toString()).matches();
    }

    /** Scheme, host and port in the form that browsers send (RFC 6454). */
    public static String origin(URI address) {
        String withoutPort = address.getScheme() + "://" + address.getHost().toLowerCase(Locale.ROOT);
        boolean hasDefaultPort = address.getPort() < 0 || address.getPort() == defaultPort(address);
        return hasDefaultPort ? withoutPort : withoutPort + ":" + address.getPort();
    }

    /** Adds the instance id of a local port to an address, as its fragment. */
    public static URI withInstance(URI address, Optional<String> instanceId) {
        return instanceId.map(id -> URI.create(address + "#" + id)).orElse(address);
    }

    /** Removes the instance id from an address; any other fragment stays. */
    public static URI withoutInstance(URI address) {
        String fragment = address.getRawFragment();
        return fragment != null && isInstanceId(fragment)
                ? URI.create(address.toString().replace("#" + fragment, ""))
                : address;
    }

    /** Whether a text has the format of an instance id. */
    public static boolean isInstanceId(String text) {
        return INSTANCE_ID.matcher(text).matches();
    }

    /** Returns what an access token signs of an address: its origin, and its instance id if it has one. */
    public static String audience(URI address) {
        return origin(address) + (address.getRawFragment() == null ? "" : "#" + address.getRawFragment());
    }

    /** Whether a host name is a loopback name, regardless of DNS. */
    public static boolean isLoopback(String host) {
        return LOOPBACK.matcher(host).matches();
    }

    /** Whether a gateway at this host can have an instance id. */
    public static boolean isLocal(String host) {
        return isLoopback(host) || host.endsWith(".localhost");
    }

    /** The default port for a URI's scheme. */
    public static int defaultPort(URI address) {
        return address.getScheme().equals("https") ? HTTPS_PORT : HTTP_PORT;
    }
}
