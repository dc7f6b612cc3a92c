package org.tallystick.spi.attachments;

import java.util.concurrent.atomic.AtomicInteger;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.common.crypto.AesGcm;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.support.Experimental;

/**
 * Generates the random values that affect on-chain data: field salts and store ids. The simulator seeds it so that runs can be
 * replayed. Never used for keys or nonces.
 */
@FunctionalInterface
@Experimental
public interface SaltSource {

    /** The only source suitable for production data. */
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
