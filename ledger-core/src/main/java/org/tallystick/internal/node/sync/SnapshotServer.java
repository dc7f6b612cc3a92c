package org.tallystick.internal.node.sync;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.tallystick.api.ProofRequest;
import org.tallystick.api.ProofResult;
import org.tallystick.internal.execution.ContractSet;
import org.tallystick.internal.execution.state.StateRows;
import org.tallystick.internal.execution.trie.PartialSubtree;
import org.tallystick.internal.execution.trie.TriePrefix;
import org.tallystick.internal.node.chain.ChainReader;
import org.tallystick.internal.node.chain.ChainView;
import org.tallystick.internal.node.chain.FinalChain;
import org.tallystick.internal.node.chain.HistoryPage;
import org.tallystick.internal.node.chain.ProofGenerator;
import org.tallystick.internal.node.chain.Snapshot;
import org.tallystick.internal.node.sync.SyncCodec.OfferMessage;
import org.tallystick.internal.node.sync.SyncCodec.PartMessage;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.proof.Proof;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.StorageException;

/**
 * Serves state snapshots to joining nodes. A view of the store is opened only on request: immediately on an idle chain, and
 * otherwise after the first block of each {@value #SLOT_MS} ms slot of block time, so that all queried nodes serve the same
 * one. At most {@value #MAX_VIEWS} are retained, each for a bounded time.
 *
 * <p>Each party (an organisation, or else a peer) claims the view that it requested last. Claimed views are evicted last.
 */
public final class SnapshotServer {
    private static final long SLOT_MS = 10_000;
    /** Ends a slot while block time stands still, as it does after a block that is dated in the future. */
    private static final long MAX_SLOT_NANOS = 20_000_000_000L;

    private static final int MAX_VIEWS = 3;
    private static final long WANTED_NANOS = 60_000_000_000L;
    private static final long MAX_VIEW_AGE_NANOS = 600_000_000_000L;
    private static final long CLAIM_NANOS = 10_000_000_000L;
    private static final long IDLE_NANOS = 1_500_000_000L;
    /** The maximum size of a part's records, in bytes; a larger subtree is split. */
    static final int BYTES_PER_PART = 512 << 10;

    private static final int LEVELS = 4;

    private static final class RetainedView {
        private final ChainView view;
        private final long taken;
        private long used;

        RetainedView(ChainView view, long now) {
            this.view = view;
            this.taken = now;
            this.used = now;
        }
    }

    /** The view that a party requested last, and when. */
    private record Claim(RetainedView view, long at) {}

    private final NodeRuntime runtime;
    private final FinalChain chain;
    private final Executor thread;
    private final int bytesPerPart;
    private final Deque<RetainedView> retained = new ArrayDeque<>(); // thread-confined; newest first
    private final Map<Object, Claim> claims = new HashMap<>(); // thread-confined; keyed by party
    private boolean cleanupScheduled; // on the thread; whether a cleanup is scheduled
    private volatile long wantedUntil;
    private volatile long lastBlock;
    private volatile long lastSlot;
    private volatile long slotStart;

    /** Creates a server that runs on the block-serving thread. */
    SnapshotServer(NodeRuntime runtime, FinalChain chain, Executor thread, int bytesPerPart) {
        this.runtime = runtime;
        this.chain = chain;
        this.thread = thread;
        this.bytesPerPart = bytesPerPart;
        this.wantedUntil = runtime.nanoTime();
        this.lastBlock = runtime.nanoTime() - IDLE_NANOS;
        this.lastSlot = slot(chain.head().header());
        this.slotStart = runtime.nanoTime();
    }

    private static long slot(BlockHeader header) {
        return header.timestamp() / SLOT_MS;
    }

    /** Called first when a block becomes final, on the thread that finalized it. */
    void finalized(BlockHeader head) {
        long now = runtime.nanoTime();
        lastBlock = now;
        boolean next = slot(head) != lastSlot || now - slotStart >= MAX_SLOT_NANOS;
        if (next) {
            lastSlot = slot(head);
            slotStart = now;
        }
        if (next && now - wantedUntil < 0) {
            ChainView view = chain.view();
            thread.execute(() -> retain(new RetainedView(view, now)));
        }
    }

    private void retain(RetainedView added) {
        retained.addFirst(added);
        cleanUp(added.taken);
        if (retained.size() > MAX_VIEWS) {
            RetainedView least = retained.stream()
                    .filter(other -> other != added)
                    .min(Comparator.comparing(this::isClaimed).thenComparingLong(other -> other.used - added.taken))
                    .orElseThrow();
            retained.remove(least);
            least.view.close();
        }
        scheduleCleanup();
    }

    private boolean isClaimed(RetainedView view) {
        return claims.values().stream().anyMatch(claim -> claim.view() == view);
    }

    private void use(RetainedView view, Object party, long now) {
        view.used = now;
        claims.put(party, new Claim(view, now));
    }

    /** An open view pins deleted data in the store, so it must be closed even if no more requests arrive. */
    private void scheduleCleanup() {
        if (cleanupScheduled || retained.isEmpty()) {
            return;
        }
        cleanupScheduled = true;
        runtime.schedule(
                Duration.ofNanos(WANTED_NANOS),
                () -> thread.execute(() -> {
                    cleanupScheduled = false;
                    cleanUp(runtime.nanoTime());
                    scheduleCleanup();
                }));
    }

