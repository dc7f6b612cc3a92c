package org.tallystick.consensus.bft;

import org.tallystick.spi.consensus.ProposedBlock;

/**
 * The lower bound on a proposal's timestamp (rule: Backdating). Without it, a leader could use the time since the last block to
 * pass a deadline. The proposals of the other leaders show their clocks, so a wrong local clock cannot halt the ledger.
 */
final class BackdatingRule {
    /** The largest difference between two clocks that are both within 5 s of the true time. */
    private static final long MAX_CLOCK_SKEW_MILLIS = 10_000;

    private final Core core;
    private final long[] latestAgeMillis; // of each validator's latest proposal; 0 until it has made one
    private long refusedAfter = -1; // the decided view when a proposal was last refused

    BackdatingRule(Core core) {
        this.core = core;
        latestAgeMillis = new long[core.committee().size()];
    }

    /**
     * Returns whether the timestamp of a view's proposal allows a notarize vote now. The proposal may have waited since it was
     * checked, so a vote that rests on its age needs a new check, whose result runs the rules again. Only its age on arrival
     * shows the leader's clock.
     */
    boolean admit(ViewSlot slot, ProposedBlock block) {
        BftBlockTree blocks = core.blocks();
        if (core.views().viewOf(block.hash()) >= 0) {
            return true; // a boundary that is proposed again, whose age says nothing about this leader's clock
        }
        latestAgeMillis[core.committee().leader(slot.view())] = blocks.firstAgeMillis(block.hash());
        if (slot.hasHonestSupport(core.committee())) {
            return true;
        }
        if (!isRecentByAnHonestClock(blocks.ageMillis(block.hash()))) {
            refusedAfter = core.views().decided();
            return false;
        }
        if (!blocks.isAgeCurrent(block.hash())) {
            blocks.refreshAge(block.hash());
            return false;
        }
        return true;
    }

    /** Whether a proposal has been refused since the last finalization. */
    boolean hasRefusedSinceDecided() {
        return refusedAfter == core.views().decided();
    }

    /** Whether a block of this age is recent by the clocks of more than f, each as its latest proposal shows it. */
    private boolean isRecentByAnHonestClock(long ageMillis) {
        Committee committee = core.committee();
        long maxAgeMillis = MAX_CLOCK_SKEW_MILLIS + core.parameters().maxViewTimeoutMs();
        long power = committee.validators().powerOf(i -> ageMillis - latestAgeMillis[i] <= maxAgeMillis);
        return power > committee.maxFaulty();
    }
}
