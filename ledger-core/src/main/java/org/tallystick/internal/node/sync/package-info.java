/** Synchronization with peers: downloads and verifies missing blocks and snapshots, and serves them. */
package org.tallystick.internal.node.sync;
