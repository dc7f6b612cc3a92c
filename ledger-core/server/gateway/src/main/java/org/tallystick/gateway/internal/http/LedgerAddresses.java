package org.tallystick.gateway.internal.http;

import io.netty.handler.codec.http.HttpRequest;
import io.netty.util.NetUtil;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.tallystick.gateway.internal.response.HttpProblem;
import org.tallystick.internal.client.remote.WebOrigins;

/**
 * Extracts a ledger name from a request's path or subdomain. It does not know which ledgers exist, so it cannot reveal that.
 * Thread-safe.
 */
public final class LedgerAddresses {
    /** The common path prefix of all ledgers. */
    static final String PREFIX = "/ledgers/";

    /** A lower-case DNS label, so that a name is valid in both a path and a host. */
    static final String NAME = "[a-z0-9](?:[a-z0-9-]{0,61}[a-z0-9])?";

    private static final Pattern NAME_ALONE = Pattern.compile(NAME);
    private static final Pattern PATH = Pattern.compile(PREFIX + "(?<name>" + NAME + ")(?:/|\\z)");
    private static final Pattern SUBDOMAIN = Pattern.compile("(?<name>" + NAME + ")\\.(?<domain>.+)");
    private static final String LOCALHOST = "localhost";

    private final GatewayAddresses portAddresses;
    private final List<URI> domains;

    /**
     * The target of a request.
     *
     * @param ledger empty for the port itself
     * @param addresses of that ledger, or of the port, that the client can have used
     */
    record NamedTarget(Optional<String> ledger, List<URI> addresses) {}

    /**
     * @param domains results of {@link #checkedDomain}
     * @throws IllegalArgumentException if one of the port's addresses could be mistaken for a ledger's
     */
    LedgerAddresses(GatewayAddresses portAddresses, List<URI> domains) {
        this.portAddresses = portAddresses;
        this.domains = List.copyOf(domains);
        if (!domains.isEmpty()) {
            portAddresses.markPublic();
        }
        for (URI address : portAddresses.configured()) {
            if (address.getRawPath().startsWith(PREFIX)
                    || !subdomainsOf(address.getHost()).isEmpty()) {
                throw new IllegalArgumentException(
                        "the port cannot have the address " + address + ", as that is the address of a ledger");
            }
        }
    }

    /** @throws IllegalArgumentException if it is not a valid ledger name */
    public static String checkedName(String name) {
        if (!NAME_ALONE.matcher(name).matches()) {
            throw new IllegalArgumentException(
                    "a ledger name must have 1 to 63 lower-case letters, digits and hyphens, with no leading or"
                            + " trailing hyphen, not \"" + name + "\"");
        }
        return name;
    }

    /** @throws IllegalArgumentException if its host cannot have subdomains */
    public static URI checkedDomain(URI domain) {
        URI normal = WebOrigins.normalize(domain);
        boolean isIpAddress =
                NetUtil.isValidIpV4Address(normal.getHost()) || NetUtil.isValidIpV6Address(normal.getHost());
        if (isIpAddress || !normal.getPath().isEmpty()) {
            throw new IllegalArgumentException("subdomains need https://DOMAIN[:PORT] without a path, not " + domain);
        }
        return normal;
    }

    /** The address of the port itself. */
    URI first() {
        return portAddresses.first().orElseGet(() -> domains.get(0));
    }

    /** Returns the advertised address: a subdomain if there is one, as browsers isolate it from the other ledgers. */
    URI firstOf(String name) {
        return domains.isEmpty() ? pathOf(name, first()) : subdomainOf(name, domains.get(0));
    }

    /** Whether a host name, without a port number, belongs to this port or one of its subdomains. */
    boolean has(String hostName) {
        return WebOrigins.isLoopback(hostName)
                || isConfigured(hostName)
                || !subdomainsOf(hostName).isEmpty();
    }

    private boolean isConfigured(String hostName) {
        return portAddresses.configured().stream()
                .anyMatch(address -> address.getHost().equals(hostName));
    }

    /**
     * Checks the {@code Host} of a request, and rewrites its target to a path of the ledger or of the port. Under a subdomain no
     * other ledger can be reached, or its pages would run with the origin of this one.
     *
     * @param hostName of the request, without its port
     * @throws HttpProblem when the request is for another host, or has to be redirected
     */
    NamedTarget resolve(HttpRequest head, String hostName) {
        List<URI> subdomains = subdomainsOf(hostName);
        if (!subdomains.isEmpty() && !isConfigured(hostName)) { // a configured host may end in .localhost
            String name = hostName.substring(0, hostName.indexOf('.'));
            List<URI> configured =
                    domains.stream().map(domain -> subdomainOf(name, domain)).toList();
            List<URI> allowed = new GatewayAddresses(subdomains)
                    .resolve(head).stream()
                            .filter(address -> !portAddresses.isPublic() || configured.contains(address))
                            .toList();
            return new NamedTarget(Optional.of(name), allowed);
        }
        List<URI> addresses = portAddresses.resolve(head);
        Matcher path = PATH.matcher(GatewayAddresses.pathOf(head));
        if (!path.lookingAt()) {
            return new NamedTarget(Optional.empty(), addresses);
        }
        String name = path.group("name");
        GatewayAddresses.removePrefix(head, PREFIX + name + "/");
        return new NamedTarget(
                Optional.of(name),
                addresses.stream().map(address -> pathOf(name, address)).toList());
    }

    /** The addresses in which the host is a subdomain; several if a domain has several ports. */
    private List<URI> subdomainsOf(String hostName) {
        Matcher parts = SUBDOMAIN.matcher(hostName);
        if (!parts.matches()) {
            return List.of();
        }
        Stream<URI> localhost = portAddresses.loopback().stream()
                .filter(address -> address.getHost().equals(LOCALHOST));
        return Stream.concat(domains.stream(), localhost)
                .filter(domain -> domain.getHost().equals(parts.group("domain")))
                .map(domain -> subdomainOf(parts.group("name"), domain))
                .toList();
    }

    private static URI subdomainOf(String name, URI domain) {
        return URI.create(domain.getScheme() + "://" + name + "." + domain.getRawAuthority());
    }

    private static URI pathOf(String name, URI address) {
        String text = address.toString();
        String withoutSlash = text.endsWith("/") ? text.substring(0, text.length() - 1) : text;
        return URI.create(withoutSlash + PREFIX + name + "/");
    }
}
