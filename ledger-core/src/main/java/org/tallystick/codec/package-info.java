/** Canonical encodings of everything that is hashed or signed. Decoders accept only input that round-trips exactly. */
package org.tallystick.codec;
