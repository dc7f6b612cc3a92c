/** Contracts for the tests of releases. They stand here because the packages of the core cannot go on a ledger. */
package org.tallystick.testkit.fees;
