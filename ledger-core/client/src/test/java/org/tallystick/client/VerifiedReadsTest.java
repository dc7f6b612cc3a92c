package org.tallystick.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.fixtures.Town.FAMILY;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tallystick.api.AppendOnlyLog;
import org.tallystick.api.KeyValueStore;
import org.tallystick.api.LedgerClient;
import org.tallystick.api.ProofRequest;
import org.tallystick.api.ProofResult;
import org.tallystick.api.TrustFile;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.store.KeyValue;
import org.tallystick.contract.store.KeyValueContract;
import org.tallystick.contract.store.LogContract;
import org.tallystick.fixtures.Grants;
import org.tallystick.fixtures.Town;
import org.tallystick.internal.client.remote.WireCodec;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.proof.Checkpoint;
import org.tallystick.proof.KeyValueProof;
import org.tallystick.proof.LightClient;
import org.tallystick.proof.LogExport;
import org.tallystick.proof.Proof;
import org.tallystick.proof.VerificationResult.Verified;

/** Reads of logs and stores hold although a gateway alters or replays them. */
class VerifiedReadsTest extends RemoteFixture {
    private static final KeyValueContract.Get STOCK = new KeyValueContract.Get("stock", "lamps");

    private FaultyProxy proxy;

    @BeforeEach
    void openWithStores() throws IOException {
        first.publicScope("");
        second.publicScope("");
        open(Town.node(directory, genesis -> genesis.contract(LogContract.ID, 1).contract(KeyValueContract.ID, 1)));
        proxy = proxy(first);
    }

    private static KeyValueStore stock(LedgerClient ledger) {
        return ledger.keyValueStore("stock").as(ledger.account(FAMILY));
    }

    private static String lamps(LedgerClient ledger) {
        return stock(ledger).get("lamps").join().orElseThrow().text();
    }

    private void actAsVersion010() {
        proxy.on("query-proofs", request -> {
            request.forwardsWithResult = false;
            request.pass();
        });
    }

    /** Replaces the text 125 with 999 in the proof, in the reported result, or in both. */
    private void alter(boolean inProof, boolean inResult) {
        FaultyProxy.Fault fault = request -> {
            String hex = request.forward().toHex();
            String real = Bytes.utf8("125").toHex();
            String lie = Bytes.utf8("999").toHex();
            StringBuilder forged = new StringBuilder(hex);
            if (inProof) {
                forged.replace(hex.indexOf(real), hex.indexOf(real) + real.length(), lie);
            }
            if (inResult) {
                forged.replace(hex.lastIndexOf(real), hex.lastIndexOf(real) + real.length(), lie);
            }
            request.respond(200, Bytes.fromHex(forged.toString()));
        };
        proxy.on("query-proofs", fault);
        proxy.on("queries", fault);
    }

    @Test
    void anAlteredAnswerIsRefusedAndTheNextGatewayIsAsked() {
        stock(node).put("lamps", "125").join();
        for (boolean[] where : new boolean[][] {{true, false}, {false, true}, {true, true}}) {
            alter(where[0], where[1]);

            assertThat(refusalOf(() -> lamps(connect(proxy.uri()))).reason()).isEqualTo("INVALID_RESPONSE");
            assertThat(lamps(connect(proxy.uri(), second.uri()))).isEqualTo("125");
        }
        assertThat(lamps(keep(builder(proxy.uri()).unverifiedReads().connect())))
                .isEqualTo("999");
    }

    @Test
    void stateFromBeforeAVerifiedReceiptIsRefused() {
        stock(node).put("lamps", "120").join();
        ProofResult old = node.prove(STOCK).join();
        RemoteLedger alone = connect(proxy.uri());
        RemoteLedger both = connect(proxy.uri(), second.uri());
        stock(both).put("lamps", "121").join();
        stock(alone).put("lamps", "125").join();
        proxy.on("proofs", request -> request.forge(out -> WireCodec.write(old, out)));
        proxy.on("query-proofs", request -> request.forge(out -> WireCodec.write(old, out)));

        for (CompletableFuture<?> read :
                List.of(stock(alone).get("lamps"), stock(alone).prove("lamps"), alone.prove(STOCK))) {
            assertThat(refusalOf(read::join)).hasMessageContaining("out of date");
        }
        KeyValueProof proof = stock(both).prove("lamps").join();
        assertThat(proof.verify(both.lightClient()).orElseThrow().text()).isEqualTo("125");
        assertThat(lamps(both)).isEqualTo("125");
    }

    @Test
    void aLedgerWithoutBlocksAnswersFromItsGenesis() {
        RemoteLedger client = connect(first.uri(), second.uri());

        assertThat(stock(client).get("lamps").join()).isEmpty();
        assertThat(client.log("orders").size().join()).isZero();
        assertThat(client.query(new GovernanceContract.Status()).join())
                .isEqualTo(node.query(new GovernanceContract.Status()).join());
        assertThat(node.head().height()).isZero();
    }

    @Test
    void aGatewayCannotFallBackToTheGenesis() {
        AtomicReference<Bytes> empty = new AtomicReference<>();
        RemoteLedger client = connect(proxy.uri(), second.uri());
        proxy.once("query-proofs", request -> {
            empty.set(request.forward());
            request.respond(200, empty.get());
        });
        assertThat(stock(client).get("lamps").join()).isEmpty();
        stock(client).put("lamps", "125").join();
        proxy.on("query-proofs", request -> request.respond(200, empty.get()));

        assertThat(lamps(client)).isEqualTo("125");
    }

