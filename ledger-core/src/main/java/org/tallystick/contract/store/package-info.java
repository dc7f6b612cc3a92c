/**
 * The built-in append-only log and key-value store. Applications use them through {@code org.tallystick.api.AppendOnlyLog} and
 * {@code org.tallystick.api.KeyValueStore}; the records here are for batches, proposals and queries from other contracts.
 */
@NullMarked
package org.tallystick.contract.store;

import org.jspecify.annotations.NullMarked;
