package org.tallystick.gateway.internal.shares;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.tallystick.crypto.Sha256;
import org.tallystick.gateway.internal.TestRequests;
import org.tallystick.gateway.internal.response.HttpProblem;
import org.tallystick.gateway.internal.shares.GatewayPayer.Tier;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

class GatewayDepositQuotasTest {
    private static final int LARGEST = 8 << 20;

    private final Set<Hash> unnamed = new HashSet<>();
    private long now;
    private final GatewayDepositQuotas shares =
            new GatewayDepositQuotas(unnamed::contains, () -> now, CacheShares.ofDedicatedPort());

    private static GatewayPayer member(String organisation, int account) {
        return new GatewayPayer(Tier.MEMBER, List.of(organisation, organisation + account));
    }

    /** Deposits until rejected; returns the number of accepted deposits. */
    private int fill(GatewayPayer payer, int bytes) {
        for (int count = 0; ; count++) {
            try {
                Hash commitment = Sha256.hash(Bytes.utf8("deposit " + unnamed.size()));
                shares.reserve(payer, bytes).finish(Optional.of(commitment));
                unnamed.add(commitment);
            } catch (HttpProblem full) {
                return count;
            }
        }
    }

    @Test
    void moreAccountsGainNothingAgainstOtherOrganisationsAndTiers() {
        int taken = 0;
        for (int account = 0; account < 20; account++) {
            taken += fill(member("town", account), LARGEST);
        }
        assertThat(taken).isEqualTo(16);
        assertThat(fill(member("school", 0), LARGEST)).isEqualTo(6);
        assertThat(fill(new GatewayPayer(Tier.RESERVED, List.of("town", "town0")), LARGEST))
                .isEqualTo(11);
    }

    @Test
    void smallDepositsAreBoundedInNumberUntilTheyAreNamedOrExpire() {
        assertThat(fill(member("town", 0), 1)).isEqualTo(342);
        unnamed.clear();
        assertThat(fill(member("town", 0), 1)).isEqualTo(342);
    }

    @Test
    void aClientThatHasEachDepositNamedImmediatelyStoresOneGibibyteADay() {
        int stored = 0;
        for (int round = 0; round < 50; round++) {
            stored += fill(member("town", 0), LARGEST);
            unnamed.clear();
        }
        assertThat(stored).isEqualTo(128);

        now += Duration.ofHours(1).toMillis();
        assertThat(fill(member("town", 0), LARGEST)).isEqualTo(5);
        assertThat(fill(member("town", 1), LARGEST)).isPositive();
    }

    /** References each deposit immediately; returns the number stored. */
    private int storeAll(GatewayPayer payer) {
        int stored = 0;
        for (int round = 0; round < 20; round++) {
            stored += fill(payer, LARGEST);
            unnamed.clear();
        }
        return stored;
    }

    @Test
    void anOrganisationStoresFourGibibytesADayWithAnyNumberOfAccounts() {
        List<Integer> stored = IntStream.range(0, 20)
                .mapToObj(account -> storeAll(member("town", account)))
                .toList();

        assertThat(stored).startsWith(128, 128, 128, 64, 32);
        assertThat(stored.stream().mapToInt(Integer::intValue).sum()).isEqualTo(512);
        assertThat(storeAll(member("school", 0))).isEqualTo(128);
        now += Duration.ofDays(1).toMillis();
        assertThat(storeAll(member("town", 0))).isEqualTo(128);
    }

    @Test
    void smallDepositsThatAreNamedImmediatelyAreBoundedInNumberForADay() {
        int stored = 0;
        for (int round = 0; round < 13; round++) {
            stored += fill(member("town", 0), 1);
            unnamed.clear();
        }
        assertThat(stored).isEqualTo(4_096);
    }

    @Test
    void memoryIsHeldUntilTheCustodiansHaveResponded() {
        GatewayDepositQuotas.Reservation first = shares.reserve(member("town", 0), LARGEST);
        assertThatThrownBy(() -> shares.reserve(member("town", 0), LARGEST)).hasMessageContaining("in flight");
        shares.reserve(member("school", 0), LARGEST);
        first.finish(Optional.empty());
        shares.reserve(member("town", 0), LARGEST);
    }

    @Test
    void aFailedDepositThatOtherCustodiansStoreUsesSpaceForAnHour() {
        for (int failed = 0; failed < 11; failed++) {
            shares.reserve(member("town", 0), LARGEST).finishLeavingCopies();
        }
        assertThatThrownBy(() -> shares.reserve(member("town", 0), LARGEST))
                .hasMessageContaining("no final call references");

        now += Duration.ofHours(1).toMillis();
        assertThat(fill(member("town", 0), LARGEST)).isEqualTo(11);
    }

    @Test
    void anAnonymousClientAtManyLedgersLeavesThePortsMemoryToMembers() {
        CacheShares port = CacheShares.ofSharedPort();
        List<GatewayDepositQuotas> ledgers = IntStream.range(0, 16)
                .mapToObj(ledger -> new GatewayDepositQuotas(unnamed::contains, () -> now, port.forAnotherGateway()))
                .toList();
        ledgers.forEach(ledger -> ledger.reserve(TestRequests.CLIENT, LARGEST));

        assertThat(ledgers).allSatisfy(ledger -> ledger.reserve(member("town", 0), 1 << 20));
    }
}
