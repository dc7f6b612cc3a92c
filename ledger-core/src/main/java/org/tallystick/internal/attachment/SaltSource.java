package org.tallystick.internal.attachment;

import org.tallystick.internal.crypto.AesGcm;
import org.tallystick.model.Hash;

/**
 * Draws the random values on which the ledger's bytes depend: the salts of fields, and the id of a store. The simulator seeds
 * them, so that a run can be replayed. Keys and nonces never come from here.
 */
@FunctionalInterface
public interface SaltSource {

    /** The only source for real data. */
    SaltSource SECURE = () -> Hash.of(AesGcm.random(Hash.SIZE));

    Hash next();
}
