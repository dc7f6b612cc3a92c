/** Derives the health of a node, and a diagnosis of the network from what its peers report. Nothing here is an input to consensus. */
package org.tallystick.internal.node.health;
