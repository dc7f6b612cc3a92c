package org.tallystick.contract;

/**
 * A state-changing call to a smart contract: a record nested in the contract's class or registered with it.
 *
 * @param <R> the return type; {@link Void} for none
 */
public interface Call<R> {}
