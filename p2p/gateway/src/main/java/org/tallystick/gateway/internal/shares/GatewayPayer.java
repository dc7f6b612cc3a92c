package org.tallystick.gateway.internal.shares;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.tallystick.model.AccountId;

/**
 * The party at whose cost a request runs. Everything that a port shares is divided among its ledgers first, then among the
 * tiers, then among the groups of a tier, and last among the clients of a group. So more addresses in one network, or more accounts in one
 * organisation, gain nothing against other networks and organisations.
 *
 * @param ledger the name of the ledger on a shared port, for what the port shares; otherwise empty
 * @param tier has room that the other tiers cannot take
 * @param path the groups from the widest to the narrowest, then the client; equally long for all payers of a tier. A name
 *     is unique in its tier
 */
public record GatewayPayer(String ledger, Tier tier, List<String> path) {
    /** The prefixes /16, /24 and /32. */
    private static final List<Integer> IPV4_PREFIX_BYTES = List.of(2, 3, 4);

    /** A provider (/32), a site (/48) and a link (/64): one host can use all addresses of its link. */
    private static final List<Integer> IPV6_PREFIX_BYTES = List.of(4, 6, 8);

    /** Begins the name of a group that has one account. */
    private static final String ALONE = "only ";

    /** The widest division of the payers. */
    public enum Tier {
        /** Governors, and accounts that may press the stop button. */
        RESERVED,
        /** Other accounts that an organisation has admitted, or that may read. */
        MEMBER,
        /** Clients that have not signed in, or only with an account that costs nothing to make. */
        ANONYMOUS;

        /** The word for it in metrics. */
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

    /** An account that shares with the others of its organisation. */
    public static GatewayPayer of(Tier tier, String organisation, AccountId account) {
        return new GatewayPayer(tier, List.of("organisation " + organisation, "account " + account));
    }

    /** An account that is a group of its own. Only the operator or the governors may cause that. */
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

    /** The name under which its transactions wait for the node's signature checks: a member's group, a stranger's address. */
    public String nameAtNode() {
        return tier.label() + " " + (isAnonymous() ? client() : widestGroup());
    }

    /**
     * This payer among those of all ledgers on its port. Anonymous clients together count as one ledger, and divide that share by
     * address alone: they choose freely which ledgers they ask, and must not gain by asking many.
     *
     * @param name empty on a private port, and for a request that no ledger has taken
     */
    public GatewayPayer at(String name) {
        return isAnonymous() ? this : new GatewayPayer(name, tier, path);
    }

    /** The same payer inside one more group, which is wider than its others. */
    GatewayPayer within(String group) {
        List<String> longer = Stream.concat(Stream.of(group), path.stream()).toList();
        return new GatewayPayer(ledger, tier, longer);
    }
}