    @Test
    void aPageShortensToFitAProof() throws ContractRevert {
        IntStream.range(0, 500)
                .mapToObj(index -> node.account(FAMILY).call(new LogContract.Append("orders", "entry")))
                .toList()
                .forEach(CompletableFuture::join);
        LogContract.Read all = new LogContract.Read("orders", 0, 500);
        LogContract.Page whole = node.query(all).join();
        LogContract.Page shorter = new LogContract.Page(whole.entries().subList(0, 450), Optional.of(450L));
        RemoteLedger client = connect(proxy.uri());

        assertThat(whole.entries()).hasSize(500);
        for (LedgerClient ledger : List.of(node, client)) {
            Proof proof = ledger.prove(all).join().resultOrThrow();
            assertThat(((Verified) ledger.lightClient().verify(proof)).answer(new LogContract(), all))
                    .isEqualTo(shorter);
        }
        assertThat(client.query(all).join()).isEqualTo(shorter);
        assertThat(client.log("orders").read(450, 500).join().entries()).hasSize(50);
        assertThat(client.log("orders").export(directory.resolve("orders"))).isEqualTo(500);
        assertThat(LogExport.verify("orders", directory.resolve("orders"), client.lightClient())
                        .to())
                .isEqualTo(500);
        refuseLongPagesAsVersion010();
        assertThat(client.query(all).join()).isEqualTo(shorter);
    }

    private void refuseLongPagesAsVersion010() {
        proxy.on("query-proofs", request -> {
            ProofRequest wanted = WireCodec.readProofRequest(CanonicalReader.of(request.body()));
            Bytes query = ((ProofRequest.Subject.AnswerTo) wanted.subject()).query();
            request.forwardsWithResult = false;
            if (((LogContract.Read) new LogContract().codec().query(query)).limit() == 500) {
                request.forge(out -> WireCodec.write(new ProofResult.Unknown("too many values"), out));
            } else {
                request.pass();
            }
        });
    }

    @Test
    void aFullPageOfAStoreIsProven() {
        IntStream.range(0, 600)
                .mapToObj(index -> stock(node).put("key" + index, "value"))
                .toList()
                .forEach(CompletableFuture::join);

        assertThat(stock(connect(first.uri())).list("", 500).join())
                .isEqualTo(stock(node).list("", 500).join());
    }

    @Test
    void aGatewayOfVersion010ServesVerifiedReads() {
        actAsVersion010();
        RemoteLedger client = connect(proxy.uri());
        assertThat(client.query(new Grants.Find(1)).join()).isEmpty();
        stock(node).put("lamps", "125").join();
        Town.call(node, grant(1));

        assertThat(lamps(client)).isEqualTo("125");
        assertThat(client.query(new Grants.Find(1)).join()).contains(grant(1));
        assertThat(client.query(new Grants.WhoAsks()).join()).contains(new AccountId(Hash.ZERO));
    }

    @Test
    void readsAreConcurrentAndAreLinkedWhenTheyReturnOutOfOrder() throws InterruptedException {
        int reads = 32;
        stock(node).put("lamps", "0").join();
        RemoteLedger client = connect(proxy.uri());
        lamps(client);
        Semaphore answered = new Semaphore(0);
        CountDownLatch release = new CountDownLatch(1);
        proxy.on("query-proofs", request -> {
            Bytes response = request.forward();
            answered.release();
            release.await();
            request.respond(200, response);
        });
        List<CompletableFuture<Optional<KeyValue>>> inFlight = new ArrayList<>();
        for (int i = 0; i < reads; i++) {
            stock(node).put("lamps", "" + i).join();
            inFlight.add(client.query(STOCK));
            answered.acquire();
        }
        release.countDown();

        for (int i = 0; i < reads; i++) {
            assertThat(inFlight.get(i).join().orElseThrow().text()).isEqualTo("" + i);
        }
        assertThat(client.trust().checkpoint().block()).isEqualTo(node.head().hash());
        assertThat(proxy.paths).filteredOn("proofs"::equals).hasSizeLessThan(reads / 4);
    }

    @Test
    void aClientWithOnlyAChainIdVerifiesEntriesAndHistoriesOfOneValidator() {
        AppendOnlyLog log = node.log("orders").as(node.account(FAMILY));
        Stream.of("a", "b", "c", "d").forEach(text -> log.append(text).join());
        RemoteLedger client = connect(first.uri());
        LightClient early = client.lightClient();
        log.append("e").join();
        Proof history = client.prove(ProofRequest.history(2)).join().resultOrThrow();
        log.append("f").join();

        assertThat(client.log("orders")
                        .prove(5)
                        .join()
                        .verify(client.lightClient())
                        .text())
                .isEqualTo("f");
        assertThat(early.verify(history)).isInstanceOf(Verified.class);
        assertThat(client.lightClient().verify(history)).isInstanceOf(Verified.class);
        assertThat(client.trust().checkpoint().block()).isEqualTo(node.head().hash());
    }

    @Test
    void anExpiredTrustFileIsReplacedByARecentOne() {
        stock(node).put("lamps", "125").join();
        Checkpoint head = node.trust().checkpoint();
        Checkpoint.Trust past = new Checkpoint.Trust(Instant.EPOCH, Duration.ofDays(1));
        TrustFile expired = new TrustFile(
                node.genesis(),
                new Checkpoint(head.chainId(), head.height(), head.block(), head.config(), Optional.of(past)));
        RemoteLedger.Builder builder = RemoteLedger.builder(expired).gateways(List.of(first.uri()));

        assertThat(refusalOf(() -> lamps(keep(builder.connect()))))
                .hasMessageContainingAll("expired", "recent trust file", "unverifiedReads()");
        assertThat(lamps(keep(builder.unverifiedReads().connect()))).isEqualTo("125");
        assertThat(lamps(keep(RemoteLedger.builder(node.trust())
                        .gateways(List.of(first.uri()))
                        .connect())))
                .isEqualTo("125");
    }
}
