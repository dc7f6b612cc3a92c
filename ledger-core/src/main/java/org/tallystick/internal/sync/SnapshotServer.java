package org.tallystick.internal.sync;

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
import org.tallystick.internal.chain.ChainReader;
import org.tallystick.internal.chain.ChainView;
import org.tallystick.internal.chain.FinalChain;
import org.tallystick.internal.chain.ProofMaker;
import org.tallystick.internal.chain.Snapshot;
import org.tallystick.internal.execution.ContractSet;
import org.tallystick.internal.state.StateRows;
import org.tallystick.internal.sync.SyncCodec.OfferMessage;
import org.tallystick.internal.sync.SyncCodec.PartMessage;
import org.tallystick.internal.trie.PartialSubtree;
import org.tallystick.internal.trie.TriePrefix;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.StorageException;

/**
 * Serves the state after a recent block to nodes that join. A view of the store is taken only on request: at once on an
 * idle chain, and otherwise after the first block of each slot of {@value #SLOT_MS} ms of block time, so that all nodes
 * that are asked have the same one. At most {@value #MAX_VIEWS} are kept, each for a bounded time.
 * A party, which is an organisation or else a peer, claims the one that it has asked for last. A claimed view gives way last.
 */
public final class SnapshotServer {
    private static final long SLOT_MS = 10_000;
    private static final int MAX_VIEWS = 3;
    private static final long WANTED_NANOS = 60_000_000_000L;
    private static final long LONGEST_NANOS = 600_000_000_000L;
    private static final long CLAIM_NANOS = 10_000_000_000L;
    private static final long IDLE_NANOS = 1_500_000_000L;
    /** Records of a part, in bytes; beyond, the place is split. */
    static final int BYTES_A_PART = 512 << 10;

    private static final int LEVELS = 4;

    private static final class Kept {
        private final ChainView view;
        private final long taken;
        private long used;

        Kept(ChainView view, long now) {
            this.view = view;
            this.taken = now;
            this.used = now;
        }
    }

    /** The view that a party has asked for last, and when. */
    private record Claim(Kept view, long at) {}

    private final NodeRuntime runtime;
    private final FinalChain chain;
    private final Executor thread;
    private final int bytesAPart;
    private final Deque<Kept> kept = new ArrayDeque<>(); // on the thread; newest first
    private final Map<Object, Claim> claims = new HashMap<>(); // on the thread; by party
    private boolean tidies; // on the thread; whether it is planned
    private volatile long wantedUntil;
    private volatile long lastBlock;
    private volatile long lastSlot;

    /** On the thread on which blocks are served. */
    SnapshotServer(NodeRuntime runtime, FinalChain chain, Executor thread, int bytesAPart) {
        this.runtime = runtime;
        this.chain = chain;
        this.thread = thread;
        this.bytesAPart = bytesAPart;
        this.wantedUntil = runtime.nanoTime();
        this.lastBlock = runtime.nanoTime() - IDLE_NANOS;
        this.lastSlot = slot(chain.head().header());
    }

    private static long slot(BlockHeader header) {
        return header.timestamp() / SLOT_MS;
    }

    /** A block has become the last final one; on the thread that made it so, before anything else does. */
    void finalized(BlockHeader head) {
        long now = runtime.nanoTime();
        lastBlock = now;
        boolean next = slot(head) != lastSlot;
        lastSlot = slot(head);
        if (next && now - wantedUntil < 0) {
            ChainView view = chain.view();
            thread.execute(() -> keep(new Kept(view, now)));
        }
    }

    private void keep(Kept added) {
        kept.addFirst(added);
        tidy(added.taken);
        if (kept.size() > MAX_VIEWS) {
            Kept least = kept.stream()
                    .filter(other -> other != added)
                    .min(Comparator.comparing(this::isClaimed).thenComparingLong(other -> other.used - added.taken))
                    .orElseThrow();
            kept.remove(least);
            least.view.close();
        }
        tidyLater();
    }

    private boolean isClaimed(Kept view) {
        return claims.values().stream().anyMatch(claim -> claim.view() == view);
    }

    private void use(Kept view, Object party, long now) {
        view.used = now;
        claims.put(party, new Claim(view, now));
    }

