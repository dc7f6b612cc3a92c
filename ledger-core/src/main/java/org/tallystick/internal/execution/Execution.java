package org.tallystick.internal.execution;

import java.security.MessageDigest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.codec.StateKeys;
import org.tallystick.contract.Contract;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.batch.BatchContract;
import org.tallystick.contract.fees.FeesContract;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.governance.Proposal;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.codec.EncodedReceipts;
import org.tallystick.internal.codec.EncodedTransaction;
import org.tallystick.internal.contract.Decision;
import org.tallystick.internal.execution.FeeRules.Charge;
import org.tallystick.internal.governance.PreviewDecisions;
import org.tallystick.internal.limiter.ExecutionLimitError;
import org.tallystick.internal.limiter.ExecutionLimits;
import org.tallystick.internal.state.HashedKey;
import org.tallystick.internal.state.StateKey;
import org.tallystick.internal.state.StateReads;
import org.tallystick.internal.trie.StateTree;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractEvent;
import org.tallystick.model.ContractId;
import org.tallystick.model.Fee;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.Outcome;
import org.tallystick.model.Parameters;
import org.tallystick.model.PublicKey;
import org.tallystick.model.Receipt;
import org.tallystick.model.SafeText;
import org.tallystick.model.SignedTransaction;
import org.tallystick.model.Transaction;

/**
 * Executes the transactions of one block sequentially. Deterministic: the result depends only on the parent block, the
 * header's height and timestamp, and the transactions. Not thread-safe.
 */
public final class Execution {
    private static final Logger LOG = LoggerFactory.getLogger(Execution.class);

    /** A block is full once it has used this multiple of the per-transaction resource limit. */
    public static final int BLOCK_LIMIT_FACTOR = 4;

    /** A block is full once its receipts reach this size, because they are stored as one value. */
    static final int MAX_RECEIPT_BYTES = 16 << 20;

    /**
     * A block is full once its state changes reach this multiple of {@code maxBlockBytes}, and at least
     * {@link #MIN_CHANGED_BYTES}. Changes are held in memory and written in one batch.
     */
    private static final int CHANGED_BYTES_FACTOR = 4;

    static final int MIN_CHANGED_BYTES = 4 << 20;

    /** A block is full once its contracts have taken this many steps, however high the resource limit is. */
    private static final long MAX_BLOCK_STEPS = 3 * ExecutionLimits.MAX.steps();

    private static final int RECEIPT_OVERHEAD = 128;

    private final ContractSet contracts;
    private final AccountValidator rules;
    private final PayerResolver payers;
    private final BlockState parent;
    private final long height;
    private final long timestamp;
    private final StateOverlay block;
    private final BlockFees fees; // null on a ledger without an economy
    private final List<Receipt> receipts = new ArrayList<>();
    private final Salts salts = new Salts();
    private StateKeys.Hasher keys = new StateKeys.Hasher();
    private final long blockLimit;
    private final long maxChangedBytes;
    private long steps;
    private Throwable lastThrown;
    private long used;
    private long receiptBytes;
    private long changedBytes;

    /** Creates the execution of a block. */
    public Execution(ContractSet contracts, BlockState parent, long timestamp) {
        Parameters parameters = parent.epochInfo().config().parameters();
        this.contracts = contracts;
        this.rules = new AccountValidator(() -> parameters, contracts.has(MembersContract.ID));
        this.payers =
                new PayerResolver(() -> contracts, contracts.has(MembersContract.ID), contracts.has(FeesContract.ID));
        this.parent = parent;
        this.height = parent.height() + 1;
        long each = parameters.maxResourceLimit();
        this.blockLimit = each > Long.MAX_VALUE / BLOCK_LIMIT_FACTOR ? Long.MAX_VALUE : BLOCK_LIMIT_FACTOR * each;
        this.maxChangedBytes = Math.max(MIN_CHANGED_BYTES, (long) CHANGED_BYTES_FACTOR * parameters.maxBlockBytes());
        this.timestamp = timestamp;
        this.block = new StateOverlay(parent);
        this.fees = payers.fees().isPresent() ? new BlockFees(payers.fees().get(), block, timestamp) : null;
    }

    /**
     * Executes the next transaction if it is valid at this position. An invalid one has no effect, so others can follow.
     *
     * @return empty if it was executed, regardless of its outcome; otherwise the reason why it cannot be included here
     * @throws org.tallystick.spi.storage.StorageException if the state cannot be read
     */
    public Optional<AccountValidator.Violation> add(EncodedTransaction transaction) {
        return add(transaction, OptionalLong.empty());
    }

