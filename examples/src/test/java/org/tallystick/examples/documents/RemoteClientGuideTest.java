package org.tallystick.examples.documents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.Tallystick;
import org.tallystick.TallystickBuilder;
import org.tallystick.api.AccountClient;
import org.tallystick.api.CallResult;
import org.tallystick.api.ChainCursor;
import org.tallystick.api.EventSubscription;
import org.tallystick.api.LedgerClient;
import org.tallystick.api.TrustFile;
import org.tallystick.client.RemoteLedger;
import org.tallystick.codec.AccountCodec;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.examples.quickstart.Guestbook;
import org.tallystick.model.AccountId;

/** Runs the code of {@code start/java-client.md}. */
@Tag("slow")
@Timeout(120)
class RemoteClientGuideTest {
    @TempDir
    private Path directory;

    private final PrivateKey key = PrivateKey.generate(new SecureRandom());

    private final AccountId account = AccountCodec.idOf(key.publicKey());

    private TallystickBuilder newNode() {
        return Tallystick.builder(directory).contracts(new Guestbook()).gateway("127.0.0.1:0");
    }

    private RemoteLedger connect(Tallystick node) {
        return RemoteLedger.builder(node.chainId())
                .gateways(node.gatewayUri().orElseThrow().toString())
                .signIn(key)
                .connect();
    }

    @Test
    void theGuideRunsAgainstAGateway() throws Exception {
        try (Tallystick node = newNode().open()) {
            assertThatThrownBy(() -> connect(node)).hasMessageContaining("tallystick admit " + account);

            node.admitWithReadAccess(account).join();

            String address = node.gatewayUri().orElseThrow().toString();
            Path trustFile = directory.resolve("received.json");
            node.trust().save(trustFile);
            call(trustFile, address, address);
            try (RemoteLedger ledger = connect(node)) {
                subscribe(ledger);
                writeOnce(node, ledger);
                readLatest(ledger);
                readAfter(node, ledger);
            }
        }
    }

    @Test
    void anAccountThatIsOnlyAdmittedWritesAndCannotRead() {
        try (Tallystick node = newNode().open()) {
            node.admit(account).join();

            try (RemoteLedger ledger = connect(node)) {
                assertThat(ledger.account(key)
                                .call(new Guestbook.Write("Hello"))
                                .join()
                                .value())
                        .isOne();
                assertThatThrownBy(ledger.query(new Guestbook.Read(0))::join)
                        .hasMessageContaining("tallystick admit " + account + " --read");

                node.admitWithReadAccess(account).join();
                assertThat(ledger.query(new Guestbook.Read(0)).join()).hasSize(1);
            }
        }
    }

    @Test
    void aListedReaderStoresNothingUntilItIsAdmitted() {
        try (Tallystick node =
                        newNode().setting("gateway.readers", account.toString()).open();
                RemoteLedger ledger = connect(node)) {
            for (PrivateKey sender : List.of(key, PrivateKey.generate(new SecureRandom()))) {
                AccountClient client = ledger.account(sender);
                assertThatThrownBy(client.call(new Guestbook.Write("Hello"))::join)
                        .hasMessageContainingAll("NOT_ADMITTED", "tallystick admit " + client.id(), "Tallystick.admit");
            }
            assertThat(ledger.query(new Guestbook.Read(0)).join()).isEmpty();

            node.admit(account).join();
            assertThat(ledger.account(key)
                            .call(new Guestbook.Write("Again"))
                            .join()
                            .receipt()
                            .succeeded())
                    .isTrue();
        }
    }

    private void call(Path trustFile, String first, String second) {
        try (LedgerClient ledger = RemoteLedger.builder(TrustFile.load(trustFile))
                .gateways(first, second)
                .signIn(key)
                .connect()) {
            long number = ledger.account(key)
                    .call(new Guestbook.Write("Hello"))
                    .join()
                    .value();
            List<Guestbook.Entry> entries =
                    ledger.query(new Guestbook.Read(number - 1)).join();
            entries.forEach(System.out::println);
        }
    }

    private void writeOnce(Tallystick node, LedgerClient ledger) {
        AccountClient account = ledger.account(PrivateKey.generate(new SecureRandom()));
        node.admit(account.id()).join();
        long visitId = 7;

        CallResult<Long> result = account.withIdempotencyKey("visit-" + visitId)
                .call(new Guestbook.Write("Once"))
                .join();

        assertThat(result.value()).isEqualTo(2);
    }

    private void readLatest(LedgerClient ledger) {
        ledger.readBarrier().join();
        List<Guestbook.Entry> entries = ledger.query(new Guestbook.Read(0)).join();

        assertThat(entries).hasSize(2);
    }

    private void readAfter(LedgerClient writer, LedgerClient reader) {
        String token = writer.positionToken().join();
        reader.awaitPosition(token).join();

        assertThat(reader.query(new Guestbook.Read(0)).join()).hasSize(2);
    }

    private void subscribe(LedgerClient ledger) {
        CompletableFuture<Long> stored = new CompletableFuture<>();
        BiConsumer<Guestbook.Written, ChainCursor> store = (written, next) -> stored.complete(written.number());
        ChainCursor position = ChainCursor.START;

        EventSubscription subscription = ledger.subscribe(
                Guestbook.Written.class,
                position,
                event -> store.accept(event.event(), event.at().next()));

        assertThat(stored.join()).isOne();
        subscription.close();
    }
}
