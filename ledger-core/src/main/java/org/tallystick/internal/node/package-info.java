/** The node life cycle: wires, starts, restarts and stops the components. */
package org.tallystick.internal.node;
