/** The smart contract API: interfaces for application code that runs on the ledger. */
package org.tallystick.contract;
