/** Persistent tenant state of a multi-tenant host, and the protocol between an organisation's hosts. */
package org.tallystick.node.internal.tenant;
