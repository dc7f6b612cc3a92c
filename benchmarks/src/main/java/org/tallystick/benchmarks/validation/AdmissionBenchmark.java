package org.tallystick.benchmarks.validation;

import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;
import org.tallystick.benchmarks.fixture.BenchLedger;
import org.tallystick.benchmarks.fixture.Corretto;
import org.tallystick.benchmarks.fixture.Transfers;
import org.tallystick.codec.MalformedException;
import org.tallystick.crypto.SignatureCheck;
import org.tallystick.crypto.SignatureProvider;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.internal.common.codec.EncodedTransaction;
import org.tallystick.internal.common.codec.TransactionDecoder;
import org.tallystick.internal.execution.AccountValidator;
import org.tallystick.internal.node.mempool.Mempool;
import org.tallystick.internal.node.mempool.MempoolLimits;
import org.tallystick.internal.node.mempool.TransactionValidator;
import org.tallystick.model.Bytes;
import org.tallystick.model.Parameters;
import org.tallystick.testkit.store.InMemoryStorage;

/**
 * Measures mempool admission: stateless validation, then account rules against the state. Uses 6,400 transfers from 1,600
 * accounts in batches of 64, on one thread, with the default verifier. Keys are cached, but transfers are not. The baselines
 * only verify the same signatures.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.SingleShotTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Warmup(iterations = 12)
@Measurement(iterations = 12)
@Fork(2)
public class AdmissionBenchmark {
    private static final int ROUND = 64;
    private static final int SIZE = 100 * ROUND;
    private static final int ACCOUNTS = SIZE / 4;

    private final SignatureVerifier bare = SignatureProvider.AUTO.verifier();
    private final SignatureVerifier verifier = SignatureProvider.AUTO.verifier();
    private final List<PublicKey> keys = new ArrayList<>();
    private BenchLedger ledger;
    private List<byte[]> received = List.of();
    private List<SignatureCheck> signatures = List.of();
    private TransactionValidator validator;
    private Mempool mempool;

    /** Creates the ledger and the transfers. */
    @Setup
    public void prepare() throws GeneralSecurityException {
        ledger = new BenchLedger(new InMemoryStorage(), verifier);
        Transfers transfers = new Transfers(BenchLedger.chainId(), ACCOUNTS + 1);
        ledger.fund(transfers);
        List<EncodedTransaction> made = new ArrayList<>();
        for (int i = 0; i < SIZE; i++) { // skip the issuer, which has already used some sequence numbers
            made.add(transfers.next(1 + i % ACCOUNTS, i % ACCOUNTS));
        }
        received = made.stream().map(each -> each.bytes().toArray()).toList();
        signatures = Transfers.signatures(BenchLedger.chainId(), made);
        for (SignatureCheck check : signatures.subList(0, ACCOUNTS)) {
            keys.add(Corretto.key(check.key().encoded().toArray()));
        }
    }

    /** Resets the validator and the mempool. */
    @Setup(Level.Iteration)
    public void reset() {
        validator = Transfers.checks(BenchLedger.chainId(), verifier);
        mempool = new Mempool(MempoolLimits.DEFAULT, new AccountValidator(Parameters.DEFAULT));
    }

    /** The library's built-in batch verification. */
    @Benchmark
    @OperationsPerInvocation(SIZE)
    public boolean rawBatch() {
        boolean good = true;
        for (int from = 0; from < SIZE; from += ROUND) {
            good &= bare.allValid(signatures.subList(from, from + ROUND));
        }
        return good;
    }

    /** Baseline: unbatched native verification with prepared key objects. */
    @Benchmark
    @OperationsPerInvocation(SIZE)
    public boolean rawCorretto(StatelessBenchmark.Native bareNative) throws GeneralSecurityException {
        boolean good = true;
        for (int i = 0; i < SIZE; i++) {
            SignatureCheck check = signatures.get(i);
            good &= bareNative.corretto.verify(
                    keys.get(i % ACCOUNTS),
                    check.message().toArray(),
                    check.signature().toArray());
        }
        return good;
    }

    /** The path from raw bytes to the mempool. */
    @Benchmark
    @OperationsPerInvocation(SIZE)
    public int full() throws MalformedException {
        for (int from = 0; from < SIZE; from += ROUND) {
            TransactionDecoder decoder = new TransactionDecoder();
            List<EncodedTransaction> transactions = new ArrayList<>(ROUND);
            for (byte[] bytes : received.subList(from, from + ROUND)) {
                EncodedTransaction transaction = decoder.decode(Bytes.wrap(bytes));
                if (validator.checkStructure(transaction).isEmpty()) {
                    transactions.add(transaction);
                }
            }
            boolean[] good = validator.verifySignatures(transactions);
            for (int i = 0; i < good.length; i++) {
                if (good[i]) {
                    mempool.add(transactions.get(i), ledger::head, Transfers.START_MILLIS + 1, 0);
                }
            }
        }
        if (mempool.ready() != SIZE) {
            throw new IllegalStateException("only " + mempool.ready() + " were admitted");
        }
        return mempool.ready();
    }

    /** Closes the ledger. */
    @TearDown
    public void close() {
        ledger.close();
    }
}
