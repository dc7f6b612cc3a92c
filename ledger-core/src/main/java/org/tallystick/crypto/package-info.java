/** Hashes, keys and signatures. All signature providers give the same verdict on every input. */
@NullMarked
package org.tallystick.crypto;

import org.jspecify.annotations.NullMarked;
