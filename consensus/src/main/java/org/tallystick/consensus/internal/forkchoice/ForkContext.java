package org.tallystick.consensus.internal.forkchoice;

import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.ValidatorSet;
import org.tallystick.spi.consensus.EngineContext;
import org.tallystick.spi.consensus.ProposedBlock;

/** The shared state of a protocol instance. Not thread-safe. */
public final class ForkContext {
    private final EngineContext context;
    private final ForkRules rules;
    private final int self;
    private final ForkCodec codec;
    private final ForkEffects out;
    private final ForkTree tree;
    private final ForkJournal own;
    private final ForkBlockExchange exchange;
    private int readyTransactions;

    /** Creates the context of one node. */
    public ForkContext(EngineContext context, ForkRules rules) {
        this.context = context;
        this.rules = rules;
        this.self = context.signer()
                .map(signer -> context.validators().indexOf(signer.publicKey()).orElse(-1))
                .orElse(-1);
        codec = new ForkCodec(context.chainId(), context.validators().epoch());
        out = new ForkEffects(codec, self >= 0 && context.validators().size() > 1);
        tree = new ForkTree(rules, out);
        own = new ForkJournal(context.validators().epoch(), out);
        exchange = new ForkBlockExchange(tree, out, own);
    }

    /** The inputs from the node. */
    public EngineContext node() {
        return context;
    }

    /** The chain. */
    public Hash chainId() {
        return context.chainId();
    }

    /** The validators. */
    public ValidatorSet validators() {
        return context.validators();
    }

    /** Index of this node's validator, or -1 for an observer. */
    public int self() {
        return self;
    }

    /** The engine's rules. */
    public ForkRules rules() {
        return rules;
    }

    /** The effect sink. */
    public ForkEffects out() {
        return out;
    }

    /** The blocks above the last final one. */
    public ForkTree tree() {
        return tree;
    }

    /** The journal of locally produced blocks. */
    public ForkJournal own() {
        return own;
    }

    /** The number of transactions ready for ordering, relative to the last final block. */
    public int readyTransactions() {
        return readyTransactions;
    }

    /** Persists a locally produced block, then broadcasts it. */
    public void publish(SealedBlock block) {
        own.add(block);
        exchange.publish(block);
    }

    /** Asks the other validators to execute and acknowledge a block that is not sealed yet. */
    public void propose(ProposedBlock block, Bytes signature) {
        own.addProposal(block.header().height());
        out.broadcast(new ForkMessage.Proposal(block, signature));
    }

    /** Abandons a branch that too few nodes can execute, which would otherwise split them permanently. */
    public void abandon(Hash block) {
        tree.abandon(block);
        own.forget(tree::isAbandoned);
    }

    /** Adds a locally produced block to the tree, to be validated like any other. */
    public void offer(SealedBlock block) {
        tree.offer(block, null);
    }

    ForkCodec codec() {
        return codec;
    }

    ForkBlockExchange exchange() {
        return exchange;
    }

    void setReadyTransactions(int ready) {
        readyTransactions = ready;
    }
}
