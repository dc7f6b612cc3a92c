package org.tallystick.internal.node.block;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.common.codec.BlockCodec;
import org.tallystick.internal.common.codec.EncodedTransaction;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.execution.CallWatchdog;
import org.tallystick.internal.execution.ContractResolver;
import org.tallystick.internal.execution.ContractSet;
import org.tallystick.internal.execution.Execution;
import org.tallystick.internal.execution.ExecutionTrace;
import org.tallystick.internal.execution.Violation;
import org.tallystick.internal.limiter.CallTimer;
import org.tallystick.internal.node.chain.RecoveryBlock;
import org.tallystick.internal.node.mempool.TransactionValidator;
import org.tallystick.internal.node.policy.LedgerPolicies;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Hash;
import org.tallystick.model.Parameters;
import org.tallystick.spi.consensus.ProposedBlock;

/**
 * Validates a block that another node has built. {@link #checkStructure} checks the header and decodes the transactions;
 * {@link #execute} repeats the leader's {@link Execution} and compares the roots. The caller verifies the signatures in between,
 * on worker threads.
 *
 * <p>Stateless and thread-safe. A node calls it on the {@code ledger} thread.
 */
public record BlockValidator(
        Hash chainId, ContractResolver contracts, TransactionValidator transactionValidator, CallWatchdog watchdog) {
    /** Size of the transaction count that starts a body, in bytes. */
    private static final long FRAME_PER_BODY = 4;

    /** Size of the length prefix of each transaction in a body, in bytes. */
    private static final int FRAME_PER_TRANSACTION = 4;

    /** Creates a validator without deadlines. */
    public BlockValidator(Hash chainId, ContractResolver contracts, TransactionValidator transactionValidator) {
        this(chainId, contracts, transactionValidator, CallWatchdog.disabled());
    }

    /** The validation result. */
    public sealed interface Verdict {
        /** The block is valid; carries its post-state. */
        record Valid(BlockState state) implements Verdict {}

        /** The block violates a rule. */
        record Invalid(String reason) implements Verdict {}

        /** A contract threw an Error or timed out, which may not occur on other nodes. */
        record ContractError(String reason) implements Verdict {}

        /** The block is well-formed, but its execution result does not match its header. The state root is this node's. */
        record ResultMismatch(String what, Hash stated, Hash computed, Hash stateRoot) implements Verdict {}
    }

    /** A block's decoded transactions, or the reason why decoding failed. */
    public sealed interface Structure {
        /** The decoded transactions; {@code unverified} are those whose signatures are not yet verified. */
        record Read(List<EncodedTransaction> transactions, List<EncodedTransaction> unverified) implements Structure {}

        /** The block violates a rule. */
        record Invalid(String reason) implements Structure {}
    }

    /**
     * Decodes the body, and validates it and the header. Signatures are verified separately. The history root and the results of
     * execution are left to {@link #execute}.
     *
     * @param verified looks up transactions by leaf hash; those that it finds are neither decoded nor verified again
     */
    public Structure checkStructure(
            ProposedBlock block, BlockState parent, Function<List<Hash>, Map<Hash, EncodedTransaction>> verified) {
        Parameters parameters = parent.epochInfo().config().parameters();
        Optional<String> violation = checkHeader(block, parent.header(), parameters);
        if (violation.isPresent()) {
            return new Structure.Invalid(violation.get());
        }
        Map<Hash, EncodedTransaction> known = new HashMap<>();
        List<EncodedTransaction> transactions;
        try {
            transactions = BlockCodec.decodeBody(
                    block.body(), parameters.maxBlockTransactions(), parameters.maxTransactionBytes(), leaves -> {
                        known.putAll(verified.apply(leaves));
                        return known;
                    });
        } catch (MalformedException e) {
            return new Structure.Invalid("the body cannot be read: " + e.getMessage());
        }
        violation = checkTransactions(block, parameters, transactions);
        if (violation.isPresent()) {
            return new Structure.Invalid(violation.get());
        }
        List<EncodedTransaction> unverified = new ArrayList<>(0);
        for (EncodedTransaction transaction : transactions) {
            if (!known.containsKey(transaction.leaf())) {
                unverified.add(transaction);
            }
        }
        return new Structure.Read(transactions, unverified);
    }

    /** Validates a pre-decoded block, given the result of {@link #transactionsOf} for the same body. */
    public Structure checkStructure(ProposedBlock block, BlockState parent, List<EncodedTransaction> transactions) {
        Parameters parameters = parent.epochInfo().config().parameters();
        Optional<String> violation = checkHeader(block, parent.header(), parameters)
                .or(() -> checkTransactions(block, parameters, transactions));
        return violation
                .<Structure>map(Structure.Invalid::new)
                .orElseGet(() -> new Structure.Read(transactions, transactions));
    }

    private Optional<String> checkTransactions(
            ProposedBlock block, Parameters parameters, List<EncodedTransaction> transactions) {
        if (transactions.size() != block.header().transactionCount()) {
            return Optional.of("the header counts " + block.header().transactionCount() + " transactions, the body "
                    + transactions.size());
        }
        if (!BlockCodec.transactionRoot(transactions).equals(block.header().transactionRoot())) {
            return Optional.of("the transactions do not match the header");
        }
        for (EncodedTransaction transaction : transactions) {
            if (!transactionValidator.fitsBlock(transaction, parameters)) {
                return Optional.of("transaction " + transaction.id() + " is too large or for another chain");
            }
        }
        return Optional.empty();
    }

    /** Decodes a block's body; empty if it is malformed or longer than the header declares. Performs no other validation. */
    public Optional<List<EncodedTransaction>> transactionsOf(ProposedBlock block) {
        try {
            return Optional.of(BlockCodec.decodeBody(
                    block.body(),
                    block.header().transactionCount(),
                    block.body().size()));
        } catch (MalformedException e) {
            return Optional.empty(); // reported during validation
        }
    }

    private Optional<String> checkHeader(ProposedBlock block, BlockHeader parent, Parameters parameters) {
        BlockHeader header = block.header();
        if (!header.chainId().equals(chainId)) {
            return Optional.of("the block belongs to chain " + header.chainId());
        }
        if (!HeaderCodec.hash(header).equals(block.hash())) {
            return Optional.of("the header does not have the hash it was sent with");
        }
        if (header.height() != parent.height() + 1) {
            return Optional.of("height " + header.height() + " on a parent of height " + parent.height());
        }
        if (header.timestamp() <= parent.timestamp()) {
            return Optional.of("timestamp " + header.timestamp() + " is not above the parent's, " + parent.timestamp());
        }
        if (RecoveryBlock.isRecovery(header)) {
            return Optional.of(
                    "a recovery block cannot be proposed by validators; it requires the governors' certificate");
        }
        if (!header.configHash().equals(parent.nextConfigHash())) {
            return Optional.of("the header does not match the active validators and parameters");
        }
        long maxBytes =
                parameters.maxBlockBytes() + FRAME_PER_BODY + (long) FRAME_PER_TRANSACTION * header.transactionCount();
        if (header.transactionCount() > parameters.maxBlockTransactions()
                || block.body().size() > maxBytes) {
            return Optional.of("the block is larger than the parameters allow");
        }
        return Optional.empty();
    }

    /**
     * Executes a block whose structure and signatures are valid, and compares the result with the header.
     *
     * @param certified whether a quorum has executed the block; if so, it has no deadline
     */
    public Verdict execute(
            ProposedBlock block, BlockState parent, List<EncodedTransaction> transactions, boolean certified) {
        return execute(block, parent, transactions, newTrace(parent, certified));
    }

    /** Overload that records the execution in an empty trace, under that trace's timer. */
    Verdict execute(
            ProposedBlock block, BlockState parent, List<EncodedTransaction> transactions, ExecutionTrace trace) {
        BlockHeader header = block.header();
        if (!parent.history().root().equals(header.historyRoot())) {
            return new Verdict.Invalid("the history root does not match the parent's chain");
        }
        ContractSet active = contracts.executing(parent);
        Execution execution = new Execution(active, LedgerPolicies::charging, parent, header.timestamp());
        Optional<Verdict> failure = trace.timer().isLimited()
                ? watchdog.run(active, trace.timer(), () -> addAll(execution, transactions, trace))
                        .orElseGet(() -> Optional.of(timedOut(trace)))
                : addAllUnsupervised(execution, transactions, trace);
        if (failure.isPresent()) {
            return failure.get();
        }
        BlockState.Executed executed = execution.finish();
        return compareRoots(header, parent, executed)
                .orElseGet(() -> new Verdict.Valid(
                        new BlockState(parent, header, block.hash(), block.body(), transactions, executed)));
    }

    private static Optional<Verdict> compareRoots(BlockHeader header, BlockState parent, BlockState.Executed executed) {
        Hash root = executed.tree().root();
        return compare("receipt root", header.receiptRoot(), executed.receipts().root(), root)
                .or(() -> compare("state root", header.stateRoot(), root, root))
                .or(() -> compare(
                        "next configuration",
                        header.nextConfigHash(),
                        parent.configHashOf(executed.epochInfo()),
                        root));
    }

    private static Optional<Verdict> compare(String what, Hash stated, Hash computed, Hash stateRoot) {
        return stated.equals(computed)
                ? Optional.empty()
                : Optional.of(new Verdict.ResultMismatch(what, stated, computed, stateRoot));
    }

    /** Returns an empty trace, with a voter's deadline unless the block is certified. */
    ExecutionTrace newTrace(BlockState parent, boolean certified) {
        return watchdog.newTrace(
                certified
                        ? CallTimer.unlimited()
                        : watchdog.voterTimer(
                                contracts.executing(parent),
                                parent.epochInfo().config().parameters()));
    }

    private static Optional<Verdict> addAllUnsupervised(
            Execution execution, List<EncodedTransaction> transactions, ExecutionTrace trace) {
        AtomicReference<Optional<Verdict>> failure = new AtomicReference<>();
        trace.timer().run(() -> failure.set(addAll(execution, transactions, trace)));
        return failure.get();
    }

    /** Returns the first failure. Continues after an Error, so that the trace shows all transactions that throw one. */
    private static Optional<Verdict> addAll(
            Execution execution, List<EncodedTransaction> transactions, ExecutionTrace trace) {
        Optional<Verdict> first = Optional.empty();
        for (EncodedTransaction transaction : transactions) {
            Violation violation =
                    trace.add(execution, transaction, contract -> true).orElse(null);
            if (violation instanceof Violation.ContractError error) {
                first = first.or(() -> Optional.of(
                        new Verdict.ContractError("transaction " + transaction.id() + ": " + error.message())));
                if (trace.timer().isStoppedBy(CallTimer.Stop.SUSPENDED)) {
                    trace.removeLast(); // not this transaction's fault
                    break;
                } else if (!execution.hasThrownError()) {
                    break;
                }
            } else if (violation != null) {
                trace.removeLast();
                return first.or(() -> Optional.of(new Verdict.Invalid(
                        "transaction " + transaction.id() + " is not allowed in this block: " + violation.message())));
            }
        }
        return first;
    }

    private static Verdict timedOut(ExecutionTrace trace) {
        if (trace.timer().isStoppedBy(CallTimer.Stop.CALL_TIMEOUT)) {
            trace.recordTimeout();
        }
        return new Verdict.ContractError("the execution deadline passed in contract "
                + trace.timer().contracts().get(0));
    }
}
