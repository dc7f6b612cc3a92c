/** The gateway's endpoints and their handlers. Dispatch, authorization and the OpenAPI document are all derived from the routes. */
package org.tallystick.gateway.internal.routes;
