package org.tallystick.gateway.internal;

import java.net.InetAddress;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.model.AccountId;

/**
 * The party at whose cost a request runs. Everything that a gateway shares is divided among the tiers first, then among the
 * groups of a tier, and last among the clients of a group. So more addresses in one network, or more accounts in one
 * organisation, gain nothing against other networks and organisations.
 *
 * @param tier has room that the other tiers cannot take
 * @param path the groups from the widest to the narrowest, then the client; equally long for all payers of a tier. A name
 *     is unique in its tier
 */
record GatewayPayer(Tier tier, List<String> path) {
    private static final int[] IPV4_PREFIX_BYTES = {2, 3, 4};
    /** A provider, a site, and a link: one host can use all addresses of its link. */
    private static final int[] IPV6_PREFIX_BYTES = {4, 6, 8};

    enum Tier {
        /** Governors, and accounts that may press the stop button. */
        RESERVED,
        /** Other accounts that an organisation has admitted, or that may read. */
        MEMBER,
        /** Clients that have not signed in, or only with an account that costs nothing to make. */
        ANONYMOUS;

        String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    static GatewayPayer of(InetAddress client) {
        byte[] address = client.getAddress();
        String family = address.length == 4 ? "ipv4 " : "ipv6 ";
        List<String> prefixes = IntStream.of(address.length == 4 ? IPV4_PREFIX_BYTES : IPV6_PREFIX_BYTES)
                .mapToObj(length -> family + HexFormat.of().formatHex(address, 0, length))
                .toList();
        return new GatewayPayer(Tier.ANONYMOUS, prefixes);
    }

    /** An account that shares with the others of its organisation. */
    static GatewayPayer of(Tier tier, String organisation, AccountId account) {
        return new GatewayPayer(tier, List.of("organisation " + organisation, "account " + account));
    }

    /** An account that is a group by itself. Only the operator or the governors may cause that. */
    static GatewayPayer alone(Tier tier, AccountId account) {
        return new GatewayPayer(tier, List.of("only " + account, "account " + account));
    }

    /** The name under which its transactions wait for the node's signature checks: a member's group, a stranger's address. */
    String nameAtNode() {
        return tier.label() + " " + path.get(tier == Tier.ANONYMOUS ? path.size() - 1 : 0);
    }

    /** The same payer inside one more group, which is wider than its others. */
    GatewayPayer within(String group) {
        return new GatewayPayer(
                tier, Stream.concat(Stream.of(group), path.stream()).toList());
    }
}
