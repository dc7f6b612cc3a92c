package org.tallystick.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.tallystick.node.TestHost.awaitWithTimeout;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.GenesisFile;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerService;
import org.tallystick.api.bootstrap.LedgerBuilder;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.model.Genesis;
import org.tallystick.node.internal.tenant.HostExecutors;
import org.tallystick.node.internal.tenant.HostLink;
import org.tallystick.node.internal.tenant.HostTls;
import org.tallystick.node.internal.tenant.TenantRecord;
import org.tallystick.node.internal.tenant.TenantRecord.Stage;
import org.tallystick.node.internal.tenant.TenantRegistry;
import org.tallystick.support.AtomicFiles;

/** The rounds of a host, which the test starts and dates itself. */
@Tag("slow")
class TenantReconcilerTest {
    @TempDir
    private static Path directory;

    private static TestHost us;
    private static HostTls tls;

    private final HostExecutors threads = new HostExecutors();
    private final CompletableFuture<Void> endOfTest = new CompletableFuture<>();
    private volatile BiConsumer<String, LedgerBuilder> beforeOpening;
    private TenantRegistry register;
    private SharedResources resources;
    private Tenants tenants;
    private TenantReconciler maintenance;

    @BeforeAll
    static void makeKeys() {
        us = TestHost.withNewKeys(directory, Map.of());
        tls = new HostTls(us.settings.identity().nodeKey(), us.settings.secret(Setting.PASSPHRASE_FILE));
    }

    @AfterAll
    static void closeKeys() {
        us.close();
    }

    @BeforeEach
    void assemble() throws IOException {
        register = TenantRegistry.open(us.settings.file("register"), "");
        resources = new SharedResources(
                us.settings,
                new SharedResources.Additions(
                        List.of(), Optional.empty(), List.of((name, node) -> beforeOpening.accept(name, node))));
        tenants = new Tenants(us.settings, register, resources);
        tenants.files().prepare(register);
        TenantMigrationSender moves = new TenantMigrationSender(tenants, new HostLink(tls, "us"));
        maintenance = new TenantReconciler(tenants, moves, threads);
    }

    @AfterEach
    void takeApart() throws IOException {
        endOfTest.cancel(false);
        maintenance.closeTenants();
        threads.close();
        resources.close();
        register.close();
        AtomicFiles.deleteTree(us.settings.file("register"));
        AtomicFiles.deleteTree(us.settings.file("tenants"));
    }

    private TenantRecord record(String name, Stage stage) throws IOException {
        Genesis genesis = us.template().genesis(name, List.of("us"));
        GenesisFile.save(Files.createDirectory(us.directoryOf(name)).resolve("genesis.json"), genesis);
        TenantRecord tenant = new TenantRecord(GenesisCodec.chainId(genesis), name, stage, 0, register.self(), false);
        register.put(tenant);
        return tenant;
    }

    /** Runs rounds an hour from now, when every pause is over. */
    private void roundsUntil(Callable<Boolean> condition) {
        awaitWithTimeout().until(() -> {
            maintenance.round(System.nanoTime() + Duration.ofHours(1).toNanos());
            return condition.call();
        });
    }

    private void anotherTenantIsLookedAfter() throws IOException {
        record("last", Stage.DESTROYING);
        roundsUntil(() -> register.named("last").isEmpty());
        assertThat(us.directoryOf("last")).doesNotExist();
    }

    @Test
    void tenantsThatHangInAllThreadsWhileTheyOpenHoldUpNoOtherAndAreNotOpenedTwice() throws IOException {
        AtomicInteger hanging = new AtomicInteger();
        beforeOpening = (name, node) -> {
            hanging.incrementAndGet();
            endOfTest.join();
        };
        for (int number = 0; number < TenantReconciler.PARALLEL_OPENINGS; number++) {
            record("hanging-" + number, Stage.HERE);
        }
        roundsUntil(() -> hanging.get() == TenantReconciler.PARALLEL_OPENINGS);

        anotherTenantIsLookedAfter();

        assertThat(hanging).hasValue(TenantReconciler.PARALLEL_OPENINGS);
    }

    @Test
    void aTenantThatFailsToOpenIsTriedAgainOnlyAfterItsPause() throws IOException {
        AtomicInteger attempts = new AtomicInteger();
        beforeOpening = (name, node) -> {
            throw new AssertionError("attempt " + attempts.incrementAndGet());
        };
        record("failing", Stage.HERE);
        TenantSlot slot = tenants.slot("failing");
        long before = System.nanoTime();
        maintenance.round(before);
        awaitWithTimeout().until(() -> !slot.isQueued.get());

        maintenance.round(before);

        assertThat(slot.isQueued).isFalse();
        assertThat(slot.problem()).contains("attempt 1");
        roundsUntil(() -> attempts.get() > 1);
    }

    @Test
    void aServiceThatThrowsForItsWarningsIsAWarningOfItsTenantAndStopsNoRound() throws IOException {
        Thread test = Thread.currentThread();
        beforeOpening = (name, node) -> node.service(new LedgerService() {
            @Override
            public void start(Ledger ledger) {}

            @Override
            public List<String> warnings() {
                if (Thread.currentThread().equals(test)) {
                    throw new IllegalStateException("a faulty service");
                }
                return List.of();
            }

            @Override
            public void close() {}
        });
        record("faulty", Stage.HERE);
        TenantSlot slot = tenants.slot("faulty");
        roundsUntil(() -> slot.health().filter(Health::isRunning).isPresent());
        awaitWithTimeout().until(() -> !slot.isQueued.get());
        record("last", Stage.DESTROYING);

        // Services are polled only while the node is running, and on a busy machine it may briefly report a stall.
        awaitWithTimeout().pollInSameThread().untilAsserted(() -> {
            maintenance.round(System.nanoTime() + Duration.ofHours(1).toNanos());

            assertThat(register.named("last")).isEmpty();
            assertThat(slot.health().filter(Health::isRunning).toString())
                    .contains("cannot be read because of java.lang.IllegalStateException");
        });
    }

    @Test
    void aDestructionWaitsForTheVolumeOfTheStore() throws IOException {
        TenantRecord tenant = record("gone", Stage.DESTROYING);
        Files.createFile(us.directoryOf("gone").resolve("store.witness"));
        Path store = Files.createDirectory(us.directoryOf("gone").resolve("store"));

        assertThatThrownBy(() -> tenants.change("gone", tenants::reconcile)).hasMessageContaining("mount its volume");
        assertThat(register.named("gone")).contains(tenant);

        Files.writeString(store.resolve("votes"), "cast");
        tenants.change("gone", tenants::reconcile);
        assertThat(register.named("gone")).isEmpty();
        assertThat(us.directoryOf("gone")).doesNotExist();
    }

    @Test
    void aRecordThatCouldNotBeWrittenIsNoWarningOnceItCanBeRead() throws IOException {
        TenantRecord away = record("away", Stage.AWAY);
        AtomicFiles.deleteTree(us.directoryOf("away"));
        Path obstacle = us.settings.file("register").resolve(away.chain().toHex() + ".json.draft");
        Files.createDirectories(obstacle.resolve("in the way"));
        assertThatIOException().isThrownBy(() -> register.put(away.in(Stage.HERE)));

        maintenance.round(System.nanoTime());

        assertThat(maintenance.warnings()).isEmpty();
        assertThat(register.of(away.chain())).contains(away);
    }
}
