package org.tallystick.internal.attachment;

import java.util.concurrent.atomic.AtomicInteger;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.crypto.AesGcm;
import org.tallystick.model.Bytes;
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

    /** Derives an attachment's field salts, in order. They are secure if either contribution is, and no salt reveals another. */
    static SaltSource derivedFrom(Hash ofDepositor, Hash ofNode) {
        AtomicInteger field = new AtomicInteger();
        return () -> Sha256.hash(new CanonicalWriter(96)
                .raw(Bytes.utf8("tallystick/salts"))
                .hash(ofDepositor)
                .hash(ofNode)
                .u8(field.getAndIncrement())
                .toArray());
    }
}
