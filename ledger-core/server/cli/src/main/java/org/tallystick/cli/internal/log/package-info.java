/** The CLI's SLF4J backend, which writes text or JSON to standard error. An application that embeds a node never loads it. */
package org.tallystick.cli.internal.log;
