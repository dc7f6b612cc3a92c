/** Hashes, keys and signatures. All signature providers give the same verdict on every input. */
package org.tallystick.crypto;
