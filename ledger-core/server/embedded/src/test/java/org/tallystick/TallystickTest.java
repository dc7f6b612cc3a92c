package org.tallystick;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerClosedException;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.KeyFileException;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.SettingException;
import org.tallystick.node.cluster.ChildJvm;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.support.AtomicFiles;

/** The life of a ledger's directory. */
@Timeout(180)
@Tag("slow")
class TallystickTest {
    @TempDir
    private Path temporary;

    private Path home() {
        return temporary.resolve("a/ledger");
    }

    private static Hash issue(Tallystick ledger, String symbol) {
        return ledger.account()
                .callForOutcome(new TokenContract.Issue(symbol, ledger.account().id(), Amount.of(5)))
                .join()
                .resultOrThrow();
    }

    @Test
    void theDirectoryIgnoresItself(@TempDir Path project) {
        Tallystick.open(project.resolve("ledger")).close();

        assertThat(project.resolve("ledger/.gitignore")).content().endsWith("\n*\n");
    }

    @Test
    void aDirectoryKeepsItsLedgerPrivatelyAndForOneOwnerAtATime() throws Exception {
        Hash asset;
        AccountId owner;
        try (Tallystick ledger = Tallystick.open(home())) {
            assertThat(ledger.health().describe()).isEqualTo("The node is finalizing transactions.");
            asset = issue(ledger, "EUR");
            owner = ledger.account().id();
            ledger.keyValueStore("prices").put("lamp", "20").join();
            assertThat(ledger.config().governance().orElseThrow().find(owner)).isPresent();
            assertThat(ledger.operations().listenAddress()).startsWith("127.0.0.1:");
            assertThat(ledger.gatewayUri()).isEmpty();
            assertThatThrownBy(() -> Tallystick.open(home())).hasMessageContaining("another process");
            assertThatThrownBy(() -> ledger.addValidators(ledger.card())).hasMessageContaining(".listen(");
        }
        for (String name : List.of("", "node.p12", "account.p12", "recovery.p12", "passphrase", "store")) {
            assertThat(AtomicFiles.exposure(home().resolve(name))).as(name).isEmpty();
        }

        try (Tallystick ledger = Tallystick.open(home())) {
            assertThat(ledger.account().id()).isEqualTo(owner);
            assertThat(ledger.keyValueStore("prices").get("lamp").join()).isPresent();
            assertThat(ledger.query(new TokenContract.BalanceOf(asset, owner)).join())
                    .isEqualTo(Amount.of(5));
        }
        try (NodeSettings standalone = NodeSettings.load(home(), Map.of("TALLYSTICK_LISTEN", "127.0.0.1:0"));
                Ledger ledger = standalone.builder(List.of()).open()) {
            assertThat(standalone.client(ledger).id()).isEqualTo(owner);
            assertThat(ledger.head().height()).isPositive();
        }
    }

    /** Tries to open a directory for each line of its input, and responds with the outcome. */
    static final class SecondProcessMain {
        public static void main(String[] arguments) throws IOException {
            BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
            for (String directory = input.readLine(); directory != null; directory = input.readLine()) {
                try {
                    Tallystick.open(Path.of(directory)).close();
                    System.out.println("opened");
                } catch (StorageException e) {
                    System.out.println(e.getMessage());
                }
            }
        }
    }

    /** With POSIX locks, a failed attempt within the owning process could release its lock. */
    @Test
    void aSecondProcessIsToldThatTheDirectoryIsInUse() throws IOException {
        try (ChildJvm other = ChildJvm.command(SecondProcessMain.class).start()) {
            try (Tallystick ledger = Tallystick.open(home())) {
                assertThatThrownBy(() -> Tallystick.open(home())).isInstanceOf(StorageException.class);
                assertThat(other.ask(home().toString())).contains(home().toString(), "another process");
                issue(ledger, "EUR");
            }
            assertThat(other.ask(home().toString())).isEqualTo("opened");
        }
    }

    @Test
    void optionsReachTheGenesisTheKeysAndTheNode() throws Exception {
        List<String> customized = new ArrayList<>();
        TallystickBuilder builder = Tallystick.builder(home())
                .name("assen")
                .network("towns")
                .passphrase("secret".toCharArray())
                .gateway("127.0.0.1:0")
                .environment(Map.of("TALLYSTICK_GATEWAY_PUBLIC", "all", "TALLYSTICK_DIRECTORY", "elsewhere"))
                .genesis(genesis -> genesis.closedNetwork().timeZone(ZoneId.of("Europe/Amsterdam")))
                .customize(node -> customized.add("node"));
        try (Tallystick ledger = builder.open()) {
            issue(ledger, "EUR");
            assertThat(ledger.genesis().network()).isEqualTo("towns");
            assertThat(ledger.config().parameters().timeZone()).startsWith("<+01>");
            assertThat(ledger.card()).content().contains("assen");
            assertThat(customized).hasSize(1);
            HttpURLConnection http = (HttpURLConnection) ledger.gatewayUri()
                    .orElseThrow()
                    .resolve("/v1/genesis")
                    .toURL()
                    .openConnection();
            assertThat(http.getResponseCode()).isEqualTo(200);
            http.disconnect();
        }
        assertThat(home().resolve("passphrase")).doesNotExist();

        assertThatThrownBy(() -> Tallystick.open(home())).hasMessageContaining("need a passphrase");
        assertThatThrownBy(Tallystick.builder(home()).passphrase("wrong".toCharArray())::open)
                .isInstanceOf(KeyFileException.class);
        builder.open().close();
    }

