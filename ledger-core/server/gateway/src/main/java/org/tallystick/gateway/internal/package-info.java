/**
 * The implementation of the gateway. It is no part of the public API and changes without notice.
 *
 * <p>Each of its packages may import only those that follow it here. {@code GatewayServer} puts the parts together
 * for one ledger; a {@code PrivatePort} serves one of those, and a {@code SharedPort} many.
 *
 * <ol>
 *   <li>{@code http} owns the socket and the connections, and takes a request from its first byte to its response.
 *   <li>{@code openapi} describes the routes.
 *   <li>{@code routes} has the operations and their handlers.
 *   <li>{@code access} authenticates and authorizes requests, and determines their payer.
 *   <li>{@code request} models the stages of a request.
 *   <li>{@code shares} divides connections, memory, threads and working time among the payers.
 *   <li>{@code reply} has the response types.
 * </ol>
 */
package org.tallystick.gateway.internal;
