package org.tallystick.benchmarks.chain;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import javax.tools.ToolProvider;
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
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;
import org.tallystick.benchmarks.Checkout;
import org.tallystick.benchmarks.fixture.BenchLedger;
import org.tallystick.benchmarks.fixture.TemporaryDirectory;
import org.tallystick.benchmarks.fixture.Transfers;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.contract.Contract;
import org.tallystick.crypto.SignatureProvider;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.internal.code.CodePackager;
import org.tallystick.internal.code.LoadedCode;
import org.tallystick.internal.common.codec.EncodedTransaction;
import org.tallystick.internal.execution.ContractSet;
import org.tallystick.internal.execution.Execution;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.Receipt;
import org.tallystick.testkit.store.InMemoryStorage;

/**
 * Measures single-threaded payments per second for a block of 1,000 calls to the example contract {@code Voucher}, instrumented
 * and under the execution limiter as on a node. The baseline is the uninstrumented contract. The state root would mask the
 * difference, so it is left to {@link ExecutionBenchmark}.
 *
 * <p>The example is compiled from its source, so that this module does not wait for the examples in the build.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.Throughput)
@OutputTimeUnit(TimeUnit.SECONDS)
@Warmup(iterations = 5, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(2)
public class VoucherBenchmark {
    private static final String CLASS = "org.tallystick.examples.voucher.Voucher";
    private static final String SOURCE = "examples/src/main/java/" + CLASS.replace('.', '/') + ".java";
    private static final ContractId VOUCHER = new ContractId("voucher");
    private static final int BENEFICIARIES = 2_000;
    private static final int SHOPS = 100;
    private static final int BLOCK = 1_000;
    private static final int ISSUER = 0;

    private final List<EncodedTransaction> block = new ArrayList<>();
    private final Transfers accounts = new Transfers(BenchLedger.chainId(), BENEFICIARIES);
    private TemporaryDirectory classes;
    private URLClassLoader host;
    private BenchLedger ledger;
    private ContractSet loaded;
    private ContractSet plain;

    /** Compiles and loads the contract, funds each beneficiary, and builds the block. */
    @Setup
    public void prepare() throws IOException, ReflectiveOperationException {
        SignatureVerifier verifier = SignatureProvider.PORTABLE.verifier();
        Contract<?> voucher = compileVoucher();
        plain = ContractSet.of(List.of(voucher), verifier);
        loaded = ContractSet.of(List.of(LoadedCode.load(CodePackager.of(voucher))), verifier);
        ledger = new BenchLedger(new InMemoryStorage(), verifier);
        ledger.makeFinal(ledger.build(loaded, scheme()));
        Random random = new Random(4);
        for (int i = 0; i < BLOCK; i++) {
            CanonicalWriter pay = encoded("Pay").hash(account(ISSUER)).hash(account(random.nextInt(SHOPS)));
            block.add(accounts.unsigned(
                    random.nextInt(BENEFICIARIES), VOUCHER, pay.u64(1).toBytes()));
        }
        if (!ledger.execute(loaded, block).receipts().receipts().stream().allMatch(Receipt::succeeded)) {
            throw new IllegalStateException("the payments do not succeed; has " + SOURCE + " changed?");
        }
    }

    private Contract<?> compileVoucher() throws IOException, ReflectiveOperationException {
        classes = new TemporaryDirectory();
        String[] arguments = {
            "-g",
            "-proc:none",
            "--release",
            "17",
            "-d",
            classes.path().toString(),
            Checkout.root().resolve(SOURCE).toString()
        };
        if (ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments) != 0) {
            throw new IllegalStateException(SOURCE + " cannot be compiled");
        }
        host = new URLClassLoader(
                new URL[] {classes.path().toUri().toURL()}, getClass().getClassLoader());
        return (Contract<?>) host.loadClass(CLASS).getConstructor().newInstance();
    }

    private List<EncodedTransaction> scheme() {
        List<CanonicalWriter> calls = new ArrayList<>(List.of(encoded("Open").i64(2 * Transfers.START_MILLIS)));
        for (int shop = 0; shop < SHOPS; shop++) {
            calls.add(encoded("Admit").hash(account(shop)));
        }
        for (int beneficiary = 0; beneficiary < BENEFICIARIES; beneficiary++) {
            calls.add(encoded("Issue").hash(account(beneficiary)).u64(1_000_000));
        }
        return calls.stream()
                .map(call -> accounts.unsigned(ISSUER, VOUCHER, call.toBytes()))
                .toList();
    }

    private static CanonicalWriter encoded(String name) {
        return new CanonicalWriter(128).raw(Bytes.utf8(name + '\0'));
    }

    private Hash account(int number) {
        return accounts.account(number).hash();
    }

    /** Without instrumentation. */
    @Benchmark
    @OperationsPerInvocation(BLOCK)
    public Execution rawClasses() {
        return ledger.call(plain, block);
    }

    /** Runs the loaded contract, applying the account rules to each call. */
    @Benchmark
    @OperationsPerInvocation(BLOCK)
    public Execution call() {
        return ledger.call(loaded, block);
    }

    /** Closes the ledger, and removes the classes. */
    @TearDown
    public void close() throws IOException {
        ledger.close();
        host.close();
        classes.close();
    }
}
