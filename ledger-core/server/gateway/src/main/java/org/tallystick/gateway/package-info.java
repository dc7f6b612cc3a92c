/** Serves a node over HTTP, with a block explorer and a JavaScript client; see {@link org.tallystick.gateway.bootstrap.HttpGateway}. */
package org.tallystick.gateway;
