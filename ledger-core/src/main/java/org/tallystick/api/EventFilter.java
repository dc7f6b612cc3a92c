package org.tallystick.api;

import java.util.Optional;
import java.util.function.Consumer;
import org.tallystick.api.FinalEvent.Position;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.Event;
import org.tallystick.model.ContractEvent;
import org.tallystick.model.Receipt;

/** Takes the events of one type out of blocks. */
record EventFilter<E extends Event>(ContractCodec codec, Class<E> type, Position from, Consumer<FinalEvent<E>> listener)
        implements BlockListener {
    @Override
    public void onBlock(FinalBlock block) {
        int index = 0;
        for (Receipt receipt : block.receipts()) {
            for (ContractEvent event : receipt.events()) {
                Position at = new Position(block.height(), index++, Optional.of(block.hash()));
                if (event.contract().equals(codec.id())
                        && event.name().equals(type.getSimpleName())
                        && !at.isBefore(from)) {
                    listener.accept(new FinalEvent<>(type.cast(CallResult.read(codec, event)), at, receipt));
                }
            }
        }
    }
}
