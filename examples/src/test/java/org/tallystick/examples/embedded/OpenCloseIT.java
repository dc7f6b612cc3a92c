package org.tallystick.examples.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.consensus.poa.PoaEngine;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.Identity;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.model.LedgerException;
import org.tallystick.node.cluster.LocalCluster;
import org.tallystick.p2p.NettyTransport;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.spi.transport.TransportException;
import org.tallystick.storage.rocksdb.RocksDbStorage;
import org.tallystick.testkit.TokenCalls;

@Timeout(180)
@Tag("own-jvm") // it counts all threads, files and memory
class OpenCloseIT {
    private static final int ROUNDS = 80;
    private static final int WARM_UP = 45; // until the JVM has compiled what is used most

    @TempDir
    private Path directory;

    private LocalCluster alone;

    @BeforeEach
    void createNetwork() {
        alone = TokenLedger.in(directory).validators(1).create();
    }

    @AfterEach
    void close() {
        alone.close();
    }

    private static Set<String> threads() {
        return Thread.getAllStackTraces().keySet().stream()
                .map(Thread::getName)
                .filter(name -> name.startsWith("tallystick"))
                .collect(Collectors.toSet());
    }

    private static long openFiles() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("/proc/self/fd"))) {
            return files.count();
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void openingAndClosingLeavesNothing() throws Exception {
        PrivateKey key = PrivateKey.generate(new SecureRandom());
        long filesBefore = 0;
        long memoryBefore = 0;
        for (int round = 0; round < ROUNDS; round++) {
            try (Ledger ledger = alone.builder(0).open()) {
                AccountClient account = ledger.account(key);
                assertThat(account.callForOutcome(TokenContract.ID, TokenCalls.issue("EUR", account.id(), 1))
                                .get(20, TimeUnit.SECONDS)
                                .receiptOrThrow()
                                .succeeded())
                        .isTrue();
                assertThat(ledger.head().height()).isGreaterThanOrEqualTo(round + 1L);
            }
            assertThat(threads()).isEmpty();
            if (round == WARM_UP) {
                filesBefore = openFiles();
                memoryBefore = ProcessMemory.keptKb();
            }
        }
        assertThat(openFiles()).isLessThanOrEqualTo(filesBefore + 2);
        assertThat(ProcessMemory.keptKb() - memoryBefore)
                .as("native and heap memory kept by %d more rounds, in KiB", ROUNDS - WARM_UP)
                .isLessThan(48 << 10);
    }

    @Test
    void callbackThatBlocksKeepsNeitherPortNorStoreAndIsNamed() throws Exception {
        CountDownLatch released = new CountDownLatch(1);
        PrintStream before = System.err;
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        System.setErr(new PrintStream(log, true, StandardCharsets.UTF_8)); // to which slf4j-simple writes
        try {
            Ledger ledger = alone.builder(0).open();
            CompletableFuture<Void> blocked = new CompletableFuture<>();
            ledger.chain().subscribe(0, block -> {
                blocked.complete(null);
                try {
                    released.await();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            });
            blocked.get(10, TimeUnit.SECONDS);
            int port = Integer.parseInt(ledger.operations().listenAddress().split(":")[1]);
            long begun = System.nanoTime();
            ledger.close();
            assertThat(Duration.ofNanos(System.nanoTime() - begun)).isLessThan(Duration.ofSeconds(2));
            alone.builder(0)
                    .transport(NettyTransport.listen("127.0.0.1", port))
                    .open()
                    .close();
            assertThat(released.getCount()).isEqualTo(1);
            assertThat(log.toString(StandardCharsets.UTF_8))
                    .contains("a callback of the application has not returned", "OpenCloseIT.lambda");
        } finally {
            System.setErr(before);
            released.countDown();
        }
        await().atMost(Duration.ofSeconds(10)).until(() -> threads().isEmpty());
    }

    @Test
    void portInUseIsNamedAndNothingStaysOpen() throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, java.net.InetAddress.getLoopbackAddress())) {
            assertThatThrownBy(() -> alone.builder(0)
                            .transport(NettyTransport.listen("127.0.0.1", taken.getLocalPort()))
                            .open())
                    .isInstanceOf(TransportException.class)
                    .hasMessageContaining(String.valueOf(taken.getLocalPort()));
        }
        await().atMost(Duration.ofSeconds(10)).until(() -> threads().isEmpty());
        alone.builder(0).open().close(); // the directory was released
    }

    @Test
    void directoryOfAnotherChainIsRejectedAndLeftAsItIs() {
        alone.builder(0).open().close();
        try (LocalCluster other =
                TokenLedger.in(directory.resolve("other")).validators(1).create()) {
            assertThatThrownBy(() -> other.builder(0).storage(alone.storage(0)).open())
                    .isInstanceOfSatisfying(
                            StorageException.class,
                            e -> assertThat(e.kind()).isEqualTo(StorageException.Kind.WRONG_CHAIN));
        }
        alone.builder(0).open().close();
    }

    @Test
    void secondNodeOnADirectoryIsRejected() {
        try (Ledger first = alone.builder(0).open()) {
            assertThatThrownBy(() -> alone.builder(0)
                            .transport(NettyTransport.listen("127.0.0.1", 0))
                            .open())
                    .isInstanceOfSatisfying(
                            StorageException.class, e -> assertThat(e.kind()).isEqualTo(StorageException.Kind.LOCKED));
            assertThat(first.head().height()).isZero();
        }
    }

    @Test
    void aNonMemberLearnsThatItIsNotAdmitted() {
        Identity nonMember = Identity.of(PrivateKey.generate(new SecureRandom()), java.util.Optional.empty());
        // Without governors, who could admit it later.
        try (LocalCluster fixed = TokenLedger.in(directory.resolve("poa"))
                .validators(1)
                .engine(new PoaEngine())
                .create()) {
            assertThatThrownBy(() -> fixed.builder(0)
                            .identity(nonMember)
                            .storage(RocksDbStorage.at(directory.resolve("stranger")))
                            .open())
                    .isInstanceOf(LedgerException.class)
                    .hasMessageContaining("does not admit");
        }
        assertThat(directory.resolve("stranger")).doesNotExist();
    }
}
