/** Signers whose keys stay in a device or a vault. */
package org.tallystick.signers;
