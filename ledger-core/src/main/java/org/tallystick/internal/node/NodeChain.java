package org.tallystick.internal.node;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.tallystick.api.BlockListener;
import org.tallystick.api.FinalBlock;
import org.tallystick.api.FinalEvent;
import org.tallystick.api.LedgerChain;
import org.tallystick.api.Subscription;
import org.tallystick.api.TransactionStatus;
import org.tallystick.internal.chain.ChainReader;
import org.tallystick.internal.chain.ProofMaker;
import org.tallystick.model.Hash;
import org.tallystick.model.SignedTransaction;

/** The final blocks of the node that a supervisor has open. */
final class NodeChain implements LedgerChain {
    private final NodeSupervisor owner;

    NodeChain(NodeSupervisor owner) {
        this.owner = owner;
    }

    @Override
    public long firstKept() {
        return owner.node().chain().keptFrom();
    }

    @Override
    public CompletableFuture<Optional<FinalBlock>> block(long height) {
        Heights.require(height);
        return owner.read(node -> node.block(height));
    }

    @Override
    public CompletableFuture<Optional<FinalBlock>> block(Hash hash) {
        return owner.read(node -> node.queries().read(() -> {
            ChainReader reader = node.chain().reader();
            return reader.heightOf(hash).flatMap(reader::block);
        }));
    }

    @Override
    public CompletableFuture<Optional<Hash>> blockHash(long height) {
        Heights.require(height);
        return owner.read(
                node -> node.queries().read(() -> node.chain().reader().hash(height)));
    }

    @Override
    public CompletableFuture<Optional<List<Hash>>> historyPath(long height, long size) {
        Heights.require(height);
        if (size <= height) {
            throw new IllegalArgumentException("block " + height + " is not among the first " + size);
        }
        return owner.read(node -> node.queries().read(() -> ProofMaker.historyPath(node.chain(), height, size)));
    }

    @Override
    public CompletableFuture<Optional<SignedTransaction>> transaction(Hash transactionId) {
        return owner.read(
                node -> node.queries().read(() -> node.chain().reader().transaction(transactionId)));
    }

    @Override
    public CompletableFuture<TransactionStatus> status(Hash transactionId) {
        return owner.read(node -> node.queries().status(transactionId));
    }

    @Override
    public Subscription subscribe(FinalEvent.Position from, BlockListener listener) {
        return owner.subscriptions().add(from, listener);
    }
}
