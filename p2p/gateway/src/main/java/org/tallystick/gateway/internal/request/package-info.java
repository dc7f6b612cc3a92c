/** A request in its stages: its immutable head, its progress, and the authorized request that a handler gets. */
package org.tallystick.gateway.internal.request;
