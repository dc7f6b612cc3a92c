/** The commands that govern the network: admission, proposals, votes, stake, code and recovery. */
package org.tallystick.cli.internal.governance;