    /** Closes views that are unused, or in use for too long. */
    private void cleanUp(long now) {
        claims.values().removeIf(claim -> now - claim.at() >= CLAIM_NANOS);
        for (Iterator<RetainedView> all = retained.iterator(); all.hasNext(); ) {
            RetainedView candidate = all.next();
            if (now - candidate.used >= WANTED_NANOS || now - candidate.taken >= MAX_VIEW_AGE_NANOS) {
                candidate.view.close();
                all.remove();
            }
        }
    }

    /** Offers the newest snapshot, or an epoch proof if the peer is too many epochs behind; on the thread. */
    OfferMessage offer(Object party, SyncCodec.SnapshotMessage request) {
        long id = request.id();
        long now = runtime.nanoTime();
        wantedUntil = now + WANTED_NANOS;
        cleanUp(now);
        Optional<Proof> epochs = epochProof(request);
        if (epochs.isPresent()) {
            return new OfferMessage(id, epochs.get().toBytes(), Bytes.EMPTY, List.of());
        }
        BlockHeader head = chain.head().header();
        boolean newest =
                !retained.isEmpty() && retained.getFirst().view.head().header().equals(head);
        if (!newest && head.height() > 0 && now - lastBlock >= IDLE_NANOS) {
            retain(new RetainedView(chain.view(), now));
        }
        if (retained.isEmpty()) {
            return OfferMessage.none(id);
        }
        RetainedView offered = retained.getFirst();
        use(offered, party, now);
        ProofResult proof = prove(offered.view, request);
        Optional<Bytes> history = ProofGenerator.historyBelow(offered.view);
        List<Bytes> headers = new ChainReader(offered.view.snapshot())
                .headersBelow(offered.view.head().height(), Snapshot.HEADERS_BELOW);
        return proof instanceof ProofResult.Created made && history.isPresent()
                ? new OfferMessage(id, made.proof().toBytes(), history.get(), headers)
                : OfferMessage.none(id);
    }

    /** Returns the peer's next epoch proof, unless it reaches the head. */
    private Optional<Proof> epochProof(SyncCodec.SnapshotMessage request) {
        ProofRequest epochs =
                new ProofRequest(new ProofRequest.Subject.Epochs(request.maxEpochs()), request.sinceEpoch());
        try (ChainView view = chain.view()) {
            return ProofGenerator.generate(view, ContractSet.NONE, epochs) instanceof ProofResult.Created made
                            && made.proof().attested().height() < view.head().height()
                    ? Optional.of(made.proof())
                    : Optional.empty();
        }
    }

    /** Proves a view's block and, as far as that history is stored, its descent from the peer's blocks and checkpoint. */
    private static ProofResult prove(ChainView view, SyncCodec.SnapshotMessage request) {
        ProofRequest block = ProofRequest.block(view.head().height()).since(request.sinceEpoch());
        long[] links = request.checkpointHeight() > 0 ? new long[] {request.checkpointHeight()} : new long[0];
        List<ProofRequest> preferred = request.ownBlocks() > 1
                ? List.of(ProofRequest.history(request.ownBlocks()).since(request.sinceEpoch()), block)
                : List.of(block);
        for (ProofRequest candidate : preferred) {
            Optional<ProofResult> made = StorageException.unlessCorrupt(() ->
                            Optional.of(ProofGenerator.generate(view, ContractSet.NONE, candidate.linking(links))))
                    .filter(ProofResult.Created.class::isInstance);
            if (made.isPresent()) {
                return made.get();
            }
        }
        return ProofGenerator.generate(view, ContractSet.NONE, block);
    }

    /** Returns a page of block hashes. These never change, so no view is needed. */
    PartMessage history(SyncCodec.HistoryMessage request) {
        return HistoryPage.below(chain.reader().store(), request.end())
                .map(page -> new PartMessage(request.id(), List.of(page.encode()), Bytes.EMPTY, false))
                .orElseGet(() -> PartMessage.gone(request.id()));
    }

    /** Returns the part of a snapshot under a trie prefix; on the thread. */
    PartMessage part(Object party, long id, Hash root, TriePrefix prefix) {
        for (RetainedView snapshot : retained) {
            if (snapshot.view.head().header().stateRoot().equals(root)) {
                use(snapshot, party, runtime.nanoTime());
                try {
                    return part(id, snapshot.view, prefix);
                } catch (StorageException e) {
                    if (e.kind() == StorageException.Kind.CLOSED) {
                        break;
                    }
                    throw e;
                }
            }
        }
        return PartMessage.gone(id);
    }

    private PartMessage part(long id, ChainView view, TriePrefix prefix) {
        List<byte[]> records = new ArrayList<>();
        long[] bytes = {0};
        boolean[] full = {false};
        Optional<PartialSubtree> outline = view.head().tree().outline(prefix, LEVELS);
        view.snapshot().scan(ColumnFamily.STATE, prefix.first(), prefix.beyond(), (key, row) -> {
            byte[] record = StateRows.record(view.snapshot(), key, row);
            if (record == null) {
                throw new StorageException(
                        StorageException.Kind.CORRUPT, "a large value of the state is missing: " + Hash.of(key));
            }
            records.add(record);
            bytes[0] += record.length;
            full[0] = outline.isPresent() && bytes[0] > bytesPerPart;
            return !full[0];
        });
        return full[0]
                ? new PartMessage(id, List.of(), outline.get().encode(), false)
                : new PartMessage(id, records, Bytes.EMPTY, false);
    }
}
