package org.tallystick.api;

import org.tallystick.contract.Event;
import org.tallystick.model.Receipt;

/**
 * An event in a final block.
 *
 * @param event the emitted event
 * @param at the cursor just before this event; resume from its {@link ChainCursor#next()}
 * @param receipt the receipt of the emitting transaction
 */
public record FinalEvent<E extends Event>(E event, ChainCursor at, Receipt receipt) {}
