/** Node permissioning and outbound peer messaging. */
package org.tallystick.internal.node.peers;
