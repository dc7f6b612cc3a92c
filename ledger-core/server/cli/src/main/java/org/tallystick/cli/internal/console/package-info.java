/** The CLI's process and its surroundings: exit codes, replies, standard streams, signals, arguments and files. */
package org.tallystick.cli.internal.console;
