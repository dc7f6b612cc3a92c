/** Divides connections, memory, threads and working time among payers, so that no client can take the room of the others. */
package org.tallystick.gateway.internal.shares;