    @Test
    void aWrongOptionCreatesNothing() {
        assertThatThrownBy(Tallystick.builder(home()).listen("30303")::open).hasMessageContaining("HOST:PORT");
        assertThatThrownBy(Tallystick.builder(home()).gateway("0.0.0.0:8640")::open)
                .hasMessageContaining("gateway.key-store");
        assertThatThrownBy(Tallystick.builder(home()).setting("keep-block", "300")::open)
                .isInstanceOf(SettingException.class)
                .hasMessageContaining("keep-blocks");
        assertThat(home()).doesNotExist();
    }

    @Test
    void anInterruptedCreationIsCompleted() throws IOException {
        TallystickBuilder interrupted = Tallystick.builder(home()).customize(node -> {
            throw new IllegalStateException("interrupted");
        });
        assertThatThrownBy(interrupted::open).hasMessage("interrupted");
        byte[] keys = Files.readAllBytes(home().resolve("node.p12"));
        for (String name : List.of("genesis.json", "card.json", "recovery.p12", "account.p12")) {
            Files.delete(home().resolve(name));
            assertThatThrownBy(interrupted::open).hasMessage("interrupted");
            Files.delete(home().resolve("genesis.json"));
            Files.writeString(home().resolve("genesis.json.draft"), "{\"netw");
            assertThatThrownBy(interrupted::open).hasMessage("interrupted");
        }
        Files.delete(home().resolve("genesis.json"));

        try (Tallystick ledger = Tallystick.open(home())) {
            issue(ledger, "EUR");
        }
        assertThat(home().resolve("node.p12")).hasBinaryContent(keys);
    }

    @Test
    void lostFilesAreNeverReplacedSilentlyAndBothRemediesWork() throws IOException {
        try (Tallystick ledger = Tallystick.open(home())) {
            issue(ledger, "EUR");
        }
        for (String name : List.of("genesis.json", "node.p12")) {
            Files.move(home().resolve(name), temporary.resolve(name));
            assertThat(lossOf(Tallystick.builder(home()))).contains(name + " is missing");
            Files.move(temporary.resolve(name), home().resolve(name));
        }

        AtomicFiles.deleteTree(home().resolve("store"));
        TallystickBuilder builder = Tallystick.builder(home());
        for (String finding : List.of("there is none now", "does not vote")) {
            String message = lossOf(builder);
            assertThat(message).contains(finding);
            builder.setting("declare-loss", message.replaceFirst("(?s).*\"declare-loss\", \"(\\w+)\".*", "$1"));
        }
        try (Tallystick ledger = builder.open()) {
            issue(ledger, "EUR");
        }

        AtomicFiles.deleteTree(home());
        try (Tallystick ledger = Tallystick.open(home())) {
            issue(ledger, "EUR");
        }
    }

    private String lossOf(TallystickBuilder builder) {
        Throwable thrown = catchThrowable(builder::open);
        assertThat(thrown)
                .isInstanceOf(StorageException.class)
                .hasMessageEndingWith("delete the whole directory " + home());
        return thrown.getMessage();
    }

    @Test
    void closingFailsAPendingChangeAndLeavesNoThread() throws IOException {
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        Tallystick ledger = Tallystick.builder(home()).listen("localhost:0").open();
        CompletableFuture<Void> growth;
        try (ledger) {
            Path absent = temporary.resolve("absent");
            Tallystick.open(absent).close();
            growth = ledger.addValidators(absent.resolve("card.json"));
        }

        assertThatThrownBy(growth::join).hasCauseInstanceOf(LedgerClosedException.class);
        ledger.close();
        assertThat(home().resolve("tallystick.properties")).content().contains("listen=localhost:0");
        await().untilAsserted(() -> assertThat(Thread.getAllStackTraces().keySet())
                .filteredOn(thread -> !before.contains(thread))
                .noneMatch(thread -> thread.getName().contains("governance")));
    }

    /** A default method that the node overrides would otherwise behave differently here. */
    @Test
    void everyMethodThatTheNodeImplementsIsForwarded() throws ClassNotFoundException {
        Class<?> node = Class.forName("org.tallystick.internal.node.LedgerNode");
        assertThat(overriddenBy(Tallystick.class)).containsAll(overriddenBy(node));
    }

    private static List<String> overriddenBy(Class<?> type) {
        return Stream.of(type.getMethods())
                .filter(method -> method.getDeclaringClass() == type)
                .map(method -> method.getName() + List.of(method.getParameterTypes()))
                .toList();
    }
}
