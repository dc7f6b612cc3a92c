/**
 * The relay's setting for the tenants of a host. Using this package needs {@code tallystick-node}, which the rest of the module
 * does not.
 */
@NullMarked
package org.tallystick.relay.server;

import org.jspecify.annotations.NullMarked;
