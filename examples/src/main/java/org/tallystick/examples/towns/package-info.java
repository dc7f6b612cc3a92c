/** A city pass of one town that is honoured in the next, over a third ledger on which the two settle. */
package org.tallystick.examples.towns;
