package org.tallystick.gateway.internal.shares;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.util.NetUtil;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.tallystick.fixtures.Town;
import org.tallystick.gateway.internal.shares.GatewayPayer.Tier;

class PayerTreeTest {
    private final PayerTree<String> tree = new PayerTree<>();

    static GatewayPayer address(String text) {
        return GatewayPayer.of(NetUtil.createInetAddressFromIpAddressString(text));
    }

    static GatewayPayer member(String organisation, int account) {
        return GatewayPayer.of(Tier.MEMBER, organisation, Town.id(Town.key(account)));
    }

    @Test
    void theAddressesOfAnIpv6LinkAreOneClient() {
        assertThat(address("2001:db8:1:2::1")).isEqualTo(address("2001:db8:1:2:ffff::9"));
        assertThat(address("2001:db8:1:2::1")).isNotEqualTo(address("2001:db8:1:3::1"));
    }

    @Test
    void manyPrefixesOfOneSiteYieldToAnotherSite() {
        tree.put("honest 1", address("2001:db8:2::1"), 1);
        tree.put("honest 2", address("2001:db8:2::1"), 1);
        for (int link = 0; link < 10; link++) {
            tree.put("hostile " + link, address("2001:db8:1:" + link + "::1"), 1);
        }
        assertThat(tree.oldestOfLargest()).isEqualTo("hostile 0");
        assertThat(tree.evictionCandidate(address("2001:db8:2::1"), 1)).contains("hostile 0");
        assertThat(tree.evictionCandidate(address("2001:db8:1:ffff::1"), 1)).isEmpty();
    }

    @Test
    void manyAccountsOfOneOrganisationYieldToAnotherUntilBothHaveTheSame() {
        for (int account = 0; account < 4; account++) {
            tree.put("delft " + account, member("delft", account), 10);
        }
        assertThat(tree.evictionCandidate(member("assen", 9), 39)).contains("delft 0");
        assertThat(tree.evictionCandidate(member("assen", 9), 40)).isEmpty();
        assertThat(tree.evictionCandidate(member("delft", 9), 10)).isEmpty();
    }

    @Test
    void roundRobinGoesByTierThenGroupThenClient() {
        List.of("a1", "a2", "a3").forEach(item -> tree.put(item, address("192.0.2.1"), 1));
        tree.put("delft 1a", member("delft", 1), 1);
        tree.put("delft 1b", member("delft", 1), 1);
        tree.put("delft 2", member("delft", 2), 1);
        tree.put("assen", member("assen", 3), 1);
        assertThat(Stream.generate(() -> tree.pollRoundRobin(any -> true).orElseThrow())
                        .limit(7))
                .containsExactly("a1", "delft 1a", "a2", "assen", "a3", "delft 2", "delft 1b");
        assertThat(tree.isEmpty()).isTrue();
    }

    @Test
    void movingAndRemovingLeaveNothingBehind() {
        tree.put("item", address("192.0.2.1"), 5);
        tree.put("item", member("delft", 1), 7);
        assertThat(tree.total(Tier.ANONYMOUS)).isZero();
        assertThat(tree.totalsOf(member("delft", 2))).containsExactly(7L, 7L, 0L);
        tree.remove("item");
        tree.remove("item");
        assertThat(tree.total()).isZero();
    }
}
