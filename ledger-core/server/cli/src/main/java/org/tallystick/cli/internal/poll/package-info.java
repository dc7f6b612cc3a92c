/** The commands for polls, which need the ballot extension. */
package org.tallystick.cli.internal.poll;
