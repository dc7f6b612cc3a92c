package org.tallystick.gateway.internal.http;

import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.util.NetUtil;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.tallystick.gateway.internal.request.GatewayRequest;
import org.tallystick.gateway.internal.response.HttpProblem;
import org.tallystick.gateway.internal.routes.ApplicationRoute;
import org.tallystick.internal.client.remote.WebOrigins;
import org.tallystick.internal.common.crypto.JdkProvider;

/**
 * The addresses under which clients reach a gateway.
 *
 * <p>A proxy may pass {@code Host} on, drop its port, or replace it by the gateway's own address, and it may or may not remove
 * a path prefix. This class undoes those differences. It reads no {@code X-Forwarded-Host}: a page that has rebound its name to
 * this machine can send that header too.
 *
 * <p>A client chooses its {@code Host}, and a proxy on loopback may pass it on. So the header only selects among the addresses
 * that the configuration allows; on a public port these exclude the implicit loopback addresses. Thread-safe.
 */
final class GatewayAddresses {
    /** A request target in absolute form, as sent to proxies (RFC 9112, section 3.2.2). */
    private static final Pattern ABSOLUTE_TARGET = Pattern.compile("(?i)https?://(?<host>[^/?#]*)/?(?<rest>.*)");

    private static final Pattern PROBE_PATHS =
            Pattern.compile("(" + LedgerAddresses.PREFIX + LedgerAddresses.NAME + ")?/(metrics|health/(live|ready))");
    private static final Pattern PORT = Pattern.compile(":[0-9]+$");
    private static final Pattern PRINTABLE_ASCII = Pattern.compile("[!-~]*");
    private static final int INSTANCE_ID_BYTES = 16;

    private final List<URI> configured;
    private volatile Optional<String> instanceId = Optional.empty();
    private volatile List<URI> loopback = List.of();
    private volatile boolean isPublic;

    /** @param configured the operator's addresses, each as {@link WebOrigins#normalize} returns it */
    GatewayAddresses(List<URI> configured) {
        this.configured = List.copyOf(configured);
        this.isPublic = !configured.isEmpty();
    }

    /** Records that clients can reach the port under other addresses than its loopback ones. Irreversible. */
    void markPublic() {
        isPublic = true;
    }

    boolean isPublic() {
        return isPublic;
    }

    /** Returns the random id to which a local port binds access tokens, since other machines have its addresses too. */
    Optional<String> instanceId() {
        return isPublic ? Optional.empty() : instanceId;
    }

    /** Adds the implicit addresses of a gateway that listens on loopback. */
    void listeningOn(InetSocketAddress local, boolean tls) {
        InetAddress ip = local.getAddress();
        if (ip.isLoopbackAddress()) {
            byte[] id = new byte[INSTANCE_ID_BYTES];
            JdkProvider.random().nextBytes(id);
            instanceId = Optional.of(HexFormat.of().formatHex(id));
            String scheme = tls ? "https://" : "http://";
            String ipAsHost = ip instanceof Inet6Address ? "[::1]" : ip.getHostAddress();
            loopback = Stream.of(ipAsHost, "localhost")
                    .map(host -> WebOrigins.normalize(URI.create(scheme + host + ":" + local.getPort())))
                    .toList();
        }
    }

    List<URI> configured() {
        return configured;
    }

    List<URI> loopback() {
        return loopback;
    }

    /** Returns the advertised address; empty if there is none. */
    Optional<URI> first() {
        return Stream.concat(configured.stream(), loopback.stream()).findFirst();
    }

    /**
     * Checks the {@code Host} of a request, and rewrites its target to a path of the gateway.
     *
     * @return the addresses that the client may have used, which are the valid audiences of its access token; may be empty
     * @throws HttpProblem when the request is for another host, or has to be redirected
     */
    List<URI> resolve(HttpRequest head) {
        String host = hostOf(head);
        removePrefix(head, longestPrefixOf(pathOf(head) + "/"));
        List<URI> direct =
                loopback.stream().filter(address -> hasAuthority(address, host)).toList();
        if (!direct.isEmpty()) {
            return isPublic ? configured : direct; // a proxy may send its upstream's address as the host
        }
        List<URI> candidates = addressesMatching(host);
        if (candidates.isEmpty() && !isProbe(head, host)) {
            throw HttpProblem.foreignHost();
        }
        return candidates;
    }

