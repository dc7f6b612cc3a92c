package org.tallystick.internal.node;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.tallystick.api.BlockListener;
import org.tallystick.api.ChainCursor;
import org.tallystick.api.FinalBlock;
import org.tallystick.api.LedgerChain;
import org.tallystick.api.Subscription;
import org.tallystick.api.TransactionStatus;
import org.tallystick.internal.node.chain.ChainReader;
import org.tallystick.internal.node.chain.ChainView;
import org.tallystick.internal.node.chain.ProofGenerator;
import org.tallystick.internal.node.chain.SenderIndex;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;
import org.tallystick.model.SignedTransaction;

/** Provides the final blocks of the supervisor's current node. */
final class NodeChain implements LedgerChain {
    private final LedgerContext context;
    private final NodeSupervisor supervisor;
    private final NodeRequests requests;
    private final BlockSubscriptions subscriptions;

    NodeChain(LedgerParts ledgerParts) {
        this.context = ledgerParts.context;
        this.supervisor = ledgerParts.supervisor;
        this.requests = ledgerParts.requests;
        this.subscriptions = ledgerParts.subscriptions;
    }

    @Override
    public long firstRetained() {
        return supervisor.node().chain().retainedFrom();
    }

    @Override
    public long nextAvailable(long height) {
        return supervisor.node().repairer().nextAvailable(height);
    }

    @Override
    public CompletableFuture<Optional<FinalBlock>> block(long height) {
        Heights.require(height);
        return readAt(height, node -> node.block(height));
    }

    @Override
    public CompletableFuture<Optional<FinalBlock>> block(Hash hash) {
        return requests.read(node -> node.queries().read(() -> {
            ChainReader reader = node.chain().reader();
            Optional<FinalBlock> block = reader.heightOf(hash).flatMap(reader::block);
            if (block.isEmpty()) {
                context.served.require(node);
            }
            return block;
        }));
    }

    @Override
    public CompletableFuture<Optional<Hash>> blockHash(long height) {
        Heights.require(height);
        return readAt(
                height, node -> node.queries().read(() -> node.chain().reader().hash(height)));
    }

    @Override
    public CompletableFuture<Optional<List<Hash>>> historyPath(long height, long size) {
        Heights.require(height);
        if (size <= height) {
            throw new IllegalArgumentException("block " + height + " is not among the first " + size);
        }
        return readAt(
                size - 1, node -> node.queries().read(() -> ProofGenerator.historyPath(node.chain(), height, size)));
    }

    @Override
    public CompletableFuture<Long> seekSender(AccountId sender, long maxHeight) {
        Objects.requireNonNull(sender, "sender");
        Heights.require(maxHeight);
        return readAt(
                maxHeight,
                node -> node.queries().read(() -> {
                    try (ChainView view = node.chain().view()) {
                        return SenderIndex.seek(view, sender, maxHeight);
                    }
                }));
    }

    @Override
    public CompletableFuture<Optional<SignedTransaction>> transaction(Hash transactionId) {
        return requests.readLatest(
                node -> node.queries().read(() -> node.chain().reader().transaction(transactionId)));
    }

    @Override
    public CompletableFuture<TransactionStatus> status(Hash transactionId) {
        return requests.readLatest(node -> node.queries().status(transactionId));
    }

    @Override
    public Subscription subscribe(ChainCursor from, BlockListener listener) {
        return subscriptions.add(from, listener);
    }

    /** A block above the stored ones may only be missing because the store is being replaced. */
    private <T> CompletableFuture<T> readAt(long height, Function<NodeParts, CompletableFuture<T>> request) {
        return height > supervisor.node().chain().head().height()
                ? requests.readLatest(request)
                : requests.read(request);
    }
}
