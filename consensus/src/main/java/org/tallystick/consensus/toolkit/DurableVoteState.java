package org.tallystick.consensus.toolkit;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.spi.consensus.Effect;
import org.tallystick.spi.consensus.EngineEvent;
import org.tallystick.spi.consensus.ProposedBlock;
import org.tallystick.spi.consensus.ViewId;
import org.tallystick.spi.storage.SigningPosition;
import org.tallystick.spi.storage.VoteJournal;
import org.tallystick.support.Experimental;

/**
 * The statements that this validator has signed since the last final block. Each is on disk before it is sent, with its block and
 * the certificates known at the time, and is back after a restart. Rules that derive their locks from it need no recovery code.
 * Not thread-safe.
 *
 * <p>If the signing watermark shows that the journal has lost records, the validator signs nothing until a block at or beyond the
 * watermark is final.
 */
@Experimental
public final class DurableVoteState {

    /** A journal record, which is obsolete once its statements, or its block's height, are final. */
    private record JournalRecord(long position, List<VoteStatement> statements, long blockHeight) {}

    /** The first byte of a record with a signing position; no message starts with it. */
    private static final int POSITION_RECORD = 0;

    private static final int POSITION_RECORD_BYTES = 1 + Long.BYTES + Integer.BYTES;

    private final AbstractEngine engine;
    private final MessageCodec codec;
    private final Consumer<Effect> effects;
    private final List<VoteStatement> signed = new ArrayList<>();
    private final Deque<JournalRecord> records = new ArrayDeque<>();
    private final Map<VoteStatement, Integer> journaledSigners = new HashMap<>();
    private final Map<Hash, Long> journaledHeights = new HashMap<>();
    private long nextPosition = 1;
    private FinalPoint finalPoint = FinalPoint.GENESIS;
    private SigningPosition lastSigned = SigningPosition.NONE;
    private long lastSignedRecord; // never discarded
    private SigningPosition lostUpTo = SigningPosition.NONE;

    DurableVoteState(AbstractEngine engine, MessageCodec codec, Consumer<Effect> effects) {
        this.engine = engine;
        this.codec = codec;
        this.effects = effects;
    }

    /** Returns whether this validator has signed a statement of a kind in a view. True for all views up to the last final block's. */
    public boolean has(String kind, ViewId view) {
        return !view.isAfter(finalPoint.view())
                || last(kind, statement -> statement.view().equals(view)).isPresent();
    }

    /** Returns the matching statement of a kind that this validator has signed last, unless a final block has made it obsolete. */
    public Optional<VoteStatement> last(String kind, Predicate<VoteStatement> filter) {
        engine.requireKind(kind);
        for (int i = signed.size() - 1; i >= 0; i--) {
            VoteStatement statement = signed.get(i);
            if (statement.kind().equals(kind) && filter.test(statement)) {
                return Optional.of(statement);
            }
        }
        return Optional.empty();
    }

    /** Returns whether a statement needs no signature, as it has one or is obsolete. */
    boolean contains(VoteStatement statement) {
        return finalPoint.covers(statement) || signed.contains(statement);
    }

    ViewId latestView() {
        return signed.stream()
                .map(VoteStatement::view)
                .max(Comparator.naturalOrder())
                .orElse(ViewId.of(0));
    }

    boolean isBelowWatermark() {
        return lostUpTo.isAfter(positionOf(finalPoint.view(), finalPoint.height()));
    }

    /**
     * Restores this state from the journal, and passes on its blocks and votes.
     *
     * @throws IllegalStateException if another engine wrote the journal
     */
    void replay(EngineEvent.Start start, Consumer<ProposedBlock> blocks, Consumer<VoteSet> votes) {
        for (VoteJournal.Entry entry : start.journal()) {
            nextPosition = entry.position();
            ByteBuffer data = ByteBuffer.wrap(entry.data());
            if (data.remaining() == POSITION_RECORD_BYTES && data.get() == POSITION_RECORD) {
                long view = data.getLong();
                int step = data.getInt();
                if (view >= 0 && step >= 0) {
                    remember(new SigningPosition(0, view, step));
                    continue;
                }
            }
            ToolkitMessage message = codec.decode(Bytes.wrap(entry.data())).orElse(null);
            if (message instanceof ToolkitMessage.BlockResponse response) {
                blocks.accept(response.block());
            } else if (message instanceof ToolkitMessage.Votes recorded) {
                recorded.sets().forEach(votes);
            } else {
                throw new IllegalStateException("the vote journal was written by another engine");
            }
            remember(message);
        }
        if (start.watermark().signed().isAfter(lastSigned)) {
            lostUpTo = start.watermark().signed();
            lastSigned = lostUpTo;
        }
    }

