/** The node lifecycle, from startup to shutdown or failure, and the block execution thread. */
package org.tallystick.internal.node.lifecycle;
