/** The built-in witnesses (time-stamp authorities and Ethereum) and the verification of their receipts. */
package org.tallystick.anchor.internal.witness;
