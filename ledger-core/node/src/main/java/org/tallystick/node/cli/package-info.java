/** The program {@code tallystick}. Its commands are its interface; these classes are not. */
package org.tallystick.node.cli;
