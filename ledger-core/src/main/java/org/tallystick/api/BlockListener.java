package org.tallystick.api;

/**
 * Receives final blocks sequentially and in order. A slow listener delays only itself. Throwing an exception terminates the
 * subscription; see {@link Subscription#ended()}.
 */
@FunctionalInterface
public interface BlockListener {
    /** Called for each final block. Its receipts contain the contract events. */
    void onBlock(FinalBlock block);
}
