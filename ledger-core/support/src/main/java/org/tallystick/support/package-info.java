/**
 * One implementation of each mechanism that the node, the transport and the servers have in common.
 *
 * <p>Nothing here knows about ledgers. The caller supplies time, randomness and executors, and keeps its own policy. Only
 * {@link org.tallystick.support.TimedExchange} and {@link org.tallystick.support.Threads} use real threads and real time.
 */
@NullMarked
package org.tallystick.support;

import org.jspecify.annotations.NullMarked;
