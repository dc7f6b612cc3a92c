package org.tallystick.benchmarks.chain;

import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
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
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;
import org.tallystick.benchmarks.fixture.BenchLedger;
import org.tallystick.benchmarks.fixture.Transfers;
import org.tallystick.contract.Call;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.Sha256;
import org.tallystick.crypto.SignatureProvider;
import org.tallystick.internal.code.CodePackager;
import org.tallystick.internal.code.LoadedCode;
import org.tallystick.internal.common.codec.EncodedTransaction;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.execution.ContractSet;
import org.tallystick.internal.execution.TreeChanges;
import org.tallystick.internal.execution.state.HashedKey;
import org.tallystick.internal.execution.trie.StateTree;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.Receipt;
import org.tallystick.testkit.store.InMemoryStorage;

/**
 * Measures single-threaded block execution in transfers per second: 1,000 random transfers among 100,000 accounts, with
 * in-memory state. The baseline hashes each changed key, its value and its parent node.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.Throughput)
@OutputTimeUnit(TimeUnit.SECONDS)
@Warmup(iterations = 5, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(2)
public class ExecutionBenchmark {
    private static final int ACCOUNTS = 100_000;
    private static final int BLOCK = 1_000;

    private final MessageDigest digest = Sha256.digest();
    private final byte[] hashed = new byte[65];
    private BenchLedger ledger;
    private List<EncodedTransaction> block = List.of();
    private Map<HashedKey, Optional<Bytes>> changes = Map.of();
    private final List<EncodedTransaction> faucetBlock = new ArrayList<>();
    private ContractSet withFaucet;

    /** A smart contract that transfers its own tokens. */
    static final class Faucet extends RecordContract {
        record Pay(Hash asset, AccountId to) implements Call<Void> {}

        Faucet() {
            super("faucet", 1);
            voidCall(
                    Pay.class,
                    (pay, context) -> context.call(new TokenContract.Transfer(pay.asset(), pay.to(), Amount.of(1))));
        }
    }

    /** Creates the ledger and the blocks. */
    @Setup
    public void prepare() {
        ledger = new BenchLedger(new InMemoryStorage(), SignatureProvider.PORTABLE.verifier());
        Transfers transfers = new Transfers(BenchLedger.chainId(), ACCOUNTS);
        ledger.fund(transfers);
        prepareFaucet(transfers);
        Random random = new Random(4);
        block = new ArrayList<>();
        for (int i = 0; i < BLOCK; i++) {
            block.add(transfers.next(random.nextInt(ACCOUNTS), random.nextInt(ACCOUNTS)));
        }
        changes = ledger.execute(block).changes();
    }

    private void prepareFaucet(Transfers transfers) {
        Faucet faucet = new Faucet();
        TokenContract token = new TokenContract();
        withFaucet = ContractSet.of(
                List.of(token, LoadedCode.load(CodePackager.of(faucet))), SignatureProvider.PORTABLE.verifier());
        Call<?> funding =
                new TokenContract.Transfer(transfers.asset(), faucet.id().account(), Amount.of(BLOCK));
        ledger.makeFinal(ledger.build(
                List.of(transfers.unsigned(0, token.id(), token.codec().encode(funding)))));
        Transfers senders = new Transfers(BenchLedger.chainId(), BLOCK + 1); // with sequence numbers of their own
        for (int i = 1; i <= BLOCK; i++) {
            Bytes call = faucet.codec().encode(new Faucet.Pay(transfers.asset(), transfers.account(BLOCK + i)));
            faucetBlock.add(senders.unsigned(i, faucet.id(), call));
        }
        if (!executeThroughContract().receipts().receipts().stream().allMatch(Receipt::succeeded)) {
            throw new IllegalStateException("the payments of the faucet do not succeed");
        }
    }

    /** Three hashes per state change. */
    @Benchmark
    @OperationsPerInvocation(BLOCK)
    public byte[] rawHashes() {
        byte[] last = hashed;
        for (int i = 0; i < 3 * changes.size(); i++) {
            last = digest.digest(hashed);
        }
        return last;
    }

    /** Executes the block and computes the new state tree and root. */
    @Benchmark
    @OperationsPerInvocation(BLOCK)
    public BlockState.Executed execute() {
        return ledger.execute(block);
    }

    /** A loaded contract makes each transfer. With one payer, fewer entries change than in {@link #execute}. */
    @Benchmark
    @OperationsPerInvocation(BLOCK)
    public BlockState.Executed executeThroughContract() {
        return ledger.execute(withFaucet, faucetBlock);
    }

    /** Computes only the state tree. */
    @Benchmark
    @OperationsPerInvocation(BLOCK)
    public StateTree stateRoot() {
        return ledger.head().tree().with(TreeChanges.of(changes));
    }

    /** Executes the transactions and builds the block with its roots. */
    @Benchmark
    @OperationsPerInvocation(BLOCK)
    public BlockState build() {
        return ledger.build(block);
    }

    /** Closes the ledger. */
    @TearDown
    public void close() {
        ledger.close();
    }
}
