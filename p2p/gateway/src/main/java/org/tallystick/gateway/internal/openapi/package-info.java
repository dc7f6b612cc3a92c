/** Makes the OpenAPI document from the routes and the schemas of the contracts. */
package org.tallystick.gateway.internal.openapi;
