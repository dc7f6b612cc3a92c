/** The HTTP server on Netty: the socket, TLS, the connections with their limits, and the dispatch of requests to routes. */
package org.tallystick.gateway.internal.http;
