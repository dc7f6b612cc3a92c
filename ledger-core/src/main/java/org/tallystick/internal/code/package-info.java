/** The code of contracts on the ledger: packaging it, loading it, and the brake under which it runs. */
package org.tallystick.internal.code;
