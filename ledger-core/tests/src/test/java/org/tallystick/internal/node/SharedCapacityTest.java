package org.tallystick.internal.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.tallystick.internal.node.SharedLedger.ASSEN;
import static org.tallystick.internal.node.SharedLedger.ASSEN_OFFICER;
import static org.tallystick.internal.node.SharedLedger.BREDA;
import static org.tallystick.internal.node.SharedLedger.BREDA_OFFICER;
import static org.tallystick.internal.node.SharedLedger.CLERKS;
import static org.tallystick.internal.node.SharedLedger.bytes;
import static org.tallystick.internal.node.SharedLedger.stopBy;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.api.Metrics;
import org.tallystick.api.Rejection;
import org.tallystick.api.Rejection.Reason;
import org.tallystick.api.SubmitResult;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractCodec;
import org.tallystick.internal.node.SharedLedger.Shelf;
import org.tallystick.internal.node.mempool.MempoolLimits;
import org.tallystick.model.Receipt;
import org.tallystick.model.SignedTransaction;
import org.tallystick.model.Transaction;
import org.tallystick.testkit.MockSigner;

/** The organisation assen floods a node with all its accounts, and breda does not notice. */
@Timeout(120)
@Tag("slow")
class SharedCapacityTest {
    private static final Call<?> SMALL = new Shelf.Take(1);

    /** Four organisations are admitted, so each has 25 slots, and 12 behind gaps. */
    private static final MempoolLimits SMALL_POOL = new MempoolLimits(200, 64 << 20, 200, 100);

    private int submitted;

    private CompletableFuture<SubmitResult> submit(
            SharedLedger network, int account, int lane, long sequence, Call<?> call) {
        submitted++;
        return network.submit(account, lane, sequence, call);
    }

