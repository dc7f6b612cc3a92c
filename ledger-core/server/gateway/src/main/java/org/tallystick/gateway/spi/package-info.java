/**
 * The service provider interface for adding HTTP routes to a gateway. Start at {@link org.tallystick.gateway.spi.RouteProvider}.
 */
@NullMarked
package org.tallystick.gateway.spi;

import org.jspecify.annotations.NullMarked;
