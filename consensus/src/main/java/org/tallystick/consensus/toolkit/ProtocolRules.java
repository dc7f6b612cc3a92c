package org.tallystick.consensus.toolkit;

import org.tallystick.support.Experimental;

/**
 * The rules of a consensus protocol for one validator, in the "upon" style of the literature.
 *
 * <p>{@link #apply} runs after every event, and again whenever it has signed a statement or entered a view. So each rule is a
 * condition on the current state, and must become false once it has fired, usually through {@link DurableVoteState#has}. One thread
 * calls it; it must not block, or use a clock or other randomness than {@link Replica#random}.
 */
@Experimental
public abstract class ProtocolRules {

    /** Signs and sends statements, and builds blocks. */
    protected final Replica replica;

    /** The votes of all validators. */
    protected final VoteCollector votes;

    /** The statements that this validator has signed, also before a restart. */
    protected final DurableVoteState signed;

    /** The current view and its timers. */
    protected final Pacemaker pacemaker;

    /** Fetches and validates blocks. */
    protected final PendingBlockFetcher blocks;

    /** The number of faulty validators that the engine's fault model tolerates. */
    protected final int f;

    /** The number of validators less {@link #f}. */
    protected final int quorum;

    /** Creates the rules of one node. */
    protected ProtocolRules(Replica replica) {
        this.replica = replica;
        this.votes = replica.votes();
        this.signed = replica.signed();
        this.pacemaker = replica.pacemaker();
        this.blocks = replica.blocks();
        this.f = replica.maxFaulty();
        this.quorum = replica.size() - f;
    }

    /** Applies every rule whose condition holds. An exception fails the node. */
    protected abstract void apply();
}
