package org.tallystick.internal.block;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.brake.BrakeLimits;
import org.tallystick.internal.chain.RecoveryBlock;
import org.tallystick.internal.codec.BlockCodec;
import org.tallystick.internal.codec.EncodedTransaction;
import org.tallystick.internal.execution.AccountValidator;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.execution.CarriedContracts;
import org.tallystick.internal.execution.Execution;
import org.tallystick.internal.mempool.TransactionValidator;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Hash;
import org.tallystick.model.Parameters;
import org.tallystick.spi.consensus.ProposedBlock;

/**
 * The rules for a block, in two steps, so that the signatures of its transactions can be checked beside the thread that
 * executes. Stateless, safe for use by several threads.
 */
public record BlockValidator(Hash chainId, CarriedContracts contracts, TransactionValidator transactionChecks) {
    /** The most bytes that a block's frame adds to its transactions. */
    private static final int FRAME_PER_TRANSACTION = 4;

    /** The result of a check. */
    public sealed interface Verdict {
        /** It is right, and this is the state after it. */
        record Good(BlockState state) implements Verdict {}

        /** It breaks a rule. */
        record Bad(String reason) implements Verdict {}

        /** A contract ended with an Error on it, which other nodes need not meet. */
        record ContractError(String reason) implements Verdict {}

        /** It is well-formed, but executing it gives something else than its header says. */
        record OtherOutcome(String what, Hash stated, Hash computed) implements Verdict {}
    }

    /** A block's transactions, or why they cannot be read. */
    public sealed interface Form {
        /** As read; {@code fresh} are those whose signatures are not known to be good. */
        record Read(List<EncodedTransaction> transactions, List<EncodedTransaction> fresh) implements Form {}

        /** It breaks a rule. */
        record Bad(String reason) implements Form {}
    }

    /** Checks all but signatures and execution; {@code held} gives transactions that are held here, by leaf hash. */
    public Form checkForm(
            ProposedBlock block, BlockState parent, Function<List<Hash>, Map<Hash, EncodedTransaction>> held) {
        Parameters parameters = parent.epochInfo().config().parameters();
        Optional<String> bad = checkHeader(block, parent.header(), parameters);
        if (bad.isPresent()) {
            return new Form.Bad(bad.get());
        }
        try {
            Map<Hash, EncodedTransaction> known = new HashMap<>();
            List<EncodedTransaction> transactions = BlockCodec.decodeBody(
                    block.body(), parameters.maxBlockTransactions(), parameters.maxTransactionBytes(), leaves -> {
                        known.putAll(held.apply(leaves));
                        return known;
                    });
            return checkTransactions(block, parameters, transactions)
                    .<Form>map(Form.Bad::new)
                    .orElseGet(() -> {
                        List<EncodedTransaction> fresh = transactions.stream()
                                .filter(transaction -> !known.containsKey(transaction.leaf()))
                                .toList();
                        return new Form.Read(transactions, fresh);
                    });
        } catch (MalformedException e) {
            return new Form.Bad("the body cannot be read: " + e.getMessage());
        }
    }

    /** The same for a block that was read ahead, with what {@link #transactionsOf} gave for this very body. */
    public Form checkForm(ProposedBlock block, BlockState parent, List<EncodedTransaction> transactions) {
        Parameters parameters = parent.epochInfo().config().parameters();
        Optional<String> bad = checkHeader(block, parent.header(), parameters)
                .or(() -> checkTransactions(block, parameters, transactions));
        return bad.<Form>map(Form.Bad::new).orElseGet(() -> new Form.Read(transactions, transactions));
    }

    private Optional<String> checkTransactions(
            ProposedBlock block, Parameters parameters, List<EncodedTransaction> transactions) {
        if (transactions.size() != block.header().transactionCount()) {
            return Optional.of("the header counts " + block.header().transactionCount() + " transactions, the body "
                    + transactions.size());
        }
        if (!BlockCodec.transactionRoot(transactions).equals(block.header().transactionRoot())) {
            return Optional.of("the transactions are not those of the header");
        }
        for (EncodedTransaction transaction : transactions) {
            if (!transactionChecks.fitsBlock(transaction, parameters)) {
                return Optional.of("transaction " + transaction.id() + " is too large or for another chain");
            }
        }
        return Optional.empty();
    }

    /** What a block's body holds, if it can be read and is no longer than its header says; nothing else is checked. */
    public Optional<List<EncodedTransaction>> transactionsOf(ProposedBlock block) {
        try {
            return Optional.of(BlockCodec.decodeBody(
                    block.body(),
                    block.header().transactionCount(),
                    block.body().size()));
        } catch (MalformedException e) {
            return Optional.empty(); // told when it is checked
        }
    }

    private Optional<String> checkHeader(ProposedBlock block, BlockHeader parent, Parameters parameters) {
        BlockHeader header = block.header();
        if (!header.chainId().equals(chainId)) {
            return Optional.of("the block is of chain " + header.chainId());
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
        if (RecoveryBlock.is(header)) {
            return Optional.of("a recovery is not agreed on by validators; it comes with its governors' certificate");
        }
        if (!header.configHash().equals(parent.nextConfigHash())) {
            return Optional.of("the header names other validators or parameters than those in force");
        }
        long mostBytes = parameters.maxBlockBytes() + 4L + (long) FRAME_PER_TRANSACTION * header.transactionCount();
        if (header.transactionCount() > parameters.maxBlockTransactions()
                || block.body().size() > mostBytes) {
            return Optional.of("the block is larger than the parameters allow");
        }
        return Optional.empty();
    }

    /**
     * Executes a block whose form and signatures are good, and compares the outcome with the header.
     *
     * @param certified whether a quorum has executed it; then the brake has no limits, whatever this node would count
     */
    public Verdict execute(
            ProposedBlock block, BlockState parent, List<EncodedTransaction> transactions, boolean certified) {
        BlockHeader header = block.header();
        if (!parent.history().root().equals(header.historyRoot())) {
            return new Verdict.Bad("the history root is not that of the parent's chain");
        }
        Execution execution = new Execution(
                contracts.executing(parent),
                parent,
                header.timestamp(),
                certified ? BrakeLimits.NONE : BrakeLimits.VOTER);
        for (EncodedTransaction transaction : transactions) {
            Optional<AccountValidator.Violation> violation = execution.add(transaction);
            if (violation.isPresent() && violation.get() instanceof AccountValidator.Violation.ContractError error) {
                return new Verdict.ContractError("transaction " + transaction.id() + ": " + error.message());
            } else if (violation.isPresent()) {
                return new Verdict.Bad("transaction " + transaction.id() + " is not allowed in this block: "
                        + violation.get().message());
            }
        }
        BlockState.Executed executed = execution.finish();
        Hash receiptRoot = executed.receipts().root();
        if (!receiptRoot.equals(header.receiptRoot())) {
            return new Verdict.OtherOutcome("receipt root", header.receiptRoot(), receiptRoot);
        }
        Hash stateRoot = executed.tree().root();
        if (!stateRoot.equals(header.stateRoot())) {
            return new Verdict.OtherOutcome("state root", header.stateRoot(), stateRoot);
        }
        Hash nextConfig = parent.configHashOf(executed.epochInfo());
        if (!nextConfig.equals(header.nextConfigHash())) {
            return new Verdict.OtherOutcome("next configuration", header.nextConfigHash(), nextConfig);
        }
        return new Verdict.Good(new BlockState(parent, header, block.hash(), block.body(), transactions, executed));
    }
}
