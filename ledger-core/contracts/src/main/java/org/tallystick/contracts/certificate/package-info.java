/** The public side of certificates: their kinds, the issuers' keys, and what is revoked. Nothing about a person. */
package org.tallystick.contracts.certificate;
