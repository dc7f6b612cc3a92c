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
import org.tallystick.api.RevertedException;
import org.tallystick.api.SubmitResult;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.store.LogContract;
import org.tallystick.contract.store.LogEntry;
import org.tallystick.fixtures.Town;
import org.tallystick.internal.remote.WireCodec;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.Outcome;
import org.tallystick.model.Receipt;

/** The writes of a failed batch are signed again only if its receipt is proven. */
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
