package org.tallystick.internal.block;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.function.ToIntFunction;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.internal.block.BlockShares.Resources;
import org.tallystick.internal.brake.BrakeLimits;
import org.tallystick.internal.codec.BlockCodec;
import org.tallystick.internal.codec.EncodedTransaction;
import org.tallystick.internal.execution.AccountValidator.Violation;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.execution.CarriedContracts;
import org.tallystick.internal.execution.Execution;
import org.tallystick.internal.mempool.Mempool;
import org.tallystick.model.AccountId;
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
 * @param leaveOut receives transactions that this node cannot execute or that are not paid for, and the reason
 * @param keys the voting keys that it holds
 * @param nanoTime the node's clock
 * @param intervalMillis the engine's fixed interval between blocks, or 0
 */
public record BlockBuilder(
        Hash chainId,
        CarriedContracts contracts,
        Mempool mempool,
        BiConsumer<Hash, Violation> leaveOut,
        NodeId self,
        Set<PublicKey> keys,
        LongSupplier nanoTime,
        Probation probation,
        ToIntFunction<Parameters> intervalMillis) {
    /** How many times a block's worth of transactions is looked at, as some stand in earlier blocks not yet final. */
    private static final int LOOK_AHEAD = 4;

    private static final long MAX_TRIAL_MS = 20;

    /**
     * While payers compete, one may take a whole block more than the others once in this time. Without such a limit it
     * would fill all the room that they leave, and each of their calls would wait for several full blocks.
     */
    private static final double MS_FOR_A_BLOCK_OF_LEAD = 2_000;

    /** The time since the parent counts in full up to this many milliseconds, or up to the engine's fixed interval. */
    private static final long QUICK_BLOCK_MS = 60;

    /**
     * What each further millisecond counts. With its full weight, on nodes that are short of processor time, a slow block
     * would make the next one larger, and so slower still.
     */
    private static final double SLOW_WEIGHT = 1.0 / 32;

    /** The least lead, as a part of a block, so that fast blocks stay worth their fixed cost. */
    private static final double MIN_LEAD = 1.0 / 128;

    private static final double ANY_LEAD = Double.POSITIVE_INFINITY;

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
        LedgerConfig config = parent.epochInfo().config();
        Optional<PublicKey> proposer = proposer(config.validators());
        if (proposer.isEmpty()) {
            return Optional.empty();
        }
        long timestamp = Math.max(now, parent.header().timestamp() + 1);
        Execution execution = new Execution(contracts.executing(parent), parent, timestamp);
        List<List<EncodedTransaction>> byPayer =
                mempool.candidates(LOOK_AHEAD * config.parameters().maxBlockTransactions());
        double lead =
                leadAfter(timestamp - parent.header().timestamp(), intervalMillis.applyAsInt(config.parameters()));
        List<EncodedTransaction> picked = pick(
                execution,
                config.parameters(),
                config.parameters().viewTimeoutMs() / 2, // others wait for a leader no longer, and execute this too
                byPayer,
                byPayer.size() > 1 || mempool.isContended() ? lead : ANY_LEAD);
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
                parent.configHashOf(executed.epochInfo()),
                engineFields);
        return Optional.of(new BlockState(
                parent, header, HeaderCodec.hash(header), BlockCodec.encodeBody(picked), picked, executed));
    }

    /** The part of a block by which one payer may lead the others, some milliseconds after the parent's timestamp. */
    static double leadAfter(long millis, int intervalMillis) {
        long inFull = Math.max(QUICK_BLOCK_MS, intervalMillis);
        double counted = millis <= inFull ? millis : inFull + (millis - inFull) * SLOW_WEIGHT;
        return Math.max(MIN_LEAD, counted / MS_FOR_A_BLOCK_OF_LEAD);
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
        pick(execution, parent.epochInfo().config().parameters(), MAX_TRIAL_MS, lanes, ANY_LEAD);
    }

    /** Executes what fits, and leaves out what this node cannot execute; the first of all takes its time. */
    private List<EncodedTransaction> pick(
            Execution execution,
            Parameters parameters,
            long millis,
            List<List<EncodedTransaction>> byPayer,
            double maxLead) {
        Resources limit = new Resources(
                parameters.maxBlockTransactions(),
                parameters.maxBlockBytes(),
                execution.unitLimit(),
                execution.stepLimit(),
                millis * 1_000_000);
        BlockShares shares = new BlockShares(byPayer, limit, maxLead);
        List<EncodedTransaction> picked = new ArrayList<>();
        long began = nanoTime.getAsLong();
        long now = began;
        boolean begun = false;
        long bytes = 0;
        for (EncodedTransaction transaction = shares.next(); transaction != null; transaction = shares.next()) {
            if (picked.size() == limit.transactions() || (begun && now - began > limit.nanos())) {
                break;
            }
            if (bytes + transaction.size() > limit.bytes()) {
                shares.skipPayer();
                continue;
            }
            long unitsBefore = execution.unitsUsed();
            long stepsBefore = execution.stepsUsed();
            long before = now;
            Violation violation = add(execution, transaction, now).orElse(null);
            now = nanoTime.getAsLong();
            if (violation == null) {
                picked.add(transaction);
                bytes += transaction.size();
                begun = true;
                shares.charge(new Resources(
                        1,
                        transaction.size(),
                        execution.unitsUsed() - unitsBefore,
                        execution.stepsUsed() - stepsBefore,
                        now - before));
            } else if (violation instanceof Violation.BlockFull) {
                break;
            } else if (!(violation instanceof Violation.SequenceUsed)) { // that one stands in a block not yet final
                if (violation instanceof Violation.ContractError
                        || violation instanceof Violation.OverQuota
                        || violation instanceof Violation.Unpaid) {
                    leaveOut.accept(transaction.id(), violation);
                    begun = true;
                }
                shares.charge(new Resources(0, 0, 0, 0, now - before));
            }
        }
        return picked;
    }

    /** Executes a transaction, with low limits if the brake has stopped a call of its sender lately, or of its sponsor's. */
    private Optional<Violation> add(Execution execution, EncodedTransaction transaction, long now) {
        AccountId payer = transaction.transaction().body().feePayer(); // sponsored senders cost nothing to make
        boolean isOnProbation = probation.holds(payer, now);
        Optional<Violation> violation =
                execution.add(transaction, isOnProbation ? BrakeLimits.PROBATION : BrakeLimits.LEADER);
        if (!(violation.orElse(null) instanceof Violation.ContractError error) || !error.isStop()) {
            return violation;
        }
        probation.begin(payer, now);
        String hint = "; the limits are low for a minute after a call of the same sender or sponsor was stopped";
        return isOnProbation ? Optional.of(new Violation.ContractError(error.message() + hint, true)) : violation;
    }
}
