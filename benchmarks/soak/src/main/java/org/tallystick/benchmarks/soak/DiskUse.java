package org.tallystick.benchmarks.soak;

import static org.tallystick.benchmarks.Output.printLine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.tallystick.api.Ledger;
import org.tallystick.api.Retention;
import org.tallystick.benchmarks.ExitStatus;
import org.tallystick.benchmarks.fixture.ProcessUsage;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.Signer;
import org.tallystick.internal.codec.EncodedTransaction;
import org.tallystick.internal.node.NodeConfig;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.PublicKey;
import org.tallystick.model.SignedTransaction;
import org.tallystick.model.Transaction;
import org.tallystick.storage.rocksdb.RocksDbStorage;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.TokenCalls;
import org.tallystick.testkit.node.SoloLedger;
import picocli.CommandLine;

/** Measures a ledger's disk usage relative to the size of its transactions. Signatures are random and not verified. */
@CommandLine.Command(
        name = "disk",
        sortOptions = false,
        description = {
            "Measures the disk space that transfers take.",
            "Sends transfers with random memos to one node, closes it, and adds up its files."
        })
final class DiskUse implements Callable<Integer> {
    private static final int LANES = 500;
    private static final int FIRST_PAYEE = 100;
    private static final int TRANSFERS_PER_PROGRESS_LINE = 100_000;
    private static final Duration VALIDITY = Duration.ofMinutes(50);
    private static final int SIGNATURE_BYTES = 64;
    private static final long MIB = 1 << 20;

    /** The maximum disk bytes per transaction byte on a node that retains all blocks. */
    private static final double MAX_DISK_RATIO = 1.5;

    @CommandLine.Option(
            names = "--dir",
            paramLabel = "DIR",
            required = true,
            description = "An empty directory for the node.")
    private Path directory;

    @CommandLine.Option(
            names = "--transfers",
            paramLabel = "N",
            defaultValue = "1000000",
            description = "Transfers to send. Default: ${DEFAULT-VALUE}.")
    private int transfers;

    @CommandLine.Option(
            names = "--accounts",
            paramLabel = "N",
            defaultValue = "100000",
            description = "Accounts that receive them. Default: ${DEFAULT-VALUE}.")
    private int accounts;

    @CommandLine.Option(
            names = "--memo",
            paramLabel = "BYTES",
            defaultValue = "100",
            description = "Random bytes in each call. Default: ${DEFAULT-VALUE}.")
    private int memo;

    @CommandLine.Option(
            names = "--under-way",
            paramLabel = "N",
            defaultValue = "250",
            description = "Calls in flight; fewer make smaller blocks. Default: ${DEFAULT-VALUE}.")
    private int inFlight;

    @CommandLine.Option(
            names = "--keep-blocks",
            paramLabel = "N",
            description = "Keep only the last N blocks. Default: all.")
    private Long keepBlocks;

    private final MockSigner signer = MockSigner.numbered(1);
    private final AccountId id = AccountCodec.idOf(signer.publicKey());
    private final Hash asset = TokenContract.assetId(id, "EUR");
    private final SplittableRandom random = new SplittableRandom(1);
    private final Signer unpredictable = new Signer() { // incompressible, like real signatures
                @Override
                public PublicKey publicKey() {
                    return signer.publicKey();
                }

                @Override
                public Bytes sign(byte[] message) {
                    byte[] signature = new byte[SIGNATURE_BYTES];
                    random.nextBytes(signature);
                    return Bytes.wrap(signature);
                }
            };
    private long transactionBytes;

    @Override
    public Integer call() throws Exception {
        Retention retention = keepBlocks == null ? Retention.ARCHIVE : Retention.ofBlocks(keepBlocks);
        long height;
        long failed;
        try (Ledger ledger = SoloLedger.open(configWithoutSignatureChecks(), retention);
                ThrottledSender sender = new ThrottledSender(ledger, inFlight)) {
            sender.send(signed(ledger, TokenCalls.issue("EUR", id, Long.MAX_VALUE / 2), 0, 0));
            sender.await();
            for (int i = 0; i < transfers; i++) {
                int lane = 1 + i % LANES;
                sender.send(signed(ledger, randomTransfer(), lane, i / LANES));
                if ((i + 1) % TRANSFERS_PER_PROGRESS_LINE == 0) {
                    printLine("%d sent, block %d, %d MiB", i + 1, ledger.head().height(), sizeOf(directory) / MIB);
                }
            }
            sender.await();
            failed = sender.failed();
            height = ledger.head().height();
        }
        long disk = sizeOf(directory);
        printLine(
                "%d transfers (%d failed) in %d blocks: %d MiB of transactions; %d MiB on disk after close, %.3f times;"
                        + " db %d MiB, of which %d MiB are sorted files and %d MiB logs; votes %d MiB",
                transfers,
                failed,
                height,
                transactionBytes / MIB,
                disk / MIB,
                disk / (double) transactionBytes,
                sizeOf(directory.resolve("db")) / MIB,
                sizeOf(directory.resolve("db"), ".sst") / MIB,
                sizeOf(directory.resolve("db"), ".log") / MIB,
                sizeOf(directory.resolve("votes")) / MIB);
        boolean smallEnough = keepBlocks != null || disk <= MAX_DISK_RATIO * transactionBytes;
        return ExitStatus.of(failed == 0 && smallEnough);
    }

    private NodeConfig configWithoutSignatureChecks() {
        NodeConfig solo = new SoloLedger().storage(RocksDbStorage.at(directory)).config();
        return new NodeConfig(
                solo.genesis(),
                solo.nodeKey(),
                solo.validatorKeys(),
                solo.storage(),
                solo.transport(),
                solo.engine(),
                solo.contracts(),
                (key, message, signature) -> true,
                solo.limits(),
                solo.syncLimits(),
                solo.runtime(),
                solo.code());
    }

    private Bytes randomTransfer() {
        byte[] note = new byte[memo];
        random.nextBytes(note);
        PublicKey payee =
                MockSigner.numbered(FIRST_PAYEE + random.nextInt(accounts)).publicKey();
        return TokenCalls.transfer(asset, AccountCodec.idOf(payee), 1, Bytes.wrap(note));
    }

    private SignedTransaction signed(Ledger ledger, Bytes call, int lane, long sequence) {
        Transaction body = Transaction.builder(ledger.chainId(), id)
                .laneAndSequence(lane, sequence)
                .validUntil(Instant.now().plus(VALIDITY))
                .call(TokenContract.ID, call)
                .build();
        SignedTransaction signed = TransactionCodec.sign(body, List.of(unpredictable));
        transactionBytes += EncodedTransaction.of(signed).bytes().size();
        return signed;
    }

    private static long sizeOf(Path directory) throws IOException {
        return ProcessUsage.directoryBytes(directory);
    }

    /** The total size of the files with the given suffix. The node must be closed, so that no files are being deleted. */
    private static long sizeOf(Path directory, String suffix) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(file -> file.toString().endsWith(suffix))
                    .mapToLong(file -> file.toFile().length())
                    .sum();
        }
    }
}
