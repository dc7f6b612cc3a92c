/** Signers backed by an HSM or Vault. */
package org.tallystick.signers;
