/** Proof of existence: a notary, and checkpoints time-stamped by external witnesses. */
@NullMarked
package org.tallystick.anchor;

import org.jspecify.annotations.NullMarked;
