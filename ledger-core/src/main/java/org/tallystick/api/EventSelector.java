package org.tallystick.api;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.tallystick.model.ContractEvent;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.Receipt;
import org.tallystick.support.Experimental;

/**
 * A block listener that needs only the events of one type. A node calls these methods instead of passing it whole blocks, one call
 * at a time and in order.
 */
@Experimental
public interface EventSelector {
    /** An event, with its index among all events of its block. */
    record IndexedEvent(int index, ContractEvent event, Receipt receipt) {
        /** Returns the events of one type in the receipts of a block. */
        public static List<IndexedEvent> allOf(List<Receipt> receipts, ContractId contract, String name) {
            List<IndexedEvent> found = new ArrayList<>();
            int index = 0;
            for (Receipt receipt : receipts) {
                for (ContractEvent event : receipt.events()) {
                    if (event.contract().equals(contract) && event.name().equals(name)) {
                        found.add(new IndexedEvent(index, event, receipt));
                    }
                    index++;
                }
            }
            return found;
        }
    }

    /** The contract that emits the events. */
    ContractId contract();

    /** The name of their record. */
    String eventName();

    /** Returns the consumer of the events, which may need only those of one log or store. */
    Consumer<?> consumer();

    /** Handles a block, given at least those of its events that are needed. Without any, it neither blocks nor throws. */
    void onEvents(long height, Hash hash, List<IndexedEvent> events);
}
