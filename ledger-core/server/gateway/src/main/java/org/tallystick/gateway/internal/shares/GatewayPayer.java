package org.tallystick.gateway.internal.shares;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.tallystick.model.AccountId;

/**
 * The party that a request is charged to: the key for rate limiting and fair sharing. A port's resources are divided
 * hierarchically by ledger, tier, group and client. More addresses in one network, or more accounts in one organisation,
 * therefore give no advantage over other networks and organisations.
 *
 * @param ledger the name of the ledger on a shared port, for what the port shares; otherwise empty
 * @param tier has capacity that the other tiers cannot take
 * @param path the groups from the widest to the narrowest, then the client; equally long for all payers of a tier. A name
 *     is unique in its tier
 */
public record GatewayPayer(String ledger, Tier tier, List<String> path) {
    /** The prefixes /16, /24 and /32. */
    private static final List<Integer> IPV4_PREFIX_BYTES = List.of(2, 3, 4);

    /** A provider (/32), a site (/48) and a link (/64): one host can use all addresses of its link. */
    private static final List<Integer> IPV6_PREFIX_BYTES = List.of(4, 6, 8);

    /** The name prefix of a single-account group. */
    private static final String ALONE = "only ";

    /** The top-level class of a payer. */
    public enum Tier {
        /** Governors, and accounts that may trigger an emergency stop. */
        RESERVED,
        /** Other accounts that an organisation has admitted, or that may read. */
        MEMBER,
        /** Unauthenticated clients, and those with an unknown account, which is free to generate. */
        ANONYMOUS;

        /** Returns the metric label. */
        String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** A payer within one gateway. */
    public GatewayPayer(Tier tier, List<String> path) {
        this("", tier, path);
    }

    /** An anonymous client, grouped by the prefixes of its address. */
    public static GatewayPayer of(InetAddress client) {
        boolean isIpv6 = client instanceof Inet6Address;
        String family = isIpv6 ? "ipv6 " : "ipv4 ";
        List<Integer> prefixLengths = isIpv6 ? IPV6_PREFIX_BYTES : IPV4_PREFIX_BYTES;
        byte[] address = client.getAddress();
        List<String> prefixes = prefixLengths.stream()
                .map(length -> family + HexFormat.of().formatHex(address, 0, length))
                .toList();
        return new GatewayPayer(Tier.ANONYMOUS, prefixes);
    }

    /** An account that shares a quota with the other accounts of its organisation. */
    public static GatewayPayer of(Tier tier, String organisation, AccountId account) {
        return new GatewayPayer(tier, List.of("organisation " + organisation, "account " + account));
    }

    /** An account that forms its own group. Only the operator or the governors may grant this. */
    public static GatewayPayer alone(Tier tier, AccountId account) {
        return new GatewayPayer(tier, List.of(ALONE + account, "account " + account));
    }

    public boolean isAnonymous() {
        return tier == Tier.ANONYMOUS;
    }

    boolean isAlone() {
        return widestGroup().startsWith(ALONE);
    }

    String widestGroup() {
        return path.get(0);
    }

    String client() {
        return path.get(path.size() - 1);
    }

    /** Returns the queue key for the node's signature verification: a member's group, or an anonymous client's address. */
    public String nameAtNode() {
        return tier.label() + " " + (isAnonymous() ? client() : widestGroup());
    }

    /**
     * Qualifies this payer with its ledger on a shared port. All anonymous clients count as one ledger, whose share is divided
     * by address only: they can request any ledger, and must not gain by requesting many.
     *
     * @param name empty on a private port, and for a request that no ledger has taken
     */
    public GatewayPayer at(String name) {
        return isAnonymous() ? this : new GatewayPayer(name, tier, path);
    }

    /** Returns this payer nested in an additional outermost group. */
    GatewayPayer within(String group) {
        List<String> longer = Stream.concat(Stream.of(group), path.stream()).toList();
        return new GatewayPayer(ledger, tier, longer);
    }
}
