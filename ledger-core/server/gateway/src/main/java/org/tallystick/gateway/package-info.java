/** Serves a node over HTTP, with a block explorer and a JavaScript client; see {@link org.tallystick.gateway.bootstrap.HttpGateway}. */
@NullMarked
package org.tallystick.gateway;

import org.jspecify.annotations.NullMarked;
