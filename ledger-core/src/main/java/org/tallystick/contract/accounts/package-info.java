/** The built-in contract for account keys: rotation, history, recovery by delegates, and encryption keys. */
package org.tallystick.contract.accounts;
