/** The smart contract API: interfaces for application code that runs on the ledger. */
@NullMarked
package org.tallystick.contract;

import org.jspecify.annotations.NullMarked;
