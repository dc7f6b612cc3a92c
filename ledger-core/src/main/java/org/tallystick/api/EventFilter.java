package org.tallystick.api;

import java.util.Optional;
import java.util.function.Consumer;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.Event;
import org.tallystick.model.ContractEvent;
import org.tallystick.model.ContractId;
import org.tallystick.model.Receipt;

/** Block listener that extracts the events of one type. */
record EventFilter<E extends Event>(
        LedgerState state, ContractId contract, Class<E> type, ChainCursor from, Consumer<FinalEvent<E>> listener)
        implements BlockListener {
    @Override
    public void onBlock(FinalBlock block) {
        int index = 0;
        for (Receipt receipt : block.receipts()) {
            for (ContractEvent event : receipt.events()) {
                ChainCursor at = new ChainCursor(block.height(), index++, Optional.of(block.hash()));
                if (event.contract().equals(contract)
                        && event.name().equals(type.getSimpleName())
                        && !at.isBefore(from)) {
                    ContractCodec codec =
                            state.codec(type); // looked up each time, as a release may have added the name
                    listener.accept(new FinalEvent<>(type.cast(CallOutcome.read(codec, event)), at, receipt));
                }
            }
        }
    }
}