    /** Journals a block unless it is there already. */
    void persist(ProposedBlock block) {
        if (!journaledHeights.containsKey(block.hash())) {
            append(new ToolkitMessage.BlockResponse(block));
        }
    }

    /** Journals an own vote, with those certificates that have gained signers since they were last journaled. */
    void persist(VoteSet own, List<VoteSet> certificates) {
        Stream<VoteSet> changed =
                certificates.stream().filter(set -> set.size() > journaledSigners.getOrDefault(set.statement(), 0));
        append(new ToolkitMessage.Votes(Stream.concat(Stream.of(own), changed)
                .limit(ToolkitMessage.Votes.MAX_SETS)
                .toList()));
        raiseWatermark(positionOf(own.view(), own.statement().height()));
    }

    /** Every signature raises the watermark, and the journal has a copy of it, so the loss of any signature shows. */
    private void raiseWatermark(SigningPosition atLeast) {
        int nextStep = (int) Math.min(lastSigned.step() + 1L, Integer.MAX_VALUE);
        SigningPosition position =
                atLeast.isAfter(lastSigned) ? atLeast : new SigningPosition(0, lastSigned.view(), nextStep);
        Bytes data = new CanonicalWriter(POSITION_RECORD_BYTES)
                .u8(POSITION_RECORD)
                .u64(position.view())
                .u32(position.step())
                .toBytes();
        effects.accept(new Effect.Persist(nextPosition, data));
        effects.accept(new Effect.RaiseWatermark(position));
        remember(position);
    }

    private void append(ToolkitMessage message) {
        effects.accept(new Effect.Persist(nextPosition, codec.encode(message)));
        remember(message);
    }

    private void remember(SigningPosition position) {
        if (position.isAfter(lastSigned)) {
            lastSigned = position;
            lastSignedRecord = nextPosition;
        }
        records.add(new JournalRecord(nextPosition++, List.of(), 0));
    }

    private void remember(ToolkitMessage message) {
        if (message instanceof ToolkitMessage.BlockResponse response) {
            long height = response.block().header().height();
            journaledHeights.put(response.block().hash(), height);
            records.add(new JournalRecord(nextPosition++, List.of(), height));
        } else if (message instanceof ToolkitMessage.Votes recorded) {
            signed.add(recorded.sets().get(0).statement());
            recorded.sets().forEach(set -> journaledSigners.merge(set.statement(), set.size(), Math::max));
            records.add(new JournalRecord(
                    nextPosition++,
                    recorded.sets().stream().map(VoteSet::statement).toList(),
                    0));
        }
    }

    /** Forgets what a final block, which is on disk, has made obsolete. */
    void onFinalized(VoteStatement block) {
        finalPoint = FinalPoint.of(block);
        signed.removeIf(finalPoint::covers);
        journaledSigners.keySet().removeIf(finalPoint::covers);
        journaledHeights.values().removeIf(height -> height <= block.height());
        int before = records.size();
        while (!records.isEmpty()
                && records.peek().position() != lastSignedRecord
                && records.peek().blockHeight() <= block.height()
                && records.peek().statements().stream().allMatch(finalPoint::covers)) {
            records.remove();
        }
        if (records.size() < before) {
            effects.accept(new Effect.Discard(
                    records.isEmpty() ? nextPosition : records.peek().position()));
        }
    }

    /** Orders signatures as {@link FinalPoint} does: by height and view if views restart, otherwise by view and height. */
    private static SigningPosition positionOf(ViewId view, long height) {
        return view.height() > 0
                ? new SigningPosition(0, view.height(), (int) Math.min(view.number(), Integer.MAX_VALUE))
                : new SigningPosition(0, view.number(), (int) Math.min(height, Integer.MAX_VALUE));
    }
}
