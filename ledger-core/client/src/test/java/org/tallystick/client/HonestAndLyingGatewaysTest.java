package org.tallystick.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.fixtures.Town.FAMILY;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.tallystick.api.AppendOnlyLog;
import org.tallystick.api.BlockRef;
import org.tallystick.api.KeyValueStore;
import org.tallystick.api.LedgerClient;
import org.tallystick.api.ProofRequest;
import org.tallystick.api.ProofResult;
import org.tallystick.api.TrustFile;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.RecoveryCertificate;
import org.tallystick.codec.RecoveryStatement;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.contract.governance.Change;
import org.tallystick.contract.store.Content;
import org.tallystick.contract.store.KeyValueContract;
import org.tallystick.contract.store.LogContract;
import org.tallystick.fixtures.Town;
import org.tallystick.internal.client.remote.WireCodec;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.proof.LightClient;
import org.tallystick.proof.LogExport;
import org.tallystick.proof.LogExportWriter;

/** Reads and exports with gateways that hang, lie or limit a reader, and across epochs. */
class HonestAndLyingGatewaysTest extends RemoteFixture {
    private void openWithStores(String... scopes) {
        for (String scope : scopes) {
            first.publicScope(scope);
            second.publicScope(scope);
        }
        open(Town.node(directory, genesis -> genesis.contract(LogContract.ID, 1).contract(KeyValueContract.ID, 1)));
    }

    private static KeyValueStore stock(LedgerClient ledger) {
        return ledger.keyValueStore("stock").as(ledger.account(FAMILY));
    }

    private void append(int count) {
        AppendOnlyLog log = node.log("orders").as(node.account(FAMILY));
        IntStream.range(0, count)
                .mapToObj(index -> log.append("entry " + index + " ".repeat(500)))
                .toList()
                .forEach(CompletableFuture::join);
    }

    /** Stops at the last block of the epoch, if the ledger does. */
    private void endEpoch() {
        long epoch = node.config().epoch();
        Town.decide(node, new Change.SetParameters(node.config().parameters()));
        while (node.config().epoch() == epoch) {
            stock(node).put("tick", "tock").join();
        }
    }

    @Test
    void aHangingSecondGatewayDoesNotDelayTheFirstRead() throws IOException {
        openWithStores("");
        stock(node).put("lamps", "125").join();
        FaultyProxy dead = proxy(second);
        dead.on("", FaultyProxy.ProxiedRequest::hang);
        RemoteLedger client = keep(RemoteLedger.builder(node.trust())
                .gateways(List.of(first.uri(), dead.uri()))
                .connect());

        assertThat(stock(client).get("lamps")).succeedsWithin(Duration.ofSeconds(8));
    }

    @Test
    void anExportSkipsAGatewayThatProvesAnotherPage() throws IOException {
        openWithStores("");
        append(30);
        append(30);
        append(30);
        FaultyProxy liar = proxy(first);
        LogContract logs = new LogContract();
        liar.on("query-proofs", request -> {
            ProofRequest wanted = WireCodec.readQueryProofRequest(CanonicalReader.of(request.body()));
            if (logs.codec().query(((ProofRequest.Subject.AnswerTo) wanted.subject()).query())
                    instanceof LogContract.Read) {
                ProofResult other =
                        node.prove(new LogContract.Read("orders", 60, 30)).join();
                request.forge(out -> WireCodec.write(other, out));
            } else {
                request.pass();
            }
        });
        RemoteLedger client = connect(liar.uri(), second.uri());
        Path file = directory.resolve("orders.export");

        assertThat(client.log("orders").export(file)).isEqualTo(90);
        assertThat(LogExport.verify("orders", file, node.lightClient()).to()).isEqualTo(90);
    }

    @Test
    void anExportAsksForManySegmentsAtOnceUnlessTheGatewayRejectsThat() throws IOException {
        openWithStores("");
        for (int i = 0; i < 20; i++) {
            List<LogContract.NewEntry> entries =
                    Collections.nCopies(225, new LogContract.NewEntry(Content.of("entry " + i), Optional.empty()));
            node.account(FAMILY)
                    .call(new LogContract.AppendAll("orders", entries, Bytes.wrap(new byte[16]), Optional.empty()))
                    .join();
        }
        FaultyProxy proxy = proxy(first);
        AppendOnlyLog log = connect(proxy.uri()).log("orders");
        assertThat(exportInPages(log, "new.export")).isEqualTo(3);

        AtomicInteger rejections = new AtomicInteger();
        proxy.on("query-proofs", request -> {
            if (WireCodec.readQueryProofRequest(CanonicalReader.of(request.body()))
                    .furtherKeys()
                    .isEmpty()) {
                request.pass();
            } else {
                rejections.incrementAndGet();
                request.respond(400, Bytes.utf8("{\"reason\": \"MALFORMED\", \"detail\": \"surplus bytes\"}"));
            }
        });
        assertThat(exportInPages(log, "old.export")).isEqualTo(10);
        assertThat(rejections).hasValue(1);
    }

