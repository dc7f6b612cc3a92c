/**
 * The smart contracts {@link org.tallystick.anchor.contract.Anchors}, which records checkpoints and their external time stamps,
 * and {@link org.tallystick.anchor.contract.Notary}, which records the hashes of documents.
 */
@NullMarked
package org.tallystick.anchor.contract;

import org.jspecify.annotations.NullMarked;
