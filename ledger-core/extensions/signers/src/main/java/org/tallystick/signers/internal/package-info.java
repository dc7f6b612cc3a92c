/** PKCS #11 and Vault protocol implementations. Not part of the API. */
package org.tallystick.signers.internal;
