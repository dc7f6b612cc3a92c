/**
 * The entry point for applications, and the twelve types that most of them need.
 *
 * <pre>{@code
 * try (var ledger = Tallystick.open(Path.of("ledger"))) {
 *     var log = ledger.log("orders");
 *     long index = log.append("3 lamps").join();
 *     var proven = log.prove(index).join().verify(ledger.lightClient());
 * }
 * }</pre>
 *
 * <h2>Embed a node</h2>
 * <ul>
 *   <li>{@link org.tallystick.Tallystick} opens a ledger in a directory.
 *   <li>{@link org.tallystick.api.Ledger} is a running node: queries, subscriptions, proofs and health.
 *   <li>{@link org.tallystick.api.AppendOnlyLog} appends, reads and proves entries, without a contract.
 *   <li>{@link org.tallystick.api.KeyValueStore} stores values, with compare-and-set.
 *   <li>{@link org.tallystick.api.AccountClient} signs and submits the calls of one account.
 * </ul>
 * <h2>Write a smart contract</h2>
 * <ul>
 *   <li>{@link org.tallystick.contract.RecordContract} is the base class; records declare its calls, queries and events.
 *   <li>{@link org.tallystick.contract.CallContext} gives a call its sender and time, and emits events.
 *   <li>{@link org.tallystick.contract.StateMap} is a table in the contract's state.
 *   <li>{@link org.tallystick.contract.ContractRevert} reverts a call, with a reason.
 *   <li>{@code org.tallystick.testkit.ContractTestHarness} tests a contract without a node; in {@code tallystick-testkit}.
 * </ul>
 * <h2>Use a ledger without a node</h2>
 * <ul>
 *   <li>{@code org.tallystick.client.RemoteLedger} connects to gateways; in {@code tallystick-client}.
 *   <li>{@link org.tallystick.proof.LightClient} verifies proofs offline.
 * </ul>
 */
@NullMarked
package org.tallystick;

import org.jspecify.annotations.NullMarked;
