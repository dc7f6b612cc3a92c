/** Stores and reads final blocks. Blocks, certificates, state and indexes are appended in one atomic write. */
package org.tallystick.internal.node.chain;
