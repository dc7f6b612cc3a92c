package org.tallystick.consensus.poa;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.tallystick.consensus.internal.forkchoice.ForkCodec;
import org.tallystick.consensus.internal.forkchoice.ForkContext;
import org.tallystick.consensus.internal.forkchoice.SealedBlock;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.spi.consensus.Effect;

/**
 * Detects authorities that sealed two blocks at one height, or a block that they were not allowed to seal, near the last final
 * block. The evidence consists of sealed headers and can be verified against the authority set.
 */
final class PoaEquivocationDetector {
    /** The number of heights below the last final block that are still monitored. */
    private static final long RETAINED_HEIGHTS = 128;

    private static final int MAX_SEALS_PER_HEIGHT = 2;

    /** An offence that has been reported. */
    private record ReportedOffence(int authority, long height, String kind) {}

    private final ForkContext core;
    private final Map<Long, List<SealedBlock>> seals = new TreeMap<>(); // bodies are left out
    private final Set<ReportedOffence> reported = new HashSet<>(); // never iterated

    PoaEquivocationDetector(ForkContext core) {
        this.core = core;
    }

    /** Records a validly sealed block. */
    void seen(SealedBlock block) {
        long height = block.height();
        if (height + RETAINED_HEIGHTS < core.tree().rootHeight()) {
            return;
        }
        List<SealedBlock> others = seals.computeIfAbsent(height, at -> new ArrayList<>());
        int count = 0;
        for (SealedBlock other : others) {
            if (other.header().proposer().equals(block.header().proposer())) {
                count++;
                if (other.hash().equals(block.hash())) {
                    return;
                }
                report("two-seals", other, block);
            }
        }
        if (count < MAX_SEALS_PER_HEIGHT) {
            others.add(new SealedBlock(
                    new org.tallystick.spi.consensus.ProposedBlock(block.header(), block.hash(), Bytes.EMPTY),
                    block.seal()));
        }
        seals.keySet().removeIf(at -> at + RETAINED_HEIGHTS < core.tree().rootHeight());
        reported.removeIf(
                charge -> charge.height() + RETAINED_HEIGHTS < core.tree().rootHeight());
    }

    /**
     * Reports a validly sealed block that may not follow its parent. The evidence needs the parent's sealed header, so nothing
     * is reported unless the parent has been seen.
     */
    void onViolation(SealedBlock block) {
        Hash parent = block.header().parent();
        for (SealedBlock below : seals.getOrDefault(block.height() - 1, List.of())) {
            if (below.hash().equals(parent)) {
                report("seal-out-of-turn", below, block);
            }
        }
    }

    private void report(String kind, SealedBlock first, SealedBlock second) {
        int authority = core.validators().indexOf(second.header().proposer()).orElse(-1);
        if (authority >= 0 && reported.add(new ReportedOffence(authority, second.height(), kind))) {
            core.out()
                    .emit(new Effect.ReportEquivocation(
                            authority, kind, ForkCodec.sealedHeader(first), ForkCodec.sealedHeader(second)));
        }
    }
}
