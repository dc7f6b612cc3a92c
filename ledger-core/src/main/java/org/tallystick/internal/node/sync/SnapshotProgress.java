package org.tallystick.internal.node.sync;

/**
 * The progress of a snapshot download.
 *
 * @param height the height of the snapshot's block; 0 until one is selected
 * @param share the estimated fraction downloaded, from 0 to 1
 * @param bytes the number of bytes downloaded
 */
public record SnapshotProgress(long height, double share, long bytes) {}
