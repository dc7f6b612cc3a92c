package org.tallystick.gateway.internal.routes;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.gateway.internal.shares.CacheShares;
import org.tallystick.gateway.internal.shares.GatewayPayer;
import org.tallystick.gateway.internal.shares.GatewayPayer.Tier;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.Transaction;

class DraftLanesTest {
    private static final Duration VALIDITY = Duration.ofMinutes(2);
    private static final AccountId SENDER = account(0);
    private static final GatewayPayer OWNER = GatewayPayer.alone(Tier.MEMBER, SENDER);
    private static final GatewayPayer FIRST = new GatewayPayer(Tier.ANONYMOUS, List.of("first"));
    private static final GatewayPayer SECOND = new GatewayPayer(Tier.ANONYMOUS, List.of("second"));

    private final FakeLanes chain = new FakeLanes();
    private long now;
    private final DraftLanes lanes = new DraftLanes(chain, () -> now, CacheShares.ofDedicatedPort());

    private static final class FakeLanes implements DraftLanes.LaneReader {
        private final Map<Integer, Long> sequences = new HashMap<>();
        private int maxLanes = 8;
        private long height = 1;
        private int reads;

        @Override
        public int maxLanes() {
            return maxLanes;
        }

        @Override
        public long height() {
            return height;
        }

        @Override
        public long nextSequence(AccountId sender, int lane) {
            reads++;
            return sequences.getOrDefault(lane, 0L);
        }

        @Override
        public boolean mayOpenLane(AccountId sender) {
            return true;
        }
    }

    private static AccountId account(int number) {
        return AccountId.fromHex("%064x".formatted(number));
    }

    private Transaction draft(AccountId sender, GatewayPayer client, OptionalInt lane) {
        return lanes.assign(
                new DraftLanes.LaneRequest(sender, client, client.equals(OWNER), lane, VALIDITY),
                Transaction.builder(Hash.ZERO, sender).validUntil(Instant.EPOCH).call(TokenContract.ID, Bytes.EMPTY));
    }

    private List<Integer> lanesOf(GatewayPayer client, int drafts) {
        return IntStream.range(0, drafts)
                .mapToObj(i -> draft(SENDER, client, OptionalInt.empty()).lane())
                .toList();
    }

    @Test
    void aLaneIsFreeWhenItsOwnDraftIsSettledOrUsedOrHasExpired() {
        Transaction first = draft(SENDER, FIRST, OptionalInt.empty());
        lanes.settle(SENDER, 0, Hash.ZERO);
        assertThat(lanesOf(SECOND, 2)).containsExactly(1, 2);

        lanes.settle(SENDER, 0, TransactionCodec.id(first));
        chain.sequences.put(2, 1L);
        chain.height++;
        assertThat(lanesOf(FIRST, 3)).containsExactly(0, 2, 3);

        now += VALIDITY.toNanos() + 1;
        assertThat(lanesOf(FIRST, 2)).containsExactly(0, 1);
    }

    @Test
    void aFloodDisplacesOnlyItsOwnDrafts() {
        assertThat(lanesOf(FIRST, 2)).containsExactly(0, 1);

        assertThat(lanesOf(SECOND, 100)).doesNotContain(0, 1);
        assertThat(lanesOf(FIRST, 2)).doesNotContain(0, 1).doesNotHaveDuplicates();
    }

    @Test
    void aSignedInSenderHasAllLanesWhateverOthersAskFor() {
        lanesOf(FIRST, 8);
        assertThat(lanesOf(OWNER, 7)).containsExactly(0, 1, 2, 3, 4, 5, 6);

        Transaction foreign = draft(SENDER, FIRST, OptionalInt.of(0));
        lanesOf(FIRST, 20);

        assertThat(foreign.lane()).isZero();
        assertThat(lanesOf(OWNER, 2)).containsExactly(7, 0);
    }

    @Test
    void memoryIsBoundedAndAnonymousClientsCannotEvictAMember() {
        int capacity = CacheShares.CacheKind.DRAFTS.capacity();
        lanesOf(OWNER, 1);

        IntStream.rangeClosed(1, capacity + 100).forEach(sender -> draft(account(sender), FIRST, OptionalInt.empty()));

        assertThat(lanes.size()).isLessThanOrEqualTo(capacity);
        assertThat(lanesOf(OWNER, 1)).containsExactly(1);
    }

    @Test
    void aDraftReadsFewLanesAndLaterDraftsReadTheOthers() {
        chain.maxLanes = 1_024;
        lanesOf(FIRST, 100);
        chain.sequences.put(99, 1L);
        chain.height++;
        chain.reads = 0;

        assertThat(lanesOf(FIRST, 1)).containsExactly(100);
        assertThat(chain.reads).isLessThan(40);
        assertThat(lanesOf(FIRST, 3)).contains(99);
    }
}
