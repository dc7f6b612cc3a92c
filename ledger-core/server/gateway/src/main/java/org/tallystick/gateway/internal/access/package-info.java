/** Authentication and authorization: verifies access tokens, and determines each client's permissions and payer. */
package org.tallystick.gateway.internal.access;
