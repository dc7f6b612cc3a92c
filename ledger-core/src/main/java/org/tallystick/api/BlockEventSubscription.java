package org.tallystick.api;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.Event;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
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
        this.blocks = ledger.chain().subscribe(from, new Selector()); // last, since it starts the delivery
    }

    private final class Selector implements BlockListener, EventSelector {
        @Override
        public ContractId contract() {
            return contract;
        }

        @Override
        public String eventName() {
            return type.getSimpleName();
        }

        @Override
        public Consumer<?> consumer() {
            return listener;
        }

        @Override
        public void onBlock(FinalBlock block) {
            onEvents(block.height(), block.hash(), IndexedEvent.allOf(block.receipts(), contract, eventName()));
        }

        @Override
        public void onEvents(long height, Hash hash, List<IndexedEvent> events) {
            for (IndexedEvent indexed : events) {
                ChainCursor at = new ChainCursor(height, indexed.index(), Optional.of(hash));
                if (isClosed) {
                    return;
                } else if (!at.isBefore(position)) {
                    ContractCodec codec = state.codec(type); // each time, as a release may have added the name
                    E event = type.cast(CallOutcome.read(codec, indexed.event()));
                    listener.accept(new FinalEvent<>(event, at, indexed.receipt()));
                    position = at.next();
                }
            }
            position = ChainCursor.after(height, hash);
        }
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
