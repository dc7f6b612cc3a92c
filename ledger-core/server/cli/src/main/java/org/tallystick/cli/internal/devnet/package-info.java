/** The {@code devnet} command, which runs and supervises a development network. */
package org.tallystick.cli.internal.devnet;
