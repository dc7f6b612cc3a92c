/** What all commands share: their interfaces and context, the control socket, the running node, and values and names. */
package org.tallystick.cli.internal.command;
