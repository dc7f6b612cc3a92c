/**
 * Canonical encodings of everything that is hashed or signed, and strict JSON. Decoders of a canonical encoding accept only input
 * that round-trips exactly.
 */
@NullMarked
package org.tallystick.codec;

import org.jspecify.annotations.NullMarked;
