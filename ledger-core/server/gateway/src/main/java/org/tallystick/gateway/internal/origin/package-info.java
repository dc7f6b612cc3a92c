/** What binds an access token to a gateway: normalised web addresses, and the signed message. */
package org.tallystick.gateway.internal.origin;
