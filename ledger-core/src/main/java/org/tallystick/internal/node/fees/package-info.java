/** Fees: charging in a block, the fee market in the mempool, and quotes. */
package org.tallystick.internal.node.fees;
