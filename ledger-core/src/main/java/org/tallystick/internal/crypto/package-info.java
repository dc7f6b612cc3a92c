/** Merkle trees, ciphers, certificates and the verification of signatures, for the modules of Tallystick. */
package org.tallystick.internal.crypto;