    /**
     * Like {@link #add(EncodedTransaction)}, for the test harness, which repeats a call in uninstrumented classes.
     *
     * @param knownSteps if present, these steps are billed, and none are counted
     */
    public Optional<AccountValidator.Violation> add(EncodedTransaction transaction, OptionalLong knownSteps) {
        if (parent.epochInfo().isEnding()) {
            return Optional.of(new AccountValidator.Violation.BlockFull(
                    "the epoch ends with block " + parent.epochInfo().boundary() + "; until then blocks are empty"));
        }
        if (used >= blockLimit) {
            return Optional.of(new AccountValidator.Violation.BlockFull(
                    "the block has used " + used + " resource units; its limit is " + blockLimit));
        }
        if (steps >= MAX_BLOCK_STEPS) {
            return Optional.of(new AccountValidator.Violation.BlockFull(
                    "the contracts have executed " + steps + " steps in the block; its limit is " + MAX_BLOCK_STEPS));
        }
        if (receiptBytes >= MAX_RECEIPT_BYTES || changedBytes >= maxChangedBytes) {
            return Optional.of(new AccountValidator.Violation.BlockFull("the block has " + receiptBytes
                    + " bytes of receipts and has changed " + changedBytes + " bytes of state; it is full at "
                    + MAX_RECEIPT_BYTES + " or " + maxChangedBytes));
        }
        Transaction body = transaction.transaction().body();
        HashedKey lane = HashedKey.of(StateKey.lane(body.sender(), body.lane()), keys);
        Optional<AccountValidator.Violation> violation = rules.check(transaction.transaction(), lane, block, timestamp);
        if (violation.isPresent()) {
            return violation;
        }
        Charge charge = fees == null ? null : fees.assess(transaction);
        if (charge instanceof Charge.Rejected rejected) {
            return Optional.of(rejected.violation());
        } else if (fees == null && body.fee().isPresent()) {
            return Optional.of(FeeRules.needlessFee());
        }
        QuotaCharge quotaCharge = payers.hasMembers()
                ? payers.quotaCharge(body, transaction.size(), block, timestamp)
                : PayerResolver.FREE;
        Optional<String> shortfall = quotaCharge.shortfall(body, transaction.size());
        return shortfall.isPresent()
                ? Optional.of(new AccountValidator.Violation.OverQuota(shortfall.get()))
                : execute(transaction, lane, quotaCharge, charge, knownSteps);
    }

    private Optional<AccountValidator.Violation> execute(
            EncodedTransaction transaction,
            HashedKey lane,
            QuotaCharge quotaCharge,
            Charge charge,
            OptionalLong knownSteps) {
        Transaction body = transaction.transaction().body();
        ResourceMeter meter = new ResourceMeter(body.resourceLimit());
        StateOverlay own = new StateOverlay(block);
        if (fees != null) {
            fees.hold(charge, own);
        }
        ContractCallContext call =
                new ContractCallContext(contracts, transaction.id(), body, parent, timestamp, own, meter, keys);
        Optional<Contract<?>> contract = contracts.find(body.contract());
        Outcome outcome = contract.isEmpty()
                ? new Outcome.Failed(Outcome.Cause.UNKNOWN_CONTRACT)
                : outcome(contract.get(), transaction.transaction(), call, meter, knownSteps);
        Throwable error = call.error();
        if (error != null) {
            keys = new StateKeys.Hasher(); // the Error may have interrupted a hash computation
            logFailure(body, transaction.id(), error);
            return Optional.of(new AccountValidator.Violation.ContractError(
                    "contract " + body.contract() + " failed with " + ContractSet.describe(error) + " on this node"));
        }
        long growth = 0;
        if (outcome instanceof Outcome.Succeeded && !quotaCharge.quotas().isEmpty()) {
            growth = own.growth();
            outcome = quotaCharge.stateExceeded(body, growth).orElse(outcome);
        }
        if (!(outcome instanceof Outcome.Succeeded) && rules.mustSucceed(body, block)) {
            return Optional.of(new AccountValidator.Violation.ContractError(
                    "this call is valid only if it succeeds, but its outcome is " + outcome));
        }
        block.put(lane, AccountValidator.encodeSequence(body.sequence() + 1));
        boolean succeeded = outcome instanceof Outcome.Succeeded;
        long written = succeeded ? own.sizeInBytes() : 0;
        if (succeeded) {
            block.merge(own);
        }
        changedBytes += written;
        steps += meter.steps();
        List<ContractEvent> events = succeeded ? call.events() : List.of();
        Optional<Fee.Paid> paid = fees == null ? Optional.empty() : fees.settle(charge, transaction, succeeded, meter);
        Receipt receipt = new Receipt(
                transaction.id(),
                height,
                receipts.size(),
                outcome,
                meter.used(),
                events,
                salts.ofReceipt(transaction),
                paid);
        receipts.add(receipt);
        receiptBytes += sizeOf(receipt);
        used = Math.addExact(used, meter.usedOfBlock());
        if (!quotaCharge.quotas().isEmpty()) {
            chargeQuotas(quotaCharge, transaction, receipt, written, growth);
        }
        return Optional.empty();
    }

