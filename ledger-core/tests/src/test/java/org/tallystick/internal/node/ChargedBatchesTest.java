package org.tallystick.internal.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.internal.node.SharedLedger.ASSEN;
import static org.tallystick.internal.node.SharedLedger.bytes;
import static org.tallystick.internal.node.SharedLedger.id;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.api.AppendOnlyLog;
import org.tallystick.api.KeyValueStore;
import org.tallystick.api.Ledger;
import org.tallystick.api.RevertedException;
import org.tallystick.api.SubmitException;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.fees.FeesContract;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contract.members.QuotaRecords.Quota;
import org.tallystick.contract.members.QuotaRecords.SetQuota;
import org.tallystick.contract.store.LogContract;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.internal.node.mempool.MempoolLimits;
import org.tallystick.model.Amount;
import org.tallystick.model.Economy;
import org.tallystick.support.internal.Throwables;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.node.SoloLedger;

/** Bursts of writes with idempotency keys, which a client batches, on a node with fees, or with members and quotas. */
@Timeout(120)
class ChargedBatchesTest {
    private static final long PLENTY = 1L << 30;

    /** Returns each write's result, or else the code of its revert, the reason of its refusal, or "unknown". */
    private static List<Object> burst(int count, IntFunction<CompletableFuture<?>> write) {
        return IntStream.range(0, count).mapToObj(write).toList().stream()
                .map(future -> future.handle((result, failure) -> failure == null ? (Object) result : verdict(failure))
                        .join())
                .toList();
    }

    private static String verdict(Throwable failure) {
        Throwable cause = Throwables.unwrap(failure);
        return cause instanceof RevertedException reverted
                ? reverted.code()
                : ((SubmitException) cause)
                        .result()
                        .refusal()
                        .map(why -> why.reason().name())
                        .orElse("unknown");
    }

    private static List<Object> appendAll(AppendOnlyLog log, int count) {
        return burst(count, i -> log.withIdempotencyKey("entry " + i).append(bytes(1_000)));
    }

    private static List<Long> indexes(int count) {
        return LongStream.range(0, count).boxed().toList();
    }

    @Test
    void batchesShrinkToTheFeeLimitAndTheirRepeatsAddNothing() {
        Economy economy = Economy.of("TLY", Map.of(id(1), Amount.of(PLENTY)));
        try (Ledger ledger =
                new SoloLedger().contract(new LogContract()).economy(economy).open()) {
            AppendOnlyLog log = ledger.log("audit")
                    .as(ledger.account(MockSigner.numbered(1)).withFeeLimit(Amount.of(50_000)));

            assertThat(appendAll(log, 100)).isEqualTo(indexes(100));
            assertThat(appendAll(log, 120)).isEqualTo(indexes(120));

            assertThat(log.size().join()).isEqualTo(120);
            assertThat(ledger.head().height()).as("batched").isLessThan(110);
            Amount balance = ledger.query(new TokenContract.BalanceOf(FeesContract.asset(economy), id(1)))
                    .join();
            Amount fees = ledger.query(new TokenContract.BalanceOf(FeesContract.asset(economy), FeesContract.ACCOUNT))
                    .join();
            assertThat(balance.plus(fees)).isEqualTo(Amount.of(PLENTY));
        }
    }

    @Test
    void aFullStateQuotaRevertsPutsAndBatchedDeletesFreeIt() {
        try (SharedLedger network = new SharedLedger(MempoolLimits.DEFAULT)) {
            KeyValueStore store = network.ledger.keyValueStore("config").as(network.as(ASSEN));
            network.decide(new SetQuota("assen", Optional.of(new Quota(PLENTY, 20_000))));

            List<Object> puts =
                    burst(20, i -> store.withIdempotencyKey("put " + i).put("key " + i, bytes(1_000)));
            int stored = puts.indexOf("StateQuotaExceeded");
            assertThat(stored).isGreaterThan(10);
            assertThat(puts.subList(stored, 20)).containsOnly("StateQuotaExceeded");

            assertThat(Collections.frequency(burst(20, i -> store.delete("key " + i)), true))
                    .isEqualTo(stored);
            assertThat(network.quotas(ASSEN).get(0).stateUsed()).isLessThan(2_000);
        }
    }

    @Test
    void repeatsSucceedDuringAPauseButNotAfterTheAccountIsRemoved() {
        try (SharedLedger network = new SharedLedger(MempoolLimits.DEFAULT)) {
            AppendOnlyLog log = network.ledger.log("audit").as(network.as(ASSEN));
            assertThat(appendAll(log, 10)).isEqualTo(indexes(10));

            Instant until = Instant.now().plusSeconds(3_600).truncatedTo(ChronoUnit.MILLIS);
            network.decide(new AccessContract.Stop(
                    new AccessContract.Veto("log", ""), new AccessContract.Halt("", "leak", until)));
            List<Object> paused = appendAll(log, 12);
            assertThat(paused.subList(0, 10)).isEqualTo(indexes(10));
            assertThat(paused.subList(10, 12)).containsOnly("Stopped");

            network.decide(new MembersContract.RemoveAccount("assen", id(ASSEN)));
            assertThat(appendAll(log, 12)).containsOnly("NOT_ADMITTED");
        }
    }
}
