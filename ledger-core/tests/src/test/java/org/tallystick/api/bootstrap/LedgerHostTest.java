package org.tallystick.api.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.api.AccountClient;
import org.tallystick.api.CallResult;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerService;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.Identity;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.model.Amount;
import org.tallystick.model.Genesis;
import org.tallystick.model.LedgerException;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.testkit.node.NoTransport;
import org.tallystick.testkit.node.SequencerEngine;
import org.tallystick.testkit.store.InMemoryStorage;

@Tag("slow")
class LedgerHostTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final long MEMORY = 64 << 20;
    private static final Identity IDENTITY = Identity.of(key(1), Optional.of(key(2)));

    private final LedgerHost host =
            LedgerHost.of(LedgerHost.Limits.defaults().withThreads(64).withMemory(MEMORY));

    @AfterEach
    void close() {
        host.close();
    }

    private static PrivateKey key(int number) {
        return PrivateKey.fromSeed(Arrays.copyOf(new byte[] {(byte) number}, PrivateKey.SEED_SIZE));
    }

    private LedgerBuilder tenant(String name) {
        Genesis genesis = Genesis.builder(name, "sequencer", Instant.parse("2020-01-01T00:00:00Z"))
                .validator(IDENTITY.validator("alone"))
                .contract(TokenContract.ID, TokenContract.VERSION)
                .build();
        return new LedgerBuilder()
                .host(host)
                .genesis(genesis)
                .identity(IDENTITY)
                .storage(new InMemoryStorage())
                .transport(new NoTransport())
                .engine(new SequencerEngine());
    }

    private static void assertWorks(Ledger ledger) {
        AccountClient account = ledger.account(key(3));
        assertThat(account.call(new TokenContract.Issue("EUR", account.id(), Amount.of(1)))
                        .thenAccept(CallResult::value))
                .succeedsWithin(TIMEOUT);
    }

    private static double metric(Ledger ledger, String name) {
        return ledger.operations().metrics().series().stream()
                .filter(series -> series.family().equals("tallystick_tenant_" + name))
                .findFirst()
                .orElseThrow()
                .value();
    }

    @Test
    void closingATenantLeavesTheOthersRunning() {
        Ledger first = tenant("first").open();
        Ledger second = tenant("second").open();
        assertWorks(first);
        assertThat(second.head().height()).isZero();

        first.close();

        assertWorks(second);
        assertThat(metric(second, "memory_limit_bytes")).isEqualTo(MEMORY);
        await().atMost(TIMEOUT).until(() -> metric(second, "processor_seconds_total") > 0);
    }

    @Test
    void aTenantThatCannotBeOpenedLeavesItsShare() {
        Ledger other = tenant("other").open();
        LedgerService failing = new LedgerService() {
            @Override
            public void start(Ledger ledger) {
                throw new IllegalStateException("made for the test");
            }

            @Override
            public void close() {}
        };
        assertThatThrownBy(tenant("failing").service(failing)::open).hasMessage("made for the test");

        assertThat(metric(other, "memory_limit_bytes")).isEqualTo(MEMORY);
        assertWorks(other);
    }

    @Test
    void closingTheHostClosesItsTenantsAndEndsItsThreads() {
        Ledger ledger = tenant("open").open();
        NodeRuntime forgotten = ledger.operations().newRuntime("service");
        Thread ofService = threadOf(forgotten);
        Thread ofHost = threadOf(host.newRuntime("port"));

        host.close();

        assertThat(ledger.health().state()).isEqualTo(Health.State.CLOSED);
        assertThat(ofService.isAlive() || ofHost.isAlive()).isFalse();
        assertThatThrownBy(tenant("late")::open)
                .isInstanceOf(LedgerException.class)
                .hasMessageContaining("host is closed");
    }

    @Test
    void aFailedTaskOfASharedComponentIsAWarningOfEveryTenant() {
        List<Ledger> ledgers = List.of(tenant("first").open(), tenant("second").open());

        host.newRuntime("port").serial("task").execute(() -> {
            throw new StackOverflowError();
        });

        await().atMost(Duration.ofSeconds(20))
                .untilAsserted(() -> assertThat(ledgers)
                        .allSatisfy(
                                ledger -> assertThat(ledger.health().toString()).contains("StackOverflowError")));
    }

    private static Thread threadOf(NodeRuntime runtime) {
        return CompletableFuture.supplyAsync(Thread::currentThread, runtime.serial("task"))
                .join();
    }

    @Test
    void limitsOutOfBoundsAreRejected() {
        LedgerHost.Limits limits = host.limits();
        assertThatThrownBy(() -> limits.withThreads(63)).hasMessageContaining("64 to 32768");
        assertThatThrownBy(() -> limits.withProcessors(0)).hasMessageContaining("1 to 1024");
        assertThatThrownBy(() -> limits.withMemory(1 << 20)).hasMessageContaining("16 MiB");
    }

    @Test
    void onlyALedgerWithAServiceThatReadsChangesRetainsThem() {
        record IdleService(boolean readsStateChanges) implements LedgerService {
            @Override
            public void start(Ledger ledger) {}

            @Override
            public void close() {}
        }
        Ledger read = tenant("read").service(new IdleService(true)).open();
        Ledger unread = tenant("unread").service(new IdleService(false)).open();
        assertWorks(read);
        assertWorks(unread);

        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(read.state().changes(read.head().height(), 1))
                        .hasValueSatisfying(blocks -> assertThat(blocks).hasSize(1)));
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(unread.state().changes(1, 1)).isEmpty());
    }

    @Test
    void aServiceWhoseWarningsFailIsANoticeAndHidesNoOthers() {
        record WarningService(Supplier<List<String>> source) implements LedgerService {
            @Override
            public void start(Ledger ledger) {}

            @Override
            public List<String> warnings() {
                return source.get();
            }

            @Override
            public void close() {}
        }
        Ledger ledger = tenant("warned")
                .service(new WarningService(() -> {
                    throw new StackOverflowError("a secret");
                }))
                .service(new WarningService(() -> List.of("The disk is full.")))
                .open();
        assertWorks(ledger);

        await().atMost(TIMEOUT).until(() -> ledger.health().isRunning());
        assertThat(ledger.health().describe())
                .contains("WarningService cannot be read", "StackOverflowError", "The disk is full.")
                .doesNotContain("secret");
    }
}
