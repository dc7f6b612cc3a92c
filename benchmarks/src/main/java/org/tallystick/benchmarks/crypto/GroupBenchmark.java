package org.tallystick.benchmarks.crypto;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;
import org.tallystick.contract.group.Group;
import org.tallystick.contract.group.Group.Element;
import org.tallystick.contract.group.Group.Scalar;
import org.tallystick.model.Bytes;

/** Single-threaded benchmarks of the {@link Group} operations, used to calibrate their prices. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 3, time = 1)
@Fork(1)
public class GroupBenchmark {
    /** With the default limits: just under a million units, plus one last transaction of a million. */
    private static final int UNITS_OF_A_FULL_BLOCK = 2_000_000;

    private final Group group = Group.unmetered();
    private final Scalar x = group.reduce(Bytes.fromHex("9c3b71aa5e0d42f7c1".repeat(7)));
    private final Scalar y = group.multiply(x, x);
    private final Element computed = group.multiply(group.generator(), y);
    private final Bytes encoding = group.encode(computed);
    private final Element decoded = group.element(encoding).orElseThrow();
    private final List<Element> fifty = Collections.nCopies(50, computed);
    private final List<Bytes> fiftySums = Collections.nCopies(50, encoding);

    /** Decoding, including the order check. */
    @Benchmark
    public Optional<Element> element() {
        return group.element(encoding);
    }

    /** The commitment of a Schnorr proof. */
    @Benchmark
    public Element combineTwo() {
        return group.combine(group.generator(), x, decoded, y);
    }

    /** Scalar multiplication without precomputed tables. */
    @Benchmark
    public Element multiplyComputed() {
        return group.multiply(computed, x);
    }

    /** Fifty encodings. */
    @Benchmark
    public List<Bytes> encodeFifty() {
        return group.encode(fifty);
    }

    /** Fifty running totals. */
    @Benchmark
    public List<Bytes> accumulateFifty() {
        return group.accumulate(fiftySums, fifty);
    }

    /** The slowest of the cheap scalar operations. */
    @Benchmark
    public String decimal() {
        return group.decimal(x);
    }

    /** As many decodings as fit in one block's budget, on a cold JVM. */
    @Benchmark
    @BenchmarkMode(Mode.SingleShotTime)
    @OutputTimeUnit(TimeUnit.MILLISECONDS)
    @Warmup(iterations = 0)
    @Measurement(iterations = 1, batchSize = UNITS_OF_A_FULL_BLOCK / Group.DECODE_UNITS)
    @Fork(5)
    public Optional<Element> coldFullBlock() {
        return group.element(encoding);
    }
}
