/** Hosts the consensus engine: delivers its events on a single thread, executes its effects, and sends and receives its messages. */
package org.tallystick.internal.node.engine;
