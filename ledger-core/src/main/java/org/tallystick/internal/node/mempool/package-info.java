/** The mempool: admission, bounded storage and gossip of transactions until they are final or expire. */
package org.tallystick.internal.node.mempool;
