/** Canonical encodings of everything that is hashed or signed. Decoders accept only input that round-trips exactly. */
@NullMarked
package org.tallystick.codec;

import org.jspecify.annotations.NullMarked;
