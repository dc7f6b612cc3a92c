package org.tallystick.benchmarks.soak;

import static org.tallystick.benchmarks.Output.printLine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.tallystick.api.Ledger;
import org.tallystick.api.Retention;
import org.tallystick.benchmarks.fixture.VerifyProbe;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.crypto.SignatureProvider;
import org.tallystick.internal.codec.EncodedTransaction;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.SignedTransaction;
import org.tallystick.model.Transaction;
import org.tallystick.node.cluster.LocalCluster;
import org.tallystick.storage.rocksdb.RocksDbOptions;
import org.tallystick.storage.rocksdb.RocksDbStorage;
import org.tallystick.testkit.TokenCalls;
import picocli.CommandLine;

/**
 * Measures block import. A node repeatedly syncs a chain of transfers among many accounts; early rounds warm up the JIT. The
 * baseline is signature verification on all CPUs. The chain is served from memory, so that only the importing node is measured.
 */
@CommandLine.Command(
        name = "import",
        sortOptions = false,
        description = {
            "Measures how fast a new node imports blocks.",
            "Compares that with the rate at which the signatures alone can be verified."
        })
final class ImportSoak implements Callable<Integer> {
    private static final int MAX_IN_FLIGHT = 250;
    private static final double MIN_RATIO = 0.5;
    private static final long WINDOW_NANOS = 200_000_000;

    @CommandLine.Option(
            names = "--dir",
            paramLabel = "DIR",
            required = true,
            description = "Directory of the chain, which is generated on first use.")
    private Path directory;

    @CommandLine.Option(
            names = "--accounts",
            paramLabel = "N",
            defaultValue = "100000",
            description = "Accounts that sign transfers. Default: ${DEFAULT-VALUE}.")
    private int accounts;

    @CommandLine.Option(
            names = "--transfers",
            paramLabel = "N",
            defaultValue = "100000",
            description = "Transfers in the chain. Default: ${DEFAULT-VALUE}.")
    private int transfers;

    @CommandLine.Option(
            names = "--rounds",
            paramLabel = "N",
            defaultValue = "4",
            description = "Imports of the whole chain; the last one counts. Default: ${DEFAULT-VALUE}.")
    private int rounds;

    @CommandLine.Option(
            names = "--crypto",
            paramLabel = "PROVIDER",
            defaultValue = "AUTO",
            description = "Verifies signatures on the importing node: ${COMPLETION-CANDIDATES}."
                    + " Default: ${DEFAULT-VALUE}.")
    private SignatureProvider crypto;

    @CommandLine.Option(
            names = "--write-buffer-mib",
            paramLabel = "MIB",
            defaultValue = "16",
            description = "RocksDB's write buffers on the importing node. Default: ${DEFAULT-VALUE}.")
    private int writeBufferMib;

    @CommandLine.Option(names = "--no-limits", description = "Only import, and do not measure the signatures alone.")
    private boolean noLimits;

    @CommandLine.Option(names = "--archive", description = "Let the importing node keep historical state.")
    private boolean archive;

    private LocalCluster cluster;

    @Override
    public Integer call() throws Exception {
        try (LocalCluster created = SoakLedger.openOrCreate(directory, 1, 1)) {
            cluster = created;
            return measure();
        }
    }

    private int measure() throws Exception {
        long funded = ensureChain();
        InMemoryChainTransport chain = new InMemoryChainTransport(
                cluster.storage(0), cluster.genesis(), cluster.identity(0).nodeId());
        List<EncodedTransaction> imported = chain.transactions(funded + 2, chain.last());
        printLine("%d transfers in blocks %d to %d", imported.size(), funded + 2, chain.last());
        double rate = 0;
        for (int round = 0; round < rounds; round++) {
            rate = follow(chain, funded + 1, imported.size());
            printLine("import %d: %,.0f transfers/s", round + 1, rate);
        }
        if (noLimits) {
            return 0;
        }
        double natively = new VerifyProbe(SignatureProvider.NATIVE, WINDOW_NANOS)
                .measure()
                .bare();
        VerifyProbe.Rates portable = new VerifyProbe(SignatureProvider.PORTABLE, WINDOW_NANOS).measure();
        printRatio(rate, "the native provider, bare", natively);
        printRatio(rate, "BouncyCastle, bare", portable.bare());
        printRatio(rate, "our own, one by one", portable.unknown());
        printRatio(rate, "our own, in batches", portable.batched());
        return rate / natively >= MIN_RATIO ? 0 : 1;
    }

