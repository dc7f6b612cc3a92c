package org.tallystick.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.fixtures.Town.FAMILY;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tallystick.api.AppendOnlyLog;
import org.tallystick.api.Rejection;
import org.tallystick.api.RevertedException;
import org.tallystick.api.SubmitResult;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.store.LogContract;
import org.tallystick.contract.store.LogEntry;
import org.tallystick.fixtures.Town;
import org.tallystick.internal.client.remote.WireCodec;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.Outcome;
import org.tallystick.model.Receipt;
import org.tallystick.model.SignedTransaction;

/** A gateway that lies about a failure can neither repeat nor reorder the writes to a log. */
class ForgedBatchReceiptTest extends RemoteFixture {
    @BeforeEach
    void openWithALog() {
        first.publicScope("");
        open(Town.node(directory, genesis -> genesis.contract(LogContract.ID, 1)));
    }

    @Test
    void aForgedFailureDoesNotRepeatABatch() throws IOException {
        FaultyProxy liar = proxy(first);
        CountDownLatch queued = new CountDownLatch(1);
        AtomicInteger submissions = new AtomicInteger();
        liar.on("transactions", request -> {
            queued.await();
            if (submissions.incrementAndGet() != 2) {
                request.pass();
                return;
            }
            Hash id =
                    TransactionCodec.id(TransactionCodec.decode(request.body()).body());
            Outcome lie = new Outcome.Failed(Outcome.Cause.OUT_OF_RESOURCES);
            Receipt forged = new Receipt(id, 1, 0, lie, 1, List.of(), Bytes.wrap(new byte[Receipt.SALT_SIZE]));
            request.forge(out -> WireCodec.write(new SubmitResult.Final(forged), out));
        });
        RemoteLedger client = connect(liar.uri());
        AppendOnlyLog log = client.log("l").as(client.account(FAMILY));

        List<CompletableFuture<Long>> appends =
                Stream.of("a", "b", "c").map(log::append).toList();
        queued.countDown();
        appends.forEach(append -> append.exceptionally(failure -> -1L).join());

        assertThat(node.query(new LogContract.Read("l", 0, 10)).join().entries())
                .extracting(LogEntry::text)
                .containsExactly("a", "b", "c");
    }

    @Test
    void aRefusedWriteCannotBeSubmittedAfterALaterOne() throws Exception {
        FaultyProxy liar = proxy(first);
        RemoteLedger client = connect(liar.uri());
        AppendOnlyLog log = client.log("l").as(client.account(FAMILY));
        WireCodec.Envelope envelope = new WireCodec.Envelope(node.chainId(), node.head(), 0);
        SubmitResult lie = new SubmitResult.Rejected(new Rejection(Rejection.Reason.QUOTA_EXCEEDED, "a lie"));
        CompletableFuture<Bytes> withheld = new CompletableFuture<>();
        liar.once("transactions", request -> {
            withheld.complete(request.body());
            request.respond(200, WireCodec.encode(out -> {
                WireCodec.write(envelope, out);
                WireCodec.write(lie, out);
            }));
        });
        SignedTransaction inFirstLane = client.account(FAMILY)
                .signTransaction(LogContract.ID, new LogContract().codec().encode(new LogContract.Append("m", "x")))
                .join();

        assertThat(log.append("refused").handle((index, failure) -> failure).join())
                .hasMessageContaining("a lie");
        client.submitForOutcome(inFirstLane).join().receiptOrThrow();
        log.append("later").join();
        node.submitForOutcome(TransactionCodec.decode(withheld.join())).join();

        assertThat(node.query(new LogContract.Read("l", 0, 10)).join().entries())
                .extracting(LogEntry::text)
                .containsExactly("later");
    }

    @Test
    void aProvenFailureLetsLaterBatchesContinue() {
        node.log("l").as(node.account(Town.MUNICIPALITY)).append("taken").join();
        RemoteLedger client = connect(first.uri());
        AppendOnlyLog log = client.log("l").as(client.account(FAMILY));

        List<CompletableFuture<Long>> appends = Stream.generate(() -> "x".repeat(40_000))
                .limit(4)
                .map(log::append)
                .toList();

        assertThat(appends)
                .allSatisfy(append -> assertThat(
                                append.handle((index, failure) -> failure).join())
                        .hasCauseInstanceOf(RevertedException.class));
    }
}
