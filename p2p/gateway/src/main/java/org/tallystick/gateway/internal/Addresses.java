package org.tallystick.gateway.internal;

import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.util.NetUtil;
import java.net.Inet6Address;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The addresses under which clients reach a gateway, and the sites whose pages may call it.
 *
 * <p>A proxy may pass {@code Host} on, drop its port, or replace it by the gateway's own address, and it may or may not remove a path
 * prefix. This class undoes those differences. It reads no {@code X-Forwarded-Host}: a page that has rebound its name to this machine
 * can send that header too. Thread-safe.
 */
public final class Addresses {
    private static final Pattern ADDRESS = Pattern.compile("https?://[^/?#@]+((?:/[\\w~-][\\w.~-]*)*)/?");
    private static final Pattern OWN_PATHS = Pattern.compile("/(v1|app|health|metrics)(/.*)?");
    private static final Pattern ABSOLUTE_TARGET = Pattern.compile("(?i)https?://([^/?#]*)/?(.*)");
    private static final Pattern PROBE_PATHS = Pattern.compile("/metrics|/health/(live|ready)");
    private static final Pattern PAGES = Pattern.compile("/|/index\\.html|/app/(.*\\.html)?");
    private static final Pattern PROXY_PASSWORD = Pattern.compile("(?i)(Basic|Digest|Negotiate|NTLM) .*");
    private static final Pattern HEADER_NAMES = Pattern.compile("[\\w, -]{1,1000}");

    private final List<URI> given;
    private final Set<String> sites;
    private volatile List<URI> loopback = List.of();

    /**
     * @param given the operator's addresses, each as {@link #normalize} returns it
     * @param sites the origins of other sites that may call
     */
    Addresses(List<URI> given, Set<String> sites) {
        this.given = List.copyOf(given);
        this.sites = Set.copyOf(sites);
    }

    /** The origin of an address, followed by its path prefix and a slash if it has a prefix. */
    public static URI normalize(URI address) {
        Matcher parts = ADDRESS.matcher(address.toString());
        if (address.getHost() == null || !parts.matches()) {
            throw new IllegalArgumentException("an address is https://HOST[:PORT][/PREFIX], not " + address);
        }
        String prefix = parts.group(1);
        if (OWN_PATHS.matcher(prefix).matches()) {
            throw new IllegalArgumentException(
                    "the gateway uses the path " + prefix + " itself; choose another prefix");
        }
        return URI.create(origin(address) + (prefix.isEmpty() ? "" : prefix + "/"));
    }

    /** Scheme, host and port in the form that browsers send (RFC 6454). */
    public static String origin(URI address) {
        boolean usual = address.getPort() < 0 || address.getPort() == usualPort(address);
        return address.getScheme() + "://" + address.getHost().toLowerCase(Locale.ROOT)
                + (usual ? "" : ":" + address.getPort());
    }

    private static int usualPort(URI address) {
        return address.getScheme().equals("https") ? 443 : 80;
    }

    /** Adds the addresses that a gateway has by listening on loopback. */
    void listening(InetSocketAddress local, boolean tls) {
        if (local.getAddress().isLoopbackAddress()) {
            String ip = local.getAddress() instanceof Inet6Address
                    ? "[::1]"
                    : local.getAddress().getHostAddress();
            loopback = Stream.of(ip, "localhost")
                    .map(host -> normalize(URI.create((tls ? "https://" : "http://") + host + ":" + local.getPort())))
                    .toList();
        }
    }

    /** The address to tell people. */
    URI first() {
        return given.isEmpty() ? loopback.get(0) : given.get(0);
    }

    /**
     * Checks the {@code Host} and {@code Origin} of a request, and rewrites its target to a path of the gateway.
     *
     * @return the addresses that the client can have used, the likeliest first; none for a probe
     * @throws HttpProblem when the request is for another host or from another site, or has to be redirected
     */
    List<URI> admit(HttpRequest head) {
        if (head.headers().getAll("host").size() > 1) { // a proxy may have gone by the other
            throw new HttpProblem(400, "MALFORMED", "send one Host header");
        }
        Matcher absolute = ABSOLUTE_TARGET.matcher(head.uri());
        if (absolute.matches()) { // RFC 9112, section 3.2.2
            head.headers().set("host", absolute.group(1));
            head.setUri("/" + absolute.group(2));
        }
        String host = head.headers().get("host", "").toLowerCase(Locale.ROOT);
        removePrefix(head);
        List<URI> used = meantBy(host);
        if (used.isEmpty() && !isProbe(head, host)) {
            throw new HttpProblem(
                    421, "FOREIGN_HOST", "the Host is not one of the addresses that this gateway was given");
        }
        if (isFromAnotherSite(head, used)) {
            throw new HttpProblem(403, "FOREIGN_ORIGIN", "pages of other sites may not call this gateway");
        }
        if (PROXY_PASSWORD.matcher(head.headers().get("authorization", "")).matches()) {
            head.headers().remove("authorization"); // a browser's password for the proxy
        }
        return used;
    }