    /** A view keeps deleted data in the store, so it is also closed when requests end. */
    private void tidyLater() {
        if (tidies || kept.isEmpty()) {
            return;
        }
        tidies = true;
        runtime.schedule(
                Duration.ofNanos(WANTED_NANOS),
                () -> thread.execute(() -> {
                    tidies = false;
                    tidy(runtime.nanoTime());
                    tidyLater();
                }));
    }

    /** Closes views that are unused, or in use for too long. */
    private void tidy(long now) {
        claims.values().removeIf(claim -> now - claim.at() >= CLAIM_NANOS);
        for (Iterator<Kept> all = kept.iterator(); all.hasNext(); ) {
            Kept candidate = all.next();
            if (now - candidate.used >= WANTED_NANOS || now - candidate.taken >= LONGEST_NANOS) {
                candidate.view.close();
                all.remove();
            }
        }
    }

    /** The newest snapshot there is; on the thread. */
    OfferMessage offer(Object party, long id, long sinceEpoch, long blocksOfPeer) {
        long now = runtime.nanoTime();
        wantedUntil = now + WANTED_NANOS;
        tidy(now);
        BlockHeader head = chain.head().header();
        boolean newest = !kept.isEmpty() && kept.getFirst().view.head().header().equals(head);
        if (!newest && head.height() > 0 && now - lastBlock >= IDLE_NANOS) {
            keep(new Kept(chain.view(), now));
        }
        if (kept.isEmpty()) {
            return OfferMessage.none(id);
        }
        Kept offered = kept.getFirst();
        use(offered, party, now);
        ProofResult proof = prove(offered.view, sinceEpoch, blocksOfPeer);
        Optional<Bytes> history = ProofMaker.historyBelow(offered.view);
        List<Bytes> headers = new ChainReader(offered.view.snapshot())
                .headersBelow(offered.view.head().height(), Snapshot.HEADERS_BELOW);
        return proof instanceof ProofResult.Made made && history.isPresent()
                ? new OfferMessage(id, made.proof().toBytes(), history.get(), headers)
                : OfferMessage.none(id);
    }

    /** Proves a view's block, and if that history is kept here, the root with which the peer compares its own blocks. */
    private static ProofResult prove(ChainView view, long sinceEpoch, long blocksOfPeer) {
        if (blocksOfPeer > 1) {
            ProofRequest withHistory = ProofRequest.history(blocksOfPeer).since(sinceEpoch);
            Optional<ProofResult> made = StorageException.unlessCorrupt(
                            () -> Optional.of(ProofMaker.make(view, ContractSet.NONE, withHistory)))
                    .filter(ProofResult.Made.class::isInstance);
            if (made.isPresent()) {
                return made.get();
            }
        }
        return ProofMaker.make(
                view, ContractSet.NONE, ProofRequest.block(view.head().height()).since(sinceEpoch));
    }

    /** The part of a snapshot at a place of the trie; on the thread. */
    PartMessage part(Object party, long id, Hash root, TriePrefix place) {
        for (Kept snapshot : kept) {
            if (snapshot.view.head().header().stateRoot().equals(root)) {
                use(snapshot, party, runtime.nanoTime());
                try {
                    return part(id, snapshot.view, place);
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

    private PartMessage part(long id, ChainView view, TriePrefix place) {
        List<byte[]> records = new ArrayList<>();
        long[] bytes = {0};
        boolean[] full = {false};
        Optional<PartialSubtree> outline = view.head().tree().outline(place, LEVELS);
        view.snapshot().scan(ColumnFamily.STATE, place.first(), place.beyond(), (key, row) -> {
            byte[] record = StateRows.record(view.snapshot(), key, row);
            if (record == null) {
                throw new StorageException(
                        StorageException.Kind.CORRUPT, "a large value of the state is missing: " + Hash.of(key));
            }
            records.add(record);
            bytes[0] += record.length;
            full[0] = outline.isPresent() && bytes[0] > bytesAPart;
            return !full[0];
        });
        return full[0]
                ? new PartMessage(id, List.of(), outline.get().encode(), false)
                : new PartMessage(id, records, Bytes.EMPTY, false);
    }
}
