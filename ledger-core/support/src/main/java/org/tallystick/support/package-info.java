/**
 * One implementation of each mechanism that the node, the transport and the servers have in common.
 *
 * <p>Nothing here knows about ledgers, reads a clock or starts a thread: the caller supplies time, randomness and executors, and
 * keeps its own policy.
 */
@NullMarked
package org.tallystick.support;

import org.jspecify.annotations.NullMarked;