    private List<CompletableFuture<SubmitResult>> flood(SharedLedger network, int count, long sequence, Call<?> call) {
        List<CompletableFuture<SubmitResult>> results = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            results.add(submit(network, ASSEN + i % CLERKS, i / CLERKS, sequence, call));
        }
        awaitAdmission(network);
        return results;
    }

    /** While the node is paused, until each submission is pending or rejected. The pause itself is pending too. */
    private void awaitAdmission(SharedLedger network) {
        await().atMost(Duration.ofSeconds(60))
                .pollInterval(Duration.ofMillis(10))
                .until(() -> {
                    Metrics now = network.ledger.operations().metrics();
                    long rejected = now.rejected().values().stream()
                            .mapToLong(Long::longValue)
                            .sum();
                    return now.pending() + rejected == submitted + 1;
                });
    }

    private static List<Reason> rejections(List<CompletableFuture<SubmitResult>> results) {
        return results.stream()
                .map(result -> result.getNow(null))
                .flatMap(result -> result == null ? Stream.empty() : result.refusal().stream())
                .map(Rejection::reason)
                .toList();
    }

    private static Receipt receipt(CompletableFuture<SubmitResult> result) {
        return result.join().receiptOrThrow();
    }

    @Test
    void overloadRejectsTheFlooderAloneAndTheOthersGoFirst() {
        try (SharedLedger network = new SharedLedger(MempoolLimits.DEFAULT)) {
            network.pause();
            List<CompletableFuture<SubmitResult>> flood = flood(network, 1_500, 0, SMALL);
            assertThat(rejections(flood)).containsOnly(Reason.BUSY);
            assertThat(network.ledger.health().describe()).doesNotContain("breda");

            List<CompletableFuture<SubmitResult>> honest = new ArrayList<>();
            for (int lane = 0; lane < 20; lane++) {
                honest.add(submit(network, BREDA, lane, 0, SMALL));
            }
            CompletableFuture<SubmitResult> stop = submit(network, ASSEN_OFFICER, 0, 0, stopBy("assen"));
            awaitAdmission(network);
            network.resume();

            assertThat(receipt(stop).index()).as("even the flooder's own").isZero();
            long firstOfFlood = flood.stream()
                    .filter(result -> result.join() instanceof SubmitResult.Final)
                    .mapToLong(result -> receipt(result).height())
                    .min()
                    .orElseThrow();
            assertThat(receipt(stop).height()).isEqualTo(firstOfFlood);
            assertThat(honest).allMatch(result -> receipt(result).succeeded());
            assertThat(receipt(honest.get(0)).height()).isLessThanOrEqualTo(firstOfFlood + 1);
        }
    }

    @Test
    void aFullMempoolAdmitsAnotherOrganisationAndAnEmergencyStop() {
        try (SharedLedger network = new SharedLedger(SMALL_POOL)) {
            network.pause();
            List<CompletableFuture<SubmitResult>> flood = flood(network, 200, 0, SMALL);
            assertThat(rejections(flood)).hasSizeGreaterThanOrEqualTo(100).containsOnly(Reason.POOL_FULL);

            List<CompletableFuture<SubmitResult>> honest = new ArrayList<>();
            for (int lane = 0; lane < 24; lane++) {
                honest.add(submit(network, BREDA, lane, 0, SMALL));
            }
            honest.add(submit(network, BREDA_OFFICER, 0, 0, stopBy("breda")));
            awaitAdmission(network);
            network.resume();

            assertThat(honest).allMatch(result -> receipt(result).succeeded());
        }
    }

    @Test
    void parkedTransactionsUseOnlyTheirOrganisationsCapacityAndHealthReportsIt() {
        try (SharedLedger network = new SharedLedger(SMALL_POOL)) {
            List<CompletableFuture<SubmitResult>> parked = new ArrayList<>();
            for (int i = 0; i < 200; i++) {
                parked.add(network.submit(ASSEN + i % CLERKS, i / CLERKS, 1, SMALL));
            }
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> rejections(parked).size() == 200 - 12);
            assertThat(network.ledger.health().describe()).contains("rejects some calls of \"assen\"");

            CompletableFuture<SubmitResult> early = network.submit(BREDA, 0, 1, SMALL);
            assertThat(receipt(network.submit(BREDA, 0, 0, SMALL)).succeeded()).isTrue();
            assertThat(receipt(early).succeeded()).isTrue();
            assertThat(receipt(network.submit(ASSEN, 900, 0, SMALL)).succeeded())
                    .as("a ready call of the same organisation")
                    .isTrue();
        }
    }

    @Test
    void largeCallsOfOneOrganisationLeaveBytesOfEachBlockToOthers() {
        try (SharedLedger network = new SharedLedger(MempoolLimits.DEFAULT)) {
            assertHonestCallOvertakes(network, 200, new Shelf.Fail(bytes(20_000)));
        }
    }

    @Test
    void expensiveCallsOfOneOrganisationLeaveResourceUnitsOfEachBlockToOthers() {
        try (SharedLedger network = new SharedLedger(MempoolLimits.DEFAULT)) {
            assertHonestCallOvertakes(network, 12, new Shelf.Browse(90_000));
        }
    }

    private void assertHonestCallOvertakes(SharedLedger network, int count, Call<?> heavy) {
        network.pause();
        List<CompletableFuture<SubmitResult>> flood = flood(network, count, 0, heavy);
        CompletableFuture<SubmitResult> last = submit(network, BREDA, 0, 0, SMALL);
        awaitAdmission(network);
        network.resume();

        Receipt honest = receipt(last);
        assertThat(flood.stream().map(SharedCapacityTest::receipt))
                .filteredOn(other -> other.height() < honest.height()
                        || (other.height() == honest.height() && other.index() < honest.index()))
                .hasSizeLessThanOrEqualTo(2);
    }

    @Test
    void aForgedCopyOfAPendingCallDoesNotFreeItsLane() {
        try (SharedLedger network = new SharedLedger(MempoolLimits.DEFAULT)) {
            network.pause();
            ContractCodec codec = network.ledger.state().codec(Shelf.Take.class);
            Supplier<SignedTransaction> next = () -> network.as(ASSEN)
                    .withValidity(Duration.ofMinutes(10))
                    .signTransaction(codec.id(), codec.encode(SMALL))
                    .join();
            Transaction pending = next.get().body();
            SignedTransaction forged = TransactionCodec.sign(pending, List.of(MockSigner.numbered(BREDA)));

            assertThat(network.ledger.relayForOutcome(forged, "forger").join().refusal())
                    .isPresent();

            assertThat(next.get().body().lane()).isNotEqualTo(pending.lane());
        }
    }

    @Test
    void repeatingAParkedTransactionDoesNotFillTheMemoryWithWaiters() {
        try (SharedLedger network = new SharedLedger(MempoolLimits.DEFAULT)) {
            SignedTransaction parked =
                    network.sign(ASSEN, 0, 1, SMALL, Instant.now().plusSeconds(600));
            List<CompletableFuture<SubmitResult>> copies = new ArrayList<>();
            for (int i = 0; i < 1_100; i++) {
                copies.add(network.ledger.submitForOutcome(parked));
            }
            assertThat(rejections(copies)).hasSizeGreaterThanOrEqualTo(100).containsOnly(Reason.BUSY);
        }
    }
}
