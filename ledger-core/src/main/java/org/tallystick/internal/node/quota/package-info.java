/** Quotas on a ledger with members: charging in a block, and admission to the mempool. */
package org.tallystick.internal.node.quota;
