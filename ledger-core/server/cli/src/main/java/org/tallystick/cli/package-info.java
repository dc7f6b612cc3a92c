/**
 * The {@code tallystick} CLI. Its commands are the public interface; these classes are not.
 *
 * <p>This package parses and dispatches. The commands are in {@code internal}, by task. Each package there uses only later ones:
 * {@code start}, {@code devnet}, {@code node}, {@code governance}, {@code poll}, {@code proof}, {@code ledger}, and the shared
 * {@code command}, {@code console} and {@code log}.
 */
package org.tallystick.cli;
