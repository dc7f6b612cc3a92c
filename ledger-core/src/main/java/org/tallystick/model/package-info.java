/**
 * The ledger's value types: accounts, transactions, blocks, receipts and parameters. Immutable, validated on construction, and
 * free of I/O.
 */
package org.tallystick.model;
