package org.tallystick.benchmarks.cluster.control;

import org.tallystick.model.Hash;

/**
 * A node's self-reported status.
 *
 * @param running whether it participates and is in sync
 * @param failed whether it has failed permanently
 * @param health a description, with the reason if unhealthy
 * @param height its last final block
 * @param hash that block's hash
 * @param stateRoot the state after it
 * @param timestamp that block's time in milliseconds since 1970-01-01T00:00Z
 * @param peers connected peers
 */
public record NodeReport(
        boolean running,
        boolean failed,
        String health,
        long height,
        Hash hash,
        Hash stateRoot,
        long timestamp,
        int peers) {}
