package org.tallystick.consensus.poa;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.ValidatorSet;

/**
 * The {@code poa} fields of a header. They determine which authority may seal the block and whether it may be empty, so that a
 * header can be verified against its parent alone.
 *
 * @param epoch the epoch
 * @param quiet the number of directly preceding empty blocks, capped at the finality depth
 * @param recent the sealers of the preceding blocks, nearest first; as many as must pass before an authority seals again
 */
record PoaHeaderFields(long epoch, int quiet, List<Integer> recent) {
    private static final int VERSION = 1;

    /** More would not fit into a header's engine fields. */
    static final int MAX_AUTHORITIES = 255;

    PoaHeaderFields {
        recent = List.copyOf(recent);
    }

    /** The number of consecutive blocks that are sealed by distinct authorities: more than half of n. */
    static int span(int authorities) {
        return authorities / 2 + 1;
    }

    /** Derives the fields of a header's child; empty if the header is not from this engine. */
    static Optional<PoaHeaderFields> forChildOf(BlockHeader parent, ValidatorSet authorities) {
        int max = span(authorities.size()) - 1;
        if (parent.height() == 0) {
            return Optional.of(new PoaHeaderFields(authorities.epoch(), max, List.of()));
        }
        PoaHeaderFields below = decode(parent.engineFields());
        int sealer = authorities.indexOf(parent.proposer()).orElse(-1);
        if (below == null || sealer < 0 || below.recent().size() > max) {
            return Optional.empty();
        }
        List<Integer> recent = new ArrayList<>();
        recent.add(sealer);
        recent.addAll(below.recent());
        int quiet = parent.transactionCount() > 0 ? 0 : Math.min(max, below.quiet() + 1);
        return Optional.of(
                new PoaHeaderFields(authorities.epoch(), quiet, recent.subList(0, Math.min(max, recent.size()))));
    }

    /** The in-turn authority at a height. */
    static int inTurn(long height, int authorities) {
        return (int) (height % authorities);
    }

    /** Whether an authority may seal this block. */
    boolean maySeal(int authority) {
        return !recent.contains(authority);
    }

    /** Whether this block may be empty because it is needed to finalize an earlier block. */
    boolean mayBeEmpty(int authorities) {
        return quiet < span(authorities) - 1;
    }

    /** An authority's distance from the in-turn one, skipping those that may not seal; -1 if it may not seal itself. */
    int rank(long height, int authority, int authorities) {
        if (!maySeal(authority)) {
            return -1;
        }
        int rank = 0;
        for (int i = inTurn(height, authorities); i != authority; i = (i + 1) % authorities) {
            rank += maySeal(i) ? 1 : 0;
        }
        return rank;
    }

    Bytes encode() {
        CanonicalWriter out = new CanonicalWriter(16 + recent.size())
                .u8(VERSION)
                .u64(epoch)
                .u8(quiet)
                .u8(recent.size());
        recent.forEach(out::u8);
        return out.toBytes();
    }

    /** Returns null if the bytes are malformed. */
    private static PoaHeaderFields decode(Bytes fields) {
        CanonicalReader in = CanonicalReader.of(fields);
        try {
            if (in.u8("version") != VERSION) {
                return null;
            }
            long epoch = in.u64("epoch");
            int quiet = in.u8("quiet");
            int count = in.u8("recent sealers");
            List<Integer> recent = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                recent.add(in.u8("recent sealer"));
            }
            in.end("engine fields");
            return new PoaHeaderFields(epoch, quiet, recent);
        } catch (MalformedException e) {
            return null; // the caller reports the error
        }
    }
}
