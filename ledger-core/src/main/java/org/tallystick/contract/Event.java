package org.tallystick.contract;

/** A smart contract event: a record emitted with {@link CallContext#emit(Event)} and included in the receipt. */
public interface Event {}
