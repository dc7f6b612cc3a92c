/** What the gateway and the remote Java client share: their binary protocol, access tokens, and the client's codecs. */
package org.tallystick.internal.client.remote;
