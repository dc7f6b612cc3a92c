/** The engine of the guide "Write a consensus engine". */
package org.tallystick.examples.simplex;
