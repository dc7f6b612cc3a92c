/**
 * The ledger's value types: accounts, transactions, blocks, receipts and parameters. Immutable, validated on construction, and
 * free of I/O.
 */
@NullMarked
package org.tallystick.model;

import org.jspecify.annotations.NullMarked;
