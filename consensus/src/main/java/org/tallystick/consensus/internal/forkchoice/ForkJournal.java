package org.tallystick.consensus.internal.forkchoice;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.spi.consensus.Effect;
import org.tallystick.spi.storage.VoteJournal;

/**
 * The write-ahead log of locally produced blocks. Each is on disk before it is sent, so that it can be resent after a restart
 * and no other block is ever produced at its height.
 *
 * <p>Other nodes' blocks that this node builds on are logged too, so that a simultaneous crash of all nodes cannot lose blocks
 * on which some node's finality rests. Every record carries the highest produced height, and the last record is never pruned.
 */
public final class ForkJournal {
    private static final int CONFIRMED = 1;
    private static final int BLOCK = 2;
    private static final int ADOPTED = 3;
    private static final int ADOPTED_UNCONFIRMED = 4;
    private static final int PROPOSED = 5;

    private final long epoch;
    private final ForkEffects out;
    private final List<SealedBlock> unfinal = new ArrayList<>();
    private final List<SealedBlock> replayed = new ArrayList<>(); // all blocks, in write order
    private final Map<Hash, Long> recorded = new HashMap<>(); // with their heights
    private boolean empty = true;
    private long highest;
    private long highestProposed;

    ForkJournal(long epoch, ForkEffects out) {
        this.epoch = epoch;
        this.out = out;
    }

    void replay(List<VoteJournal.Entry> entries) {
        for (VoteJournal.Entry entry : entries) {
            try {
                read(CanonicalReader.of(Bytes.wrap(entry.data())));
            } catch (MalformedException e) {
                // Storage has ruled out corruption, so another program wrote this journal and none of it can be
                // trusted.
                throw new IllegalStateException("a journal record cannot be read: " + e.getMessage(), e);
            }
        }
    }

    private void read(CanonicalReader in) throws MalformedException {
        int kind = in.u8("kind");
        long of = in.u64("epoch");
        long upTo = in.u64("highest");
        if (kind < CONFIRMED || kind > PROPOSED) {
            throw new MalformedException("unknown record kind " + kind);
        }
        SealedBlock block = kind == CONFIRMED || kind == PROPOSED ? null : ForkCodec.readBlock(in);
        long proposed = kind == PROPOSED ? in.u64("proposed height") : 0;
        in.end("journal record");
        if (of != epoch) {
            return;
        }
        empty &= kind == ADOPTED_UNCONFIRMED;
        highest = Math.max(highest, upTo);
        highestProposed = Math.max(highestProposed, proposed);
        if (block != null) {
            replayed.add(block);
            recorded.put(block.hash(), block.height());
        }
        if (kind == BLOCK) {
            unfinal.add(block);
        }
    }

    /** Removes and returns the replayed blocks, in write order. */
    List<SealedBlock> takeReplayed() {
        List<SealedBlock> all = List.copyOf(replayed);
        replayed.clear();
        return all;
    }

    /** Whether the journal is unconfirmed: it has recorded only other nodes' blocks in this epoch. */
    public boolean isEmpty() {
        return empty;
    }

    /** The highest height at which this node produced a block, or may have. */
    public long highest() {
        return highest;
    }

    /** Records that peers know a block produced by this node at up to this height. */
    public void raise(long height) {
        highest = Math.max(highest, height);
    }

    /** Forgets the heights of blocks that this node only may have produced, after its operator has declared them lost. */
    public void lowerTo(long height) {
        highest = Math.min(highest, height);
    }

    /** Records the height of a proposal, which may be sent in the same event. */
    void addProposal(long height) {
        if (height > highestProposed) {
            highestProposed = height;
            write(PROPOSED, height, null);
        }
    }

    /** Returns the height of the highest proposal whose outcome this node knows. */
    public long highestProposed() {
        return highestProposed;
    }

    /** Accounts for a proposal whose outcome the signing watermark shows. */
    public void raiseProposed(long height) {
        highestProposed = Math.max(highestProposed, height);
    }

    /** Whether a signature of this node is later than the journal, which may then also have lost a seal at that height. */
    boolean lacks(SignedHeader signed) {
        return signed.header().height() > Math.max(highest, signed.isProposal() ? highestProposed : 0);
    }

    /** Stops resending abandoned blocks. Their heights remain used. */
    void forget(Predicate<Hash> isAbandoned) {
        unfinal.removeIf(block -> isAbandoned.test(block.hash()));
    }

    /** The recorded blocks that are not known to be final. */
    public List<SealedBlock> unfinal() {
        return unfinal;
    }

    /** Marks the journal as complete. */
    public void confirm() {
        empty = false;
        write(CONFIRMED, highest, null);
    }

    /** Records a block, which may be sent in the same event. */
    public void add(SealedBlock block) {
        highest = Math.max(highest, block.height());
        unfinal.add(block);
        empty = false;
        recorded.put(block.hash(), block.height());
        write(BLOCK, block.height(), block);
    }

    /** Records a block from any proposer that this node extends; its descendants are sent later. */
    void adopt(SealedBlock block) {
        if (recorded.putIfAbsent(block.hash(), block.height()) == null) {
            write(empty ? ADOPTED_UNCONFIRMED : ADOPTED, block.height(), block);
        }
    }

    private void write(int kind, long position, SealedBlock block) {
        CanonicalWriter record = new CanonicalWriter(block == null ? 32 : 1024 + block.size())
                .u8(kind)
                .u64(epoch)
                .u64(highest);
        if (block != null) {
            ForkCodec.write(block, record);
        } else if (kind == PROPOSED) {
            record.u64(position);
        }
        out.emit(new Effect.Persist(position, record.toBytes()));
    }

    void prune(long finalHeight) {
        unfinal.removeIf(block -> block.height() <= finalHeight);
        if (recorded.values().removeIf(height -> height <= finalHeight)) {
            out.emit(new Effect.Discard(finalHeight + 1));
        }
    }
}
