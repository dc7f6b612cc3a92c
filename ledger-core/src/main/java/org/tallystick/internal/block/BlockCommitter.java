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

/** Commits final blocks to disk, then informs all listeners. On the ledger thread, but for what says otherwise. */
public final class BlockCommitter {
    private static final Logger LOG = LoggerFactory.getLogger(BlockCommitter.class);

    /** The contracts, beside members, whose state decides on exemptions from admission. */
    private static final Set<String> GRANT_EXEMPTIONS =
            Set.of(GovernanceContract.ID.name(), RegistryContract.ID.name(), AccountsContract.ID.name());

    /** Newly final blocks, oldest first, with the certificate of the last. */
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
    private final List<Runnable> installed = new ArrayList<>();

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

    /** Adds a listener, called on the ledger thread once a step is on disk; before the node starts. */
    public void listen(Consumer<Step> listener) {
        listeners.add(listener);
    }

    /** Adds an action that runs on the ledger thread after a snapshot was installed. */
    public void onInstalled(Runnable action) {
        installed.add(action);
    }

    /** Installs the snapshot of a later block; blocks built on an older one are discarded. */
    void install(Snapshot snapshot, List<TriePrefix> places) {
        BlockState head = chain.install(snapshot, places);
        LOG.info("installed the snapshot of block {}, {}", head.height(), head.hash());
        mempool.skipTo(head)
                .forEach(passed -> submissions.complete(
                        passed.id(),
                        new SubmitResult.Indeterminate(
                                passed.id(),
                                "its sequence number was used in blocks that this node has skipped; a node that keeps"
                                        + " them can tell whether by this transaction")));
        mempool.dropExpired(head.header().timestamp()).forEach(this::drop);
        admission.dropUnfit(); // epochs may have ended meanwhile
        mempool.dropForeign(account -> true, head).forEach(this::drop);
        admission.dropOverQuota(List.of());
        admission.dropUnpayable(List.of());
        tree.prune(head).forEach(given -> admission.takeBack(given.transactions()));
        admission.tellWork();
        engine.accept(new EngineEvent.Finalized(head.header(), head.hash(), snapshot.certificate(), head.epochInfo()));
        installed.forEach(Runnable::run);
    }

    /** Makes a checked block and its ancestors final. A block that is final already is left as it is. */
    public void makeFinal(Hash hash, Bytes certificate) {
        toWrite(hash).ifPresent(target -> tell(write(target, certificate)));
    }

    /** A checked block, if it is held here and not final yet. */
    Optional<BlockState> toWrite(Hash hash) {
        Optional<BlockState> target = tree.find(hash);
        if (target.isEmpty() && chain.reader().heightOf(hash).isEmpty()) {
            LOG.warn("block {} is final but missing on this node; waiting to fetch it", hash);
        }
        return target.filter(block -> block.height() > chain.head().height());
    }

    /** Writes a block and its ancestors, on the ledger thread or while nothing but their descendants is executed there. */
    Step write(BlockState target, Bytes certificate) {
        return new Step(commits.time(() -> chain.extend(target, certificate)), certificate);
    }

    /** Informs the listeners of what has been written; on the ledger thread. */
    void tell(Step step) {
        List<EncodedTransaction> included = step.blocks().stream()
                .flatMap(block -> block.transactions().stream())
                .toList();
        BlockHeader last = step.last().header();
        mempool.becameFinal(included, last.timestamp()).forEach(this::drop);
        admission.becameFinal(included.size());
        step.blocks().forEach(block -> block.receipts().forEach(submissions::complete));
        tree.prune(step.last()).forEach(given -> admission.takeBack(given.transactions()));
        dropForeign(step);
        if (!last.configHash().equals(last.nextConfigHash())) { // an epoch has ended
            admission.dropUnfit();
        }
        admission.dropOverQuota(included);
        admission.dropUnpayable(step.blocks());
        admission.tellWork(); // first, or the engine would ask for a block of what is final
        engine.accept(new EngineEvent.Finalized(
                step.last().header(),
                step.last().hash(),
                step.certificate(),
                step.last().epochInfo()));
        listeners.forEach(listener -> listener.accept(step));
    }

    /**
     * Looks again at the senders that may have lost their right to write. Only the removal of an organisation makes it
     * look at all: else a member could have the whole mempool checked with every block.
     */
    private void dropForeign(Step step) {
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
                exemptions |= ofMembers || (GRANT_EXEMPTIONS.contains(key.space()) && !isProposal);
            }
        }
        if (all || exemptions || !changed.isEmpty()) {
            mempool.dropForeign(all ? account -> true : changed::contains, step.last())
                    .forEach(this::drop);
        }
    }

    private void drop(Mempool.Dropped dropped) {
        submissions.drop(dropped);
    }
}
