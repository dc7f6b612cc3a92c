/** Merkle trees, ciphers, certificates and signature verification for Tallystick's modules. */
package org.tallystick.internal.common.crypto;