    private void chargeQuotas(
            QuotaCharge quotaCharge, EncodedTransaction transaction, Receipt receipt, long written, long growth) {
        Transaction body = transaction.transaction().body();
        boolean succeeded = receipt.succeeded();
        int validators = parent.epochInfo().config().validators().size();
        long overhead = QuotaCharge.OVERHEAD + (receipt.index() == 0 ? QuotaCharge.ofBlock(validators) : 0);
        long bytes = transaction.size() + overhead + sizeOf(receipt) + written;
        long prepaid = succeeded && PayerResolver.allowsObjection(body) ? QuotaCharge.ofObjection(validators) : 0;
        quotaCharge.charge(
                block,
                keys,
                Math.max(bytes, receipt.resourcesUsed()) + prepaid,
                QuotaCharge.laneGrowth(body) + (succeeded ? growth : 0));
    }

    /** Returns the execution steps used in the block so far. */
    public long stepsUsed() {
        return steps;
    }

    /** Returns the number of steps at which the block is full. */
    public long stepLimit() {
        return MAX_BLOCK_STEPS;
    }

    /** Returns the resource units used by the block so far, with group operations weighted. */
    public long unitsUsed() {
        return used;
    }

    /** Returns the number of resource units at which the block is full. */
    public long unitLimit() {
        return blockLimit;
    }

    /**
     * Returns the state changes that governance calls would cause in the next block. Propagates exceptions from the contracts
     * and the execution limiter.
     *
     * @param state the block's post-state, which must not change during the dry run
     */
    public static Map<HashedKey, Optional<Bytes>> dryRun(
            ContractSet contracts, BlockState block, StateReads state, Instant time, Proposal proposal)
            throws ContractRevert {
        Transaction body = Transaction.builder(block.header().chainId(), GovernanceContract.ACCOUNT)
                .laneAndSequence(0, 0)
                .validUntil(time)
                .call(GovernanceContract.ID, Bytes.EMPTY)
                .build();
        StateOverlay own = new StateOverlay(state);
        ResourceMeter meter =
                new ResourceMeter(block.epochInfo().config().parameters().maxResourceLimit());
        ContractCallContext context = new ContractCallContext(
                contracts, Hash.ZERO, body, block, time.toEpochMilli(), own, meter, new StateKeys.Hasher());
        Decision decision = PreviewDecisions.of(
                proposal, time, new ContractStateReader(contracts, GovernanceContract.ID, own::get));
        return meter.run(() -> {
            context.callAll(proposal.calls(), decision);
            return own.changes();
        });
    }

    private static long sizeOf(Receipt receipt) {
        long size = RECEIPT_OVERHEAD;
        if (receipt.outcome() instanceof Outcome.Succeeded succeeded) {
            size += succeeded.result().size();
        } else if (receipt.outcome() instanceof Outcome.Reverted) {
            size += Outcome.MAX_CODE + Outcome.MAX_VALUES;
        }
        for (ContractEvent event : receipt.events()) {
            size += ContractEvent.MAX_NAME + event.data().size();
        }
        return size;
    }

    private Outcome outcome(
            Contract<?> contract,
            SignedTransaction signed,
            ContractCallContext call,
            ResourceMeter meter,
            OptionalLong knownSteps) {
        Transaction body = signed.body();
        lastThrown = null;
        Outcome outcome;
        try {
            meter.call(body.call().size());
            if (parent.epochInfo().config().parameters().protocol() >= 2) {
                for (int i = 1; i < signed.signatures().size(); i++) {
                    meter.verification(0);
                }
            }
            meter.use(ResourceMeter.unitsOf(knownSteps.orElse(0)));
            outcome = new Outcome.Succeeded(
                    knownSteps.isPresent() || BuiltInContracts.runsOnlyOwnCode(contract)
                            ? ContractSet.run(contract, body.call(), call)
                            : meter.run(() -> ContractSet.run(contract, body.call(), call)));
        } catch (ContractRevert rejection) {
            lastThrown = rejection;
            outcome = reverted(body.contract(), rejection);
        } catch (ResourceMeter.Exhausted e) {
            lastThrown = e;
            outcome = new Outcome.Failed(Outcome.Cause.OUT_OF_RESOURCES);
        } catch (Exception e) { // includes checked exceptions, which not every compiler enforces
            lastThrown = e;
            logFailure(body, call.transactionId(), e);
            outcome = new Outcome.Failed(Outcome.Cause.EXCEPTION);
        } catch (Throwable e) {
            lastThrown = e;
            if (!(e instanceof ExecutionLimitError && meter.isAborted())) {
                call.recordLocalFailure(e);
                return null;
            }
            logFailure(body, call.transactionId(), e);
            outcome = new Outcome.Failed(Outcome.Cause.EXCEPTION);
        }
        return meter.exhausted() ? new Outcome.Failed(Outcome.Cause.OUT_OF_RESOURCES) : outcome;
    }

