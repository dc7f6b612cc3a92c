package org.tallystick.gateway.internal.shares;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.gateway.internal.shares.PayerTreeTest.address;
import static org.tallystick.gateway.internal.shares.PayerTreeTest.member;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.fixtures.Town;
import org.tallystick.gateway.internal.shares.GatewayPayer.Tier;

class WorkBudgetsTest {
    private static final int STEP_MILLIS = 10;

    private long now;
    private int turn;
    private final WorkBudgets budgets = new WorkBudgets(100, () -> now);

    /** Clients run 10 ms of work round-robin whenever allowed. Returns their sustained milliseconds per second after the burst. */
    private double sustained(IntFunction<GatewayPayer> nextClient) {
        run(nextClient, 100);
        return run(nextClient, 50) / 50.0;
    }

    private long run(IntFunction<GatewayPayer> nextClient, int seconds) {
        long worked = 0;
        for (int step = 0; step < seconds * 1_000 / STEP_MILLIS; step++) {
            now += TimeUnit.MILLISECONDS.toNanos(STEP_MILLIS);
            GatewayPayer client = nextClient.apply(turn++);
            if (budgets.allows(client)) {
                budgets.charge(client, STEP_MILLIS);
                worked += STEP_MILLIS;
            }
        }
        return worked;
    }

    @Test
    void aClientAloneGetsItsAllowance() {
        assertThat(sustained(turn -> address("192.0.2.1"))).isBetween(95.0, 105.0);
    }

    @Test
    void aFreshIpv6PrefixForEachRequestGainsLittleAndLocksNoOtherSiteOut() {
        assertThat(sustained(turn -> address("2001:db8:1:" + Integer.toHexString(turn) + "::1")))
                .isLessThan(140);
        assertThat(budgets.allows(address("2001:db8:2::1"))).isTrue();
    }

    @Test
    void heavyNeighboursDoNotLockALightClientOut() {
        sustained(turn -> address("192.0.2." + turn % 50));
        assertThat(budgets.allows(address("192.0.2.200"))).isTrue();
    }

    @Test
    void allAnonymousClientsTogetherAreBoundedAndLeaveMembersAlone() {
        assertThat(sustained(turn -> address((1 + turn % 100) + "." + turn / 100 % 250 + ".0.1")))
                .isLessThan(210);
        assertThat(budgets.allows(member("assen", 1))).isTrue();
    }

    @Test
    void moreAccountsGiveAnOrganisationLittleMore() {
        List<GatewayPayer> accounts =
                IntStream.range(0, 100).mapToObj(i -> member("delft", i)).toList();
        assertThat(sustained(turn -> accounts.get(turn % accounts.size()))).isBetween(140.0, 160.0);
        assertThat(budgets.allows(member("assen", 200))).isTrue();
    }

    @Test
    void oneVerySlowRequestStopsOnlyItsClientAndNotForLong() {
        budgets.charge(address("192.0.2.1"), 3_600_000);
        assertThat(budgets.allows(address("192.0.2.1"))).isFalse();
        assertThat(budgets.allows(address("192.0.2.2"))).isTrue();
        now += TimeUnit.SECONDS.toNanos(35);
        assertThat(budgets.allows(address("192.0.2.1"))).isTrue();
    }

    /** The part of one thread that fresh clients get when each asks for a list that runs into its limit of 5 s. */
    private double shareOfSlowLists(IntFunction<GatewayPayer> freshClient) {
        int rounds = 1_000;
        int served = 0;
        for (int round = 0; round < rounds; round++) {
            GatewayPayer client = freshClient.apply(round);
            boolean allowed = budgets.allows(client);
            now += TimeUnit.SECONDS.toNanos(5);
            if (allowed) {
                budgets.charge(client, 5_000);
                served++;
            }
        }
        return (double) served / rounds;
    }

    @Test
    void slowRequestsOfFreshClientsDoNotKeepAThreadBusyForOneSiteOrOrganisation() {
        assertThat(shareOfSlowLists(round -> address("2001:db8:1:" + Integer.toHexString(round) + "::1")))
                .isLessThan(0.55);
        assertThat(shareOfSlowLists(round -> member("delft", round % 250))).isLessThan(0.85);
    }

    /** Each of a thousand connections waits for a parked transaction, and is charged only when it hangs up. */
    private void hangUpAll(GatewayPayer client) {
        for (int connection = 0; connection < 1_000; connection++) {
            budgets.charge(client, 5.25);
        }
    }

    @Test
    void requestsOfOneNetworkThatAllEndConcurrentlyLockNoOtherNetworkOut() {
        sustained(turn -> address("192.0.2." + turn % 50));

        hangUpAll(address("192.0.2.1"));

        assertThat(budgets.allows(address("198.51.100.1"))).isTrue();
        assertThat(budgets.allows(address("192.0.2.1"))).isFalse();
    }

    @Test
    @Tag("slow")
    void requestsOfOneOrganisationThatAllEndConcurrentlyLockNoOtherOut() {
        sustained(turn -> member("delft", turn % 100));
        for (int request = 0; request < 1_500; request++) {
            budgets.charge(member("assen", 200), 1);
        }

        hangUpAll(member("delft", 1));

        assertThat(budgets.allows(member("assen", 200))).isTrue();
    }

    @Test
    void aNetworkThatHasHungUpGetsNoMoreWorkAfterwards() {
        IntFunction<GatewayPayer> network = turn -> address("127.1." + turn % 250 + ".1");
        double before = sustained(network);

        hangUpAll(network.apply(0));
        run(network, 200);

        assertThat(sustained(network)).isLessThan(1.05 * before);
    }

    @Test
    void theGovernorAndTheStoppersOfOneOrganisationLockNoOtherGovernorOut() {
        GatewayPayer hostile = GatewayPayer.alone(Tier.RESERVED, Town.id(Town.key(200)));
        GatewayPayer honest = GatewayPayer.alone(Tier.RESERVED, Town.id(Town.key(201)));
        List<GatewayPayer> stoppers = IntStream.range(0, 50)
                .mapToObj(i -> GatewayPayer.of(Tier.RESERVED, "delft", Town.id(Town.key(i))))
                .toList();
        sustained(turn -> turn % 2 == 0 ? hostile : stoppers.get(turn / 2 % stoppers.size()));
        budgets.charge(honest, 500);

        hangUpAll(hostile);
        budgets.charge(stoppers.get(0), 5_000); // a slow list query that was already in flight

        assertThat(budgets.allows(honest)).isTrue();
    }

    @Test
    void rejectionsBeyondTheBudgetDoNotDriveUpTheGroups() {
        for (int i = 0; i < 100_000; i++) {
            budgets.chargeWithinBudget(address("192.0.2.1"), 1);
        }
        assertThat(budgets.allows(address("192.0.2.2"))).isTrue();
    }
}