    private int exportInPages(AppendOnlyLog log, String name) {
        AtomicInteger pages = new AtomicInteger();
        log.export(0, Long.MAX_VALUE, directory.resolve(name), (written, total) -> pages.incrementAndGet());
        assertThat(verify(directory.resolve(name), node.trust()).to()).isEqualTo(4_500);
        return pages.get();
    }

    @Test
    void anExportSpansAnEpochChange() {
        openWithStores("");
        append(1_000);
        TrustFile early = node.trust();
        Path file = directory.resolve("orders.export");

        connect(first.uri(), second.uri()).log("orders").export(0, 1_000, file, (written, total) -> endEpoch());

        assertThat(verify(file, early).to()).isEqualTo(1_000);
        assertThat(verify(file, node.trust()).to()).isEqualTo(1_000);
    }

    private static LogExport verify(Path file, TrustFile trust) {
        return LogExport.verify("orders", file, trust.lightClient(new BftEngine()::finalityVerifier));
    }

    @Test
    void aReaderOfOneContractExportsItsLog() {
        openWithStores("client", "contracts/log");
        TrustFile beforeTheFirstBlock = node.trust();
        append(100);
        Path file = directory.resolve("orders.export");

        connect(first.uri(), second.uri()).log("orders").export(Instant.EPOCH, Instant.MAX, file);

        assertThat(verify(file, beforeTheFirstBlock).to()).isEqualTo(100);
    }

    @Test
    void aSavedTrustHasTheClientsLastWrite() throws IOException {
        openWithStores("");
        FaultyProxy proxy = proxy(first);
        RemoteLedger client = connect(proxy.uri());
        stock(client).put("lamps", "120").join();
        AtomicReference<Bytes> old = new AtomicReference<>();
        stock(client).get("lamps").join();
        proxy.once("query-proofs", request -> {
            old.set(request.forward());
            request.respond(200, old.get());
        });
        stock(client).get("lamps").join();
        stock(client).put("lamps", "125").join();
        TrustFile saved = client.trust();
        FaultyProxy liar = proxy(first);
        liar.on("query-proofs", request -> request.respond(200, old.get()));
        liar.on("ledger", request -> {
            CanonicalReader current = CanonicalReader.of(request.forward());
            WireCodec.readEnvelope(current);
            WireCodec.Envelope earlier = WireCodec.readEnvelope(CanonicalReader.of(old.get()));
            Bytes rest = current.raw("description", current.remaining());
            request.respond(200, WireCodec.encode(out -> {
                WireCodec.write(earlier, out);
                out.raw(rest);
            }));
        });
        RemoteLedger restarted = keep(RemoteLedger.builder(saved)
                .gateways(List.of(liar.uri()))
                .timeout(Duration.ofSeconds(9))
                .connect());

        assertThat(stock(restarted)
                        .get("lamps")
                        .handle((found, refused) ->
                                refused == null ? found.orElseThrow().text() : "refused")
                        .join())
                .isEqualTo("refused");
    }

    @Test
    void anExportSpansARecovery() throws Exception {
        openWithStores("");
        append(1_000);
        LightClient early = node.trust().lightClient(new BftEngine()::finalityVerifier);
        List<Hash> recoveries = new ArrayList<>();
        Path file = directory.resolve("orders.export");

        LogExportWriter writer = new LogExportWriter("orders", 0, 1_000, (query, keys, epoch, links) -> {
            if (links.length > 0 && recoveries.isEmpty()) { // between the first two pages
                recoveries.add(recover());
            }
            ProofRequest request = ProofRequest.answer(
                    LogContract.ID, new LogContract().codec().encode(query));
            return node.prove(request.since(epoch).linking(links)).thenApply(ProofResult::resultOrThrow);
        });
        try (OutputStream out = Files.newOutputStream(file)) {
            writer.write(0, 1_000, out, written -> {});
        }

        assertThat(verify(file, node.trust()).to()).isEqualTo(1_000);
        assertThat(LogExport.verify("orders", file, early.acceptingRecoveries(recoveries))
                        .to())
                .isEqualTo(1_000);
    }

    private Hash recover() {
        BlockRef head = node.head();
        RecoveryStatement statement = new RecoveryStatement(
                head.height(),
                head.hash(),
                head.timestamp().toEpochMilli() + 1,
                node.config().next(node.config().validators().validators()));
        var signatures = Stream.of(12, 13)
                .map(key -> RecoveryCertificate.sign(statement, node.chainId(), Town.key(key)))
                .toList();
        node.governance()
                .recover(RecoveryCertificate.of(statement, signatures))
                .join()
                .resultOrThrow();
        node.ready().join();
        append(1);
        return statement.id(node.chainId());
    }
}
