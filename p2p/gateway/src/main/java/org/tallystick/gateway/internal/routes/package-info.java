/** The operations of the gateway and their handlers. Dispatch, access and the OpenAPI document all follow from the routes. */
package org.tallystick.gateway.internal.routes;
