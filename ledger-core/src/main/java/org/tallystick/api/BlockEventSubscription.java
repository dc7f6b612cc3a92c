package org.tallystick.api;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.Event;
import org.tallystick.model.ContractEvent;
import org.tallystick.model.ContractId;
import org.tallystick.model.Receipt;
import org.tallystick.support.internal.ListenerExecutor;

/** Extracts the events of one type from a subscription to an embedded ledger's blocks. */
final class BlockEventSubscription<E extends Event> implements EventSubscription, ListenerExecutor {
    private final LedgerState state;
    private final ContractId contract;
    private final Class<E> type;
    private final Consumer<FinalEvent<E>> listener;
    private final Subscription blocks;
    private volatile ChainCursor position;
    private volatile boolean isClosed;

    BlockEventSubscription(Ledger ledger, Class<E> type, ChainCursor from, Consumer<FinalEvent<E>> listener) {
        this.state = ledger.state();
        this.contract = state.codec(type).id();
        this.type = type;
        this.listener = listener;
        this.position = from;
        this.blocks = ledger.chain().subscribe(from, this::onBlock); // last, since it starts the delivery
    }

    private void onBlock(FinalBlock block) {
        int index = 0;
        for (Receipt receipt : block.receipts()) {
            for (ContractEvent event : receipt.events()) {
                ChainCursor at = new ChainCursor(block.height(), index++, Optional.of(block.hash()));
                if (isClosed) {
                    return;
                } else if (event.contract().equals(contract)
                        && event.name().equals(type.getSimpleName())
                        && !at.isBefore(position)) {
                    ContractCodec codec = state.codec(type); // each time, as a release may have added the name
                    listener.accept(new FinalEvent<>(type.cast(CallOutcome.read(codec, event)), at, receipt));
                    position = at.next();
                }
            }
        }
        position = ChainCursor.after(block.height(), block.hash());
    }

    @Override
    public void runAsListener(Runnable task) {
        ((ListenerExecutor) blocks).runAsListener(task);
    }

    @Override
    public ChainCursor position() {
        return position;
    }

    @Override
    public CompletableFuture<Void> ended() {
        return blocks.ended();
    }

    @Override
    public void close() {
        isClosed = true;
        blocks.close();
    }
}