    private void removePrefix(HttpRequest head) {
        String path = pathOf(head);
        String prefix = given.stream()
                .map(URI::getRawPath)
                .filter(candidate -> (path + "/").startsWith(candidate))
                .reduce("/", (longest, candidate) -> candidate.length() > longest.length() ? candidate : longest);
        boolean lacksSlash = (path + "/").equals(prefix) || path.equals(prefix + "app");
        if (lacksSlash) { // the page's relative links need it
            throw new HttpProblem(308, "MOVED", "add a slash to the address");
        }
        head.setUri(head.uri().substring(prefix.length() - 1));
    }

    private static String pathOf(HttpRequest head) {
        int query = head.uri().indexOf('?');
        return query < 0 ? head.uri() : head.uri().substring(0, query);
    }

    private List<URI> meantBy(String host) {
        List<URI> direct =
                loopback.stream().filter(own -> hasAuthority(own, host)).toList();
        if (!direct.isEmpty()) { // or from a proxy that names its upstream
            return Stream.concat(given.stream(), direct.stream()).toList();
        }
        return given.stream()
                .filter(own -> hasAuthority(own, host) || own.getHost().equals(host))
                .toList();
    }

    private static boolean hasAuthority(URI address, String host) {
        return host.equals(address.getRawAuthority())
                || (address.getPort() < 0 && host.equals(address.getHost() + ":" + usualPort(address)));
    }

    /** Probes and Prometheus send an IP address, localhost or no host. DNS rebinding can cause none of these. */
    private static boolean isProbe(HttpRequest head, String host) {
        String name = host.replaceFirst(":[0-9]+$", "");
        boolean nameless = name.isEmpty()
                || name.equals("localhost")
                || NetUtil.isValidIpV4Address(name)
                || NetUtil.isValidIpV6Address(name);
        return nameless
                && (head.method().equals(HttpMethod.OPTIONS)
                        || PROBE_PATHS.matcher(pathOf(head)).matches());
    }

    private boolean isFromAnotherSite(HttpRequest head, List<URI> used) {
        String origin = head.headers().get("origin");
        if (origin == null) { // another site may link to a page, but not embed an image or script
            return head.headers().get("sec-fetch-site", "").endsWith("-site")
                    && !PAGES.matcher(pathOf(head)).matches();
        }
        return !sites.contains(origin) && used.stream().map(Addresses::origin).noneMatch(origin::equals);
    }

    /** Adds to a response the target of a redirect, and the CORS headers for a site that may call. */
    void complete(HttpRequest head, HttpResponse response) {
        HttpHeaders headers = response.headers();
        if (response.status().equals(HttpResponseStatus.PERMANENT_REDIRECT)) {
            String path = pathOf(head);
            String query = head.uri().substring(path.length());
            boolean isPrintable = query.chars().allMatch(c -> c > ' ' && c < 0x7F);
            headers.set("location", path.substring(path.lastIndexOf('/') + 1) + "/" + (isPrintable ? query : ""));
        }
        String origin = head.headers().get("origin", "");
        if (!sites.contains(origin)) {
            return;
        }
        headers.set("access-control-allow-origin", origin)
                .set("access-control-expose-headers", "retry-after")
                .set("vary", "origin");
        if (head.method().equals(HttpMethod.OPTIONS)) { // frameworks and tracers add headers of their own
            String wanted = head.headers().get("access-control-request-headers", "");
            headers.set("access-control-allow-methods", "GET, HEAD, POST")
                    .set(
                            "access-control-allow-headers",
                            HEADER_NAMES.matcher(wanted).matches() ? wanted : "")
                    .set("access-control-max-age", "600");
        }
    }
}
