package org.tallystick.gateway.internal.http;

import io.netty.util.NetUtil;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the address of a client behind reverse proxies.
 *
 * <p>Each proxy appends the address of its own peer to {@code X-Forwarded-For}. So the list is read from the right, and
 * only for as long as the address that vouches for an entry is trusted. All entries further left are the client's own
 * claims. No other header is read, because a proxy passes on unchanged the headers that it does not set.
 */
public record TrustedProxies(List<AddressRange> ranges) {
    static final String HEADER = "x-forwarded-for";

    /** An IPv6 address in brackets, with or without a port; or an IPv4 address with a port. */
    private static final Pattern WITH_PORT =
            Pattern.compile("\\[(?<ipv6>[^]]+)](?::[0-9]{1,5})?|(?<ipv4>[0-9.]+):[0-9]{1,5}");

    private static final Pattern RANGE = Pattern.compile("(?<address>[^/]*)(?:/(?<bits>[0-9]{1,3}))?");

    public TrustedProxies {
        ranges = List.copyOf(ranges);
    }

    /** A CIDR range: the addresses that share their leading {@code bits} with {@code first}. */
    public record AddressRange(InetAddress first, int bits) {
        /** Parses {@code ADDRESS} or {@code ADDRESS/BITS}. Never performs a DNS lookup. */
        public static AddressRange parse(String text) {
            Matcher parts = RANGE.matcher(text);
            Optional<InetAddress> first = parts.matches() ? parseAddress(parts.group("address")) : Optional.empty();
            if (first.isEmpty()) {
                throw new IllegalArgumentException(
                        "a proxy must be an IP address such as 127.0.0.1, or a range such as 10.1.0.0/16, not " + text);
            }
            int allBits = Byte.SIZE * first.get().getAddress().length;
            int bits = parts.group("bits") == null ? allBits : Integer.parseInt(parts.group("bits"));
            if (bits < 1 || bits > allBits) {
                throw new IllegalArgumentException("the range " + text + " needs a prefix of 1 to " + allBits
                        + " bits; if every address were trusted, every client could choose its own");
            }
            return new AddressRange(first.get(), bits);
        }

        boolean contains(InetAddress address) {
            return address.getAddress().length == first.getAddress().length
                    && prefixOf(address).equals(prefixOf(first));
        }

        private BigInteger prefixOf(InetAddress address) {
            byte[] bytes = address.getAddress();
            return new BigInteger(1, bytes).shiftRight(Byte.SIZE * bytes.length - bits);
        }
    }

    private boolean trusts(InetAddress address) {
        return ranges.stream().anyMatch(range -> range.contains(address));
    }

    /**
     * Returns the rightmost untrusted address. An entry that is not an address ends the search at the proxy that wrote it.
     *
     * @param peer the other end of the connection
     * @param forwardedFor the values of all {@link #HEADER} lines, in their order
     */
    InetAddress clientOf(InetAddress peer, List<String> forwardedFor) {
        String[] entries = String.join(",", forwardedFor).split(",", -1);
        InetAddress client = peer;
        for (int i = entries.length - 1; i >= 0 && trusts(client); i--) {
            Optional<InetAddress> named = parseEntry(entries[i].strip());
            if (named.isEmpty()) {
                break;
            }
            client = named.get();
        }
        return client;
    }

    private static Optional<InetAddress> parseEntry(String entry) {
        Matcher withPort = WITH_PORT.matcher(entry);
        String address = entry;
        if (withPort.matches()) {
            address = Objects.requireNonNullElse(withPort.group("ipv6"), withPort.group("ipv4"));
        }
        return parseAddress(address);
    }

    /** An IPv4 address that is written as IPv6 counts as IPv4. A zone is ignored. */
    private static Optional<InetAddress> parseAddress(String text) {
        byte[] bytes = NetUtil.createByteArrayFromIpAddressString(text);
        try {
            return bytes == null ? Optional.empty() : Optional.of(InetAddress.getByAddress(bytes));
        } catch (UnknownHostException e) {
            return Optional.empty();
        }
    }
}
