/** Contracts that call one another and hold tokens: a registry of unique assets, an escrow and an auction. */
package org.tallystick.examples.market;
