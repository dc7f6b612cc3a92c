/** Generates the OpenAPI document from the routes and the contract schemas. */
package org.tallystick.gateway.internal.openapi;