    private static void printRatio(double imported, String label, double rate) {
        printLine("%s: %,.0f signatures/s; import is %.3f of that", label, rate, imported / rate);
    }

    /** Generates the chain if it does not exist; returns the height before the payments. */
    private long ensureChain() throws InterruptedException, IOException {
        Path note = directory.resolve("funded");
        if (!Files.exists(note)) {
            try (Ledger source = SoakLedger.node(cluster, 0).open();
                    ThrottledSender sender = new ThrottledSender(source, MAX_IN_FLIGHT)) {
                long funded = generateChain(source, sender);
                if (sender.failed() > 0) {
                    throw new IllegalStateException(sender.failed() + " transactions failed");
                }
                Files.writeString(note, Long.toString(funded));
            }
        }
        return Long.parseLong(Files.readString(note));
    }

    /** Every account issues its own asset, and then pays others with it; returns the height before the payments. */
    private long generateChain(Ledger ledger, ThrottledSender sender) throws InterruptedException {
        List<PrivateKey> keys = new ArrayList<>(accounts);
        List<AccountId> ids = new ArrayList<>(accounts);
        for (int i = 0; i < accounts; i++) {
            keys.add(cluster.accountKey("account " + i));
            ids.add(AccountCodec.idOf(keys.get(i).publicKey()));
            sender.send(signed(ledger, keys.get(i), ids.get(i), 0, TokenCalls.issue("EUR", ids.get(i), 1_000_000)));
        }
        sender.await();
        long funded = ledger.head().height();
        printLine("%d accounts in %d blocks", accounts, funded);
        int[] sequence = new int[accounts];
        SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < transfers; i++) {
            int from = random.nextInt(accounts);
            Hash asset = TokenContract.assetId(ids.get(from), "EUR");
            AccountId to = ids.get(random.nextInt(accounts));
            sender.send(
                    signed(ledger, keys.get(from), ids.get(from), ++sequence[from], TokenCalls.transfer(asset, to, 1)));
        }
        sender.await();
        return funded;
    }

    private static SignedTransaction signed(Ledger ledger, PrivateKey key, AccountId id, long sequence, Bytes call) {
        Transaction body = Transaction.builder(ledger.chainId(), id)
                .laneAndSequence(0, sequence)
                .validUntil(Instant.now().plusMillis(3_000_000))
                .call(TokenContract.ID, call)
                .build();
        return TransactionCodec.sign(body, List.of(key));
    }

    /**
     * Syncs a new node and returns its import rate in transfers per second, after the first block of transfers.
     *
     * @param transfers the number of transfers after that block
     */
    private double follow(InMemoryChainTransport chain, long first, int transfers)
            throws InterruptedException, IOException {
        Path own = Files.createTempDirectory(directory, "follower");
        RocksDbOptions options = RocksDbOptions.defaults().withWriteBufferBytes((long) writeBufferMib << 20);
        CountingStorage storage = new CountingStorage(RocksDbStorage.at(own, options));
        try (Ledger follower = SoakLedger.node(cluster, 1)
                .transport(chain)
                .storage(storage)
                .signatures(crypto)
                .snapshotSyncAbove(Long.MAX_VALUE)
                .retention(archive ? Retention.ARCHIVE : Retention.ALL_BLOCKS)
                .open()) {
            while (follower.head().height() < first) {
                TimeUnit.MILLISECONDS.sleep(5);
            }
            long startTime = System.nanoTime();
            long from = follower.head().height();
            storage.reset();
            ThreadTimes before = ThreadTimes.now();
            while (follower.head().height() < chain.last()) {
                TimeUnit.MILLISECONDS.sleep(5);
            }
            double seconds = (System.nanoTime() - startTime) / 1e9;
            ThreadTimes after = ThreadTimes.now();
            int passed = from == first ? 0 : chain.transactions(first + 1, from).size();
            double imported = transfers - passed;
            printLine(
                    "%.0f transfers in %d blocks in %.2f s; %s",
                    imported, chain.last() - from, seconds, storage.perItem((long) imported));
            printLine("CPU time per transfer: %s", after.since(before, imported));
            return imported / seconds;
        }
    }
}
