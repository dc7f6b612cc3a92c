/** The {@code tallystick} CLI. Its commands are the public interface; these classes are not. */
package org.tallystick.cli;
