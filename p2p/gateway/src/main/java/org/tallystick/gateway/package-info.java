/** Serves a node over HTTP, with a web page and a JavaScript client; see {@link org.tallystick.gateway.HttpGateway}. */
package org.tallystick.gateway;
