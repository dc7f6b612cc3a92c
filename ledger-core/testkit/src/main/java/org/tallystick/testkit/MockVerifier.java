package org.tallystick.testkit;

import java.util.List;
import org.tallystick.crypto.SignatureCheck;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.model.Bytes;
import org.tallystick.model.PublicKey;
import org.tallystick.support.Experimental;

/**
 * An insecure verifier that accepts only {@link MockSigner} signatures. Each thread caches recent valid signatures, since all
 * nodes of a simulated cluster verify the same ones. A cache hit requires identical key, message and signature.
 */
@Experimental
public final class MockVerifier implements SignatureVerifier {
    private static final int CACHE_SIZE = 1 << 10;

    private static final ThreadLocal<SignatureCheck[]> VERIFIED_CACHE =
            ThreadLocal.withInitial(() -> new SignatureCheck[CACHE_SIZE]);

    /** Creates a verifier; all instances are equivalent. */
    public MockVerifier() {}

    @Override
    public boolean verify(PublicKey key, byte[] message, Bytes signature) {
        return isValid(new SignatureCheck(key, Bytes.wrap(message), signature));
    }

    @Override
    public boolean[] verifyAll(List<SignatureCheck> checks) {
        boolean[] verdicts = new boolean[checks.size()];
        for (int i = 0; i < verdicts.length; i++) {
            verdicts[i] = isValid(checks.get(i));
        }
        return verdicts;
    }

    private static boolean isValid(SignatureCheck check) {
        if (check.signature().size() != check.key().scheme().signatureSize()) {
            return false;
        }
        SignatureCheck[] good = VERIFIED_CACHE.get();
        int place = (check.signature().get(0) & 0xFF) << 8 | (check.signature().get(1) & 0xFF);
        SignatureCheck known = good[place % CACHE_SIZE];
        if (known != null
                && known.signature().equals(check.signature())
                && known.message().equals(check.message())
                && known.key().equals(check.key())) {
            return true;
        }
        byte[] right = MockSigner.signature(check.key(), check.message().toArray());
        boolean isRight = check.signature().equals(Bytes.wrap(right));
        if (isRight) {
            good[place % CACHE_SIZE] = check;
        }
        return isRight;
    }
}
