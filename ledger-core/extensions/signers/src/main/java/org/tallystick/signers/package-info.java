/** Signers backed by an HSM or Vault. */
@NullMarked
package org.tallystick.signers;

import org.jspecify.annotations.NullMarked;
