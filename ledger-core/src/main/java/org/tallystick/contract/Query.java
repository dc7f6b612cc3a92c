package org.tallystick.contract;

/**
 * A read-only query of a smart contract's state.
 *
 * @param <R> the result type
 */
public interface Query<R> {}
