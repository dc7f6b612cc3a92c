package org.tallystick.internal.block;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import org.tallystick.codec.BlockCodec;
import org.tallystick.codec.EncodedTransaction;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.internal.execution.AccountValidator.Violation;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.execution.CarriedContracts;
import org.tallystick.internal.execution.Execution;
import org.tallystick.internal.mempool.Mempool;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.NodeId;
import org.tallystick.model.Parameters;
import org.tallystick.model.PublicKey;
import org.tallystick.model.ValidatorSet;

/**
 * Makes new blocks from the mempool. For one thread.
 *
 * @param leaveOut receives transactions that this node cannot execute, and the reason
 * @param keys the voting keys that it holds
 * @param nanoTime the node's clock
 */
public record BlockBuilder(
        Hash chainId,
        CarriedContracts contracts,
        Mempool mempool,
        BiConsumer<Hash, String> leaveOut,
        NodeId self,
        Set<PublicKey> keys,
        LongSupplier nanoTime) {
    /** How many times a block's worth of transactions is looked at, as some stand in earlier blocks not yet final. */
    private static final int LOOK_AHEAD = 4;

    private static final long MAX_TRIAL_MS = 20;

    public BlockBuilder {
        keys = Set.copyOf(keys);
    }

    /**
     * Makes a block on a parent.
     *
     * @param now the present in milliseconds; the timestamp, unless the parent's is as late
     * @return empty when there is nothing to order and an empty block is not wanted, and when this node is no validator
     *     of the parent's next block
     */
    public Optional<BlockState> build(BlockState parent, long now, Bytes engineFields, boolean evenIfEmpty) {
        LedgerConfig config = parent.outlook().config();
        Optional<PublicKey> proposer = proposer(config.validators());
        if (proposer.isEmpty()) {
            return Optional.empty();
        }
        long timestamp = Math.max(now, parent.header().timestamp() + 1);
        Execution execution = new Execution(contracts.executing(parent), parent, timestamp);
        List<EncodedTransaction> picked = pick(
                execution,
                config.parameters(),
                config.parameters().viewTimeoutMs() / 2, // others wait for a leader no longer, and execute this too
                mempool.candidates(LOOK_AHEAD * config.parameters().maxBlockTransactions()));
        if (picked.isEmpty() && !evenIfEmpty) {
            return Optional.empty();
        }
        BlockState.Executed executed = execution.finish();
        BlockHeader header = new BlockHeader(
                chainId,
                parent.height() + 1,
                parent.hash(),
                timestamp,
                proposer.get(),
                picked.size(),
                BlockCodec.transactionRoot(picked),
                executed.receipts().root(),
                executed.tree().root(),
                parent.history().root(),
                parent.header().nextConfigHash(),
                parent.configHashOf(executed.outlook()),
                engineFields);
        return Optional.of(new BlockState(
                parent, header, HeaderCodec.hash(header), BlockCodec.encodeBody(picked), picked, executed));
    }

    private Optional<PublicKey> proposer(ValidatorSet validators) {
        OptionalInt index = validators.indexOf(self);
        return index.isEmpty()
                ? Optional.empty()
                : Optional.of(validators.get(index.getAsInt()).key()).filter(keys::contains);
    }

    /** Executes some transactions only to exclude those that fail with an Error on this node; for a short time. */
    public void tryOut(BlockState parent, long now, List<List<EncodedTransaction>> lanes) {
        if (contracts.missingAfter(parent).isPresent()) {
            return;
        }
        Execution execution = new Execution(
                contracts.executing(parent),
                parent,
                Math.max(now, parent.header().timestamp() + 1));
        pick(execution, parent.outlook().config().parameters(), MAX_TRIAL_MS, lanes);
    }

    /** Executes what fits, and leaves out for good what this node cannot execute; the first of all takes its time. */
    private List<EncodedTransaction> pick(
            Execution execution, Parameters parameters, long millis, List<List<EncodedTransaction>> lanes) {
        long end = nanoTime.getAsLong() + millis * 1_000_000;
        List<EncodedTransaction> picked = new ArrayList<>();
        boolean begun = false;
        long bytes = 0;
        for (List<EncodedTransaction> lane : lanes) {
            for (EncodedTransaction transaction : lane) {
                long withThis = bytes + transaction.bytes().size();
                if (picked.size() == parameters.maxBlockTransactions()
                        || withThis > parameters.maxBlockBytes()
                        || (begun && nanoTime.getAsLong() - end > 0)) {
                    return picked;
                }
                Optional<Violation> violation = execution.add(transaction);
                if (violation.isEmpty()) {
                    picked.add(transaction);
                    bytes = withThis;
                    begun = true;
                } else if (violation.get() instanceof Violation.BlockFull) {
                    return picked;
                } else if (violation.get() instanceof Violation.ContractError error) {
                    leaveOut.accept(transaction.id(), error.message());
                    begun = true;
                    break;
                } else if (!(violation.get() instanceof Violation.SequenceUsed)) {
                    break; // what follows in the lane cannot be next either
                }
            }
        }
        return picked;
    }
}
