package org.tallystick.client;

import org.tallystick.contract.Event;
import org.tallystick.schema.RecordValue;
import org.tallystick.support.Experimental;

/**
 * An event that was decoded with the ledger's schema, for a client that does not have the contract's classes. Immutable.
 *
 * @param value its type and fields
 */
@Experimental
public record DecodedEvent(RecordValue value) implements Event {}
