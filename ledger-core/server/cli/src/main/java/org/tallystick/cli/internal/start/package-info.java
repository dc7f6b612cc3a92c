/** The commands that write files to get started: a Java project, or a test network. */
package org.tallystick.cli.internal.start;