    /**
     * Returns a request's host and port in lower case. Rewrites an absolute-form target to a path.
     *
     * @throws HttpProblem if the request has several hosts
     */
    static String hostOf(HttpRequest head) {
        if (head.headers().getAll("host").size() > 1) { // a proxy may have used the other one
            throw HttpProblem.malformed("send one Host header");
        }
        Matcher absolute = ABSOLUTE_TARGET.matcher(head.uri());
        if (absolute.matches()) {
            head.headers().set("host", absolute.group("host"));
            head.setUri("/" + absolute.group("rest"));
        }
        return head.headers().get("host", "").toLowerCase(Locale.ROOT);
    }

    static String withoutPort(String host) {
        return PORT.matcher(host).replaceFirst("");
    }

    /** The path of a request, as routing sees it. */
    static String pathOf(HttpRequest head) {
        return GatewayRequest.pathOf(head.uri());
    }

    /**
     * Strips a prefix from the request target, except for its trailing slash.
     *
     * @throws HttpProblem when the request has to be redirected
     */
    static void removePrefix(HttpRequest head, String prefix) {
        String asFolder = pathOf(head) + "/";
        String prefixWithoutSlash = prefix.substring(0, prefix.length() - 1);
        boolean isPageWithoutSlash =
                asFolder.equals(prefix) || asFolder.equals(prefixWithoutSlash + ApplicationRoute.PREFIX);
        if (isPageWithoutSlash) { // the page's relative links need it
            throw HttpProblem.redirect(locationWithSlash(head), "add a slash to the address");
        }
        head.setUri(head.uri().substring(prefixWithoutSlash.length()));
    }

    /** Returns the longest configured prefix that matches the path, or a single slash. Every prefix ends in a slash. */
    private String longestPrefixOf(String path) {
        String longest = "/";
        for (URI address : configured) {
            String prefix = address.getRawPath();
            if (path.startsWith(prefix) && prefix.length() > longest.length()) {
                longest = prefix;
            }
        }
        return longest;
    }

    /** Returns a relative location, which is correct however a proxy has rewritten the host and prefix. */
    private static String locationWithSlash(HttpRequest head) {
        String path = pathOf(head);
        String lastSegment = path.substring(path.lastIndexOf('/') + 1);
        String query = head.uri().substring(path.length());
        boolean fitsInHeader = PRINTABLE_ASCII.matcher(query).matches();
        return lastSegment + "/" + (fitsInHeader ? query : "");
    }

    private List<URI> addressesMatching(String host) {
        return configured.stream()
                .filter(address ->
                        hasAuthority(address, host) || address.getHost().equals(host))
                .toList();
    }

    /** Whether a {@code Host} header matches an address's host and port. The default port may be explicit. */
    private static boolean hasAuthority(URI address, String host) {
        if (host.equals(address.getRawAuthority())) {
            return true;
        }
        return address.getPort() < 0 && host.equals(address.getHost() + ":" + WebOrigins.defaultPort(address));
    }

    /** Probes and Prometheus send an IP address, localhost or no host. DNS rebinding can cause none of these. */
    private static boolean isProbe(HttpRequest head, String host) {
        String withoutPort = withoutPort(host);
        boolean hasNoDnsName = withoutPort.isEmpty()
                || withoutPort.equals("localhost")
                || NetUtil.isValidIpV4Address(withoutPort)
                || NetUtil.isValidIpV6Address(withoutPort);
        boolean asksLikeAProbe = head.method().equals(HttpMethod.OPTIONS)
                || PROBE_PATHS.matcher(pathOf(head)).matches();
        return hasNoDnsName && asksLikeAProbe;
    }
}
