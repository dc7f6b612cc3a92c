/** The witnesses that ship with the library, time-stamp authorities and Ethereum, and the checks of their receipts. */
package org.tallystick.anchor.internal.witness;
