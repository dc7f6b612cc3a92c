package org.tallystick.benchmarks.codec;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;
import org.tallystick.benchmarks.fixture.Transfers;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.common.codec.BlockCodec;
import org.tallystick.internal.common.codec.EncodedTransaction;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** Measures single-threaded decoding of blocks of 1,000 transfers, in transfers per second. */
@State(Scope.Thread)
@BenchmarkMode(Mode.Throughput)
@OutputTimeUnit(TimeUnit.SECONDS)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(2)
public class BlockCodecBenchmark {
    private static final int SIZE = 1_000;

    private Bytes body = Bytes.EMPTY;
    private TransactionHashes hashes;

    /** Builds the block. */
    @Setup
    public void prepare() {
        List<EncodedTransaction> transactions = new Transfers(Hash.ZERO, SIZE).next(SIZE);
        body = BlockCodec.encodeBody(transactions);
        hashes = new TransactionHashes(transactions.get(0));
    }

    /** Computes the id and leaf digests of each transaction. */
    @Benchmark
    @OperationsPerInvocation(SIZE)
    public byte[] rawTwoHashes() {
        for (int i = 1; i < SIZE; i++) {
            hashes.compute();
        }
        return hashes.compute();
    }

    /** Decodes the transactions. */
    @Benchmark
    @OperationsPerInvocation(SIZE)
    public List<EncodedTransaction> decode() throws MalformedException {
        return BlockCodec.decodeBody(body, SIZE, 1 << 16);
    }
}
