package org.tallystick.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerService;
import org.tallystick.api.Retention;
import org.tallystick.api.StoreReport;
import org.tallystick.api.SubmitResult;
import org.tallystick.api.bootstrap.LedgerStores;
import org.tallystick.internal.node.LedgerOpener;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Genesis;
import org.tallystick.model.Receipt;
import org.tallystick.spi.storage.Storage;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.RawContract;
import org.tallystick.testkit.node.SoloLedger;

/** A single-node ledger whose calls overwrite a few keys with incompressible values, so that old blocks take most of its store. */
final class BulkyLedger {
    static final Retention LAST_BLOCKS =
            Retention.ofBlocks(Retention.MIN_BLOCKS).withoutHistoricalState();

    private static final ContractId ID = new ContractId("bulk");

    private final SoloLedger solo = new SoloLedger().contract(new RawContract(ID, (call, context) -> {
        context.put(Bytes.wrap(new byte[] {(byte) (call.toArray()[0] & 15)}), call);
        return Bytes.EMPTY;
    }));
    private final Random random = new Random(1);
    private final List<Receipt> acknowledged = new ArrayList<>();

    /** The size of all files in a directory. */
    static long bytesIn(Path directory) throws IOException {
        return Directories.sizeInBytes(directory);
    }

    Genesis genesis() {
        return solo.genesis();
    }

    /** Opens a node that restarts after a disk failure. */
    Ledger open(Storage storage, Retention retention, LedgerService... services) {
        return LedgerOpener.open(
                solo.storage(storage).config(),
                retention,
                List.of(),
                List.of(),
                List.of(services),
                Optional.empty(),
                /* autoRestart= */ true,
                /* inStandby= */ false,
                (ledger, account) -> account);
    }

    /** Sends calls at once, and returns whether all have become final. */
    boolean write(Ledger ledger, int calls, int bytes) throws Exception {
        AccountClient account = ledger.account(MockSigner.numbered(1));
        List<CompletableFuture<SubmitResult>> results = new ArrayList<>();
        for (int i = 0; i < calls; i++) {
            byte[] value = new byte[bytes];
            random.nextBytes(value);
            results.add(account.callForOutcome(ID, Bytes.wrap(value)));
        }
        boolean areFinal = true;
        for (CompletableFuture<SubmitResult> result : results) {
            if (result.get(60, TimeUnit.SECONDS) instanceof SubmitResult.Final ended) {
                ended.resultOrThrow();
                acknowledged.add(ended.receipt());
            } else {
                areFinal = false;
            }
        }
        return areFinal;
    }

    /** Adds blocks of one call each. */
    void grow(Ledger ledger, int blocks, int bytes) throws Exception {
        for (int i = 0; i < blocks; i++) {
            assertThat(write(ledger, 1, bytes))
                    .as(() -> ledger.health().describe())
                    .isTrue();
        }
    }

    /** Asserts that the node has the last blocks with all their acknowledged calls, and accepts another. */
    void assertIntact(Ledger ledger) throws Exception {
        long head = ledger.head().height();
        long first = ledger.chain().firstRetained();
        assertThat(first).isLessThanOrEqualTo(head - Retention.MIN_BLOCKS + 1);
        for (Receipt receipt : acknowledged) {
            assertThat(ledger.chain()
                            .transaction(receipt.transactionId())
                            .get(10, TimeUnit.SECONDS)
                            .isPresent())
                    .as("a call in block %d, with blocks from %d", receipt.height(), first)
                    .isEqualTo(receipt.height() >= first);
        }
        grow(ledger, 1, 100);
    }

    void assertVerifies(Storage storage) {
        StoreReport report = LedgerStores.verify(storage, genesis(), true);
        assertThat(report.clean()).as(report.toString()).isTrue();
    }
}
