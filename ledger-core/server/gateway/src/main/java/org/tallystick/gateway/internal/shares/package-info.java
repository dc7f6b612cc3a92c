/** Fair sharing of connections, memory, threads and processing time among payers, so that no client can starve the others. */
package org.tallystick.gateway.internal.shares;