    private static void logFailure(Transaction body, Hash id, Throwable thrown) {
        if (LOG.isDebugEnabled()) {
            LOG.debug("contract {} failed on transaction {}", body.contract(), id, SafeText.thrown(thrown));
        }
    }

    private Outcome reverted(ContractId called, ContractRevert revert) {
        try {
            OptionalInt call = called.equals(BatchContract.ID) ? revert.call() : OptionalInt.empty();
            return new Outcome.Reverted(revert.contract().orElse(called), revert.code(), revert.values(), call);
        } catch (RuntimeException e) { // null or out-of-bounds code or values: as deterministic as a revert
            lastThrown = e;
            return new Outcome.Failed(Outcome.Cause.EXCEPTION);
        }
    }

    /** Returns the exception of the last executed call, unless it succeeded. For contract tests; not part of any receipt. */
    public Optional<Throwable> lastThrown() {
        return Optional.ofNullable(lastThrown);
    }

    /** Returns whether the last executed call ended with an Error or a similar throwable. */
    public boolean hasThrownError() {
        return lastThrown != null && !(lastThrown instanceof Exception);
    }

    StateOverlay overlay() {
        return block;
    }

    Receipt lastReceipt() {
        return receipts.get(receipts.size() - 1);
    }

    public int size() {
        return receipts.size();
    }

    public BlockState.Executed finish() {
        if (fees != null) {
            fees.finish();
            recordParentProposer();
        }
        if (!receipts.isEmpty()) {
            salts.addToSubtrees(block, receipts.get(receipts.size() - 1), keys);
        }
        ReleaseActivation.apply(parent, block, timestamp);
        Map<HashedKey, Optional<Bytes>> changes = ascending(block.changes());
        return new BlockState.Executed(
                EncodedReceipts.of(receipts),
                changes,
                parent.tree().with(treeChanges(changes)),
                EpochConfigResolver.after(parent.epochInfo(), height, block, contracts.has(GovernanceContract.ID)));
    }

    /** Records the proposer for staking rewards. The genesis block and recovery blocks have none. */
    private void recordParentProposer() {
        PublicKey proposer = parent.header().proposer();
        if (contracts.has(Genesis.STAKING_CONTRACT)
                && parent.epochInfo().config().validators().indexOf(proposer).isPresent()) {
            StateMap<PublicKey, Long> lastBlocks = BuiltInContracts.staking().lastBlocks();
            block.put(
                    HashedKey.of(StateKey.of(Genesis.STAKING_CONTRACT, lastBlocks.stateKey(proposer)), keys),
                    lastBlocks.encode(parent.height()));
        }
    }

    /** Sorts the changes by hashed key once, for both the trie and the store. */
    private static Map<HashedKey, Optional<Bytes>> ascending(Map<HashedKey, Optional<Bytes>> changes) {
        List<Map.Entry<HashedKey, Optional<Bytes>>> sorted = new ArrayList<>(changes.entrySet());
        sorted.sort((change, other) ->
                change.getKey().hash().compareTo(other.getKey().hash()));
        Map<HashedKey, Optional<Bytes>> ascending = new LinkedHashMap<>(2 * sorted.size());
        sorted.forEach(change -> ascending.put(change.getKey(), change.getValue()));
        return Collections.unmodifiableMap(ascending);
    }

    /** Converts the changes for the authenticated tree, sorted by ascending hashed key. */
    public static List<StateTree.Change> treeChanges(Map<HashedKey, Optional<Bytes>> changes) {
        List<StateTree.Change> ascending = new ArrayList<>(changes.size());
        MessageDigest digest = Sha256.digest();
        changes.forEach((key, value) -> ascending.add(new StateTree.Change(key.hash(), valueHash(value, digest))));
        ascending.sort((change, other) -> change.key().compareTo(other.key()));
        return ascending;
    }

    private static Hash valueHash(Optional<Bytes> value, MessageDigest digest) {
        if (value.isEmpty()) {
            return null;
        }
        value.get().updateDigest(digest);
        return Hash.of(digest.digest());
    }
}
