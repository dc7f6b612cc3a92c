package org.tallystick.internal.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.api.SubmitResult;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.internal.common.runtime.HostBudget;
import org.tallystick.internal.common.runtime.SystemRuntime;
import org.tallystick.internal.node.tenant.HostResources;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.TokenCalls;
import org.tallystick.testkit.node.SoloLedger;

/** The test moves the clock by which tenants become idle. */
@Tag("slow")
class TenantMemoryTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final AtomicLong now = new AtomicLong();
    private final HostResources host = HostResources.of(HostBudget.shared(2, 64, 16 << 20, now::get));
    private final Ledger ledger = host.open(
            SystemRuntime.CLOCK, runtimes -> new SoloLedger().runtime(runtimes).open());

    @AfterEach
    void close() {
        host.close();
    }

    private double heldBytes() {
        return ledger.operations().metrics().series().stream()
                .filter(series -> series.family().equals("tallystick_tenant_memory_bytes"))
                .findFirst()
                .orElseThrow()
                .value();
    }

    private void issue(int from, int to) {
        AccountClient account = ledger.account(MockSigner.numbered(1));
        List<CompletableFuture<SubmitResult>> calls = IntStream.range(from, to)
                .mapToObj(number ->
                        account.callForOutcome(TokenContract.ID, TokenCalls.issue("T" + number, account.id(), 1)))
                .toList();
        calls.forEach(
                call -> assertThat(call.thenApply(SubmitResult::resultOrThrow)).succeedsWithin(TIMEOUT));
    }

    @Test
    void anIdleTenantEmptiesItsCachesAndFillsThemAgain() {
        issue(0, 100);
        await().atMost(TIMEOUT).until(() -> heldBytes() > 10_000);

        await().atMost(TIMEOUT).until(() -> {
            now.addAndGet(Duration.ofSeconds(5).toNanos());
            return heldBytes() == 0;
        });

        now.addAndGet(Duration.ofSeconds(1).toNanos());
        issue(100, 200);
        await().atMost(TIMEOUT).until(() -> heldBytes() > 0);
    }
}
