package org.tallystick.internal.block;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.api.SubmitResult;
import org.tallystick.codec.StateKeys;
import org.tallystick.contract.accounts.AccountsContract;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.governance.GovernanceState;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contract.members.MembersState;
import org.tallystick.contract.members.QuotaState;
import org.tallystick.contract.registry.RegistryContract;
import org.tallystick.internal.chain.BlockTree;
import org.tallystick.internal.chain.FinalChain;
import org.tallystick.internal.chain.Snapshot;
import org.tallystick.internal.codec.EncodedTransaction;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.lifecycle.DurationMeter;
import org.tallystick.internal.mempool.Mempool;
import org.tallystick.internal.mempool.PendingSubmissions;
import org.tallystick.internal.mempool.TransactionAdmission;
import org.tallystick.internal.state.HashedKey;
import org.tallystick.internal.state.StateKey;
import org.tallystick.internal.trie.TriePrefix;
import org.tallystick.model.AccountId;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.spi.consensus.EngineEvent;

/** Commits final blocks to disk, then notifies all listeners. Runs on the ledger thread unless noted otherwise. */
public final class BlockCommitter {
    private static final Logger LOG = LoggerFactory.getLogger(BlockCommitter.class);

    /** Contracts other than {@code members} whose state determines admission exemptions. */
    private static final Set<String> EXEMPTING_CONTRACTS =
            Set.of(GovernanceContract.ID.name(), RegistryContract.ID.name(), AccountsContract.ID.name());

    /** Newly finalized blocks, oldest first, and the last block's certificate. */
    public record Step(List<BlockState> blocks, Bytes certificate) {
        public BlockState last() {
            return blocks.get(blocks.size() - 1);
        }
    }

    private final FinalChain chain;
    private final BlockTree tree;
    private final Mempool mempool;
    private final PendingSubmissions submissions;
    private final TransactionAdmission admission;
    private final Consumer<EngineEvent> engine;
    private final DurationMeter commits;
    private final List<Consumer<Step>> listeners = new ArrayList<>();
    private final List<Runnable> snapshotListeners = new ArrayList<>();

    public BlockCommitter(
            FinalChain chain,
            BlockTree tree,
            Mempool mempool,
            PendingSubmissions submissions,
            TransactionAdmission admission,
            Consumer<EngineEvent> engine,
            DurationMeter commits) {
        this.commits = commits;
        this.chain = chain;
        this.tree = tree;
        this.mempool = mempool;
        this.submissions = submissions;
        this.admission = admission;
        this.engine = engine;
    }

    /** Adds a listener that is called on the ledger thread after each commit. Must be called before the node starts. */
    public void addListener(Consumer<Step> listener) {
        listeners.add(listener);
    }

    /** Registers a callback to run on the ledger thread after a snapshot is installed. */
    public void onInstalled(Runnable action) {
        snapshotListeners.add(action);
    }

    /** Installs the snapshot of a later block; blocks built on an older one are discarded. */
    void install(Snapshot snapshot, List<TriePrefix> prefixes) {
        BlockState head = chain.install(snapshot, prefixes);
        LOG.info("installed the snapshot of block {}, {}", head.height(), head.hash());
        mempool.skipTo(head)
                .forEach(passed -> submissions.complete(
                        passed.id(),
                        new SubmitResult.Indeterminate(
                                passed.id(),
                                "its sequence number was used in blocks that this node skipped; query a node that stores"
                                        + " them for the outcome of this transaction")));
        mempool.dropExpired(head.header().timestamp()).forEach(this::drop);
        admission.dropDisallowed(); // the snapshot may have skipped epochs
        mempool.dropUnauthorized(account -> true, head).forEach(this::drop);
        admission.dropOverQuota(List.of());
        admission.dropUnpayable(List.of());
        tree.prune(head).forEach(given -> admission.requeue(given.transactions()));
        admission.notifyEngine();
        engine.accept(new EngineEvent.Finalized(head.header(), head.hash(), snapshot.certificate(), head.epochInfo()));
        snapshotListeners.forEach(Runnable::run);
    }

    /** Finalizes a validated block and its ancestors. Idempotent. */
    public void finalizeBlock(Hash hash, Bytes certificate) {
        toWrite(hash).ifPresent(target -> notifyListeners(write(target, certificate)));
    }

    /** Returns the validated block if it is in memory and not yet final. */
    Optional<BlockState> toWrite(Hash hash) {
        Optional<BlockState> target = tree.find(hash);
        if (target.isEmpty() && chain.reader().heightOf(hash).isEmpty()) {
            LOG.warn("block {} is final but missing on this node; waiting to fetch it", hash);
        }
        return target.filter(block -> block.height() > chain.head().height());
    }

    /** Persists a block and its ancestors. Must run on the ledger thread, or while that thread executes only their descendants. */
    Step write(BlockState target, Bytes certificate) {
        return new Step(commits.time(() -> chain.extend(target, certificate)), certificate);
    }

    /** Notifies the listeners of a commit, on the ledger thread. */
    void notifyListeners(Step step) {
        List<EncodedTransaction> included = step.blocks().stream()
                .flatMap(block -> block.transactions().stream())
                .toList();
        BlockHeader last = step.last().header();
        mempool.onFinalized(included, last.timestamp()).forEach(this::drop);
        admission.onFinalized(included.size());
        step.blocks().forEach(block -> block.receipts().forEach(submissions::complete));
        tree.prune(step.last()).forEach(given -> admission.requeue(given.transactions()));
        dropUnauthorized(step);
        if (!last.configHash().equals(last.nextConfigHash())) { // an epoch has ended
            admission.dropDisallowed();
        }
        admission.dropOverQuota(included);
        admission.dropUnpayable(step.blocks());
        admission.notifyEngine(); // first, or the engine would request a block for transactions that are already final
        engine.accept(new EngineEvent.Finalized(
                step.last().header(),
                step.last().hash(),
                step.certificate(),
                step.last().epochInfo()));
        listeners.forEach(listener -> listener.accept(step));
    }

    /**
     * Rechecks senders that may have lost write permission. Only the removal of an organisation rechecks all senders; otherwise
     * a member could trigger a full mempool scan with every block.
     */
    private void dropUnauthorized(Step step) {
        Set<AccountId> changed = new HashSet<>();
        boolean all = false;
        boolean exemptions = false;
        for (BlockState block : step.blocks()) {
            for (Map.Entry<HashedKey, Optional<Bytes>> change : block.changes().entrySet()) {
                StateKey key = change.getKey().key();
                StateKeys.accountOf(key.space(), key.key()).ifPresent(changed::add);
                boolean ofMembers = key.space().equals(MembersContract.ID.name()) && !QuotaState.isUsage(key.key());
                if (ofMembers && change.getValue().isEmpty()) {
                    Optional<AccountId> removed = MembersState.accountOf(key.key());
                    removed.ifPresent(changed::add);
                    all |= removed.isEmpty();
                }
                boolean isProposal =
                        key.space().equals(GovernanceContract.ID.name()) && GovernanceState.isProposal(key.key());
                exemptions |= ofMembers || (EXEMPTING_CONTRACTS.contains(key.space()) && !isProposal);
            }
        }
        if (all || exemptions || !changed.isEmpty()) {
            mempool.dropUnauthorized(all ? account -> true : changed::contains, step.last())
                    .forEach(this::drop);
        }
    }

    private void drop(Mempool.Dropped dropped) {
        submissions.drop(dropped);
    }
}
