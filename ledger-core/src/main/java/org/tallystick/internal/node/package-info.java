/** The node life cycle: wires, starts and stops the components, and reports health. */
package org.tallystick.internal.node;
