package org.tallystick.benchmarks.codec;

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
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.contract.token.TokenContract.Transfer;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;

/** Compares the codec derived from a contract's records with a handwritten baseline. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(2)
@Warmup(iterations = 5, time = 1)
@Measurement(iterations = 5, time = 1)
public class RecordCodecBenchmark {
    private static final int MAX_MEMO = 1024;

    private final ContractCodec codec = new TokenContract().codec();
    private final Transfer transfer = new Transfer(
            Sha256.hash(Bytes.utf8("asset")),
            new AccountId(Sha256.hash(Bytes.utf8("account"))),
            Amount.of(250),
            Bytes.utf8("rent"));
    private final Bytes encoded = codec.encode(transfer);
    private final Bytes byHand = handwritten(transfer);

    private static Bytes handwritten(Transfer call) {
        return new CanonicalWriter(80 + call.memo().size())
                .u8(2)
                .hash(call.asset())
                .hash(call.to().hash())
                .u64(call.amount().units())
                .bytes16(call.memo())
                .toBytes();
    }

    /** Schema-driven encoding. */
    @Benchmark
    public Bytes encodeRecord() {
        return codec.encode(transfer);
    }

    /** Encodes by hand. */
    @Benchmark
    public Bytes rawEncode() {
        return handwritten(transfer);
    }

    /** Schema-driven decoding. */
    @Benchmark
    public Object decodeRecord() throws MalformedException {
        return codec.call(encoded);
    }

    /** Decodes by hand. */
    @Benchmark
    public Object rawDecode() throws MalformedException {
        CanonicalReader in = CanonicalReader.of(byHand);
        if (in.u8("kind") != 2) {
            throw new MalformedException("not a transfer");
        }
        Transfer call = new Transfer(
                in.hash("asset"),
                new AccountId(in.hash("receiver")),
                new Amount(in.u64("amount")),
                in.bytes16("memo", MAX_MEMO));
        in.end("transfer");
        return call;
    }
}
