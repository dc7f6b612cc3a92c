package org.tallystick.benchmarks.codec;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;
import org.tallystick.benchmarks.fixture.Transfers;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.common.codec.EncodedTransaction;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** Measures single-threaded encoding and decoding of a transfer. The baseline is the two hashes that each operation computes. */
@State(Scope.Thread)
@BenchmarkMode(Mode.Throughput)
@OutputTimeUnit(TimeUnit.SECONDS)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(2)
public class TransactionCodecBenchmark {
    private EncodedTransaction transaction = new Transfers(Hash.ZERO, 2).next(0, 1);
    private TransactionHashes hashes = new TransactionHashes(transaction);
    private byte[] bytes = transaction.bytes().toArray();
    private Bytes longer = Bytes.EMPTY;
    private Bytes badLength = Bytes.EMPTY;

    /** Prepares malformed inputs. */
    @Setup
    public void prepare() {
        longer = Bytes.wrap(Arrays.copyOf(bytes, bytes.length + 1));
        byte[] malformed = bytes.clone();
        Arrays.fill(malformed, 92, 96, (byte) 0x7f); // the length of the call
        badLength = Bytes.wrap(malformed);
    }

    /** Computes the transaction's id and leaf digests. */
    @Benchmark
    public byte[] rawTwoHashes() {
        return hashes.compute();
    }

    /** Encodes a transaction. */
    @Benchmark
    public EncodedTransaction encode() {
        return EncodedTransaction.of(transaction.transaction());
    }

    /** Decodes one. */
    @Benchmark
    public EncodedTransaction decode() throws MalformedException {
        return EncodedTransaction.decode(transaction.bytes());
    }

    /** Rejects a trailing byte, which is detected last. */
    @Benchmark
    public boolean rejectLate() {
        return isRejected(longer);
    }

    /** Rejects an incorrect length. */
    @Benchmark
    public boolean rejectLength() {
        return isRejected(badLength);
    }

    private static boolean isRejected(Bytes encoded) {
        try {
            EncodedTransaction.decode(encoded);
            throw new IllegalStateException("it was not rejected");
        } catch (MalformedException e) {
            return true;
        }
    }
}
