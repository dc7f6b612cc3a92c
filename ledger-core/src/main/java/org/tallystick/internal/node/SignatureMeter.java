package org.tallystick.internal.node;

import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.tallystick.crypto.SignatureCheck;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.crypto.Signer;
import org.tallystick.model.Bytes;
import org.tallystick.model.PublicKey;

/** Counts the signatures that a node makes and verifies. Thread-safe. */
final class SignatureMeter {
    private final AtomicLong made = new AtomicLong();
    private final AtomicLong verified = new AtomicLong();

    long made() {
        return made.get();
    }

    long verified() {
        return verified.get();
    }

    Signer counting(Signer signer) {
        return new Signer() {
            @Override
            public PublicKey publicKey() {
                return signer.publicKey();
            }

            @Override
            public Bytes sign(byte[] message) {
                Bytes signature = signer.sign(message);
                made.incrementAndGet();
                return signature;
            }
        };
    }

    SignatureVerifier counting(SignatureVerifier verifier) {
        return new SignatureVerifier() {
            @Override
            public boolean verify(PublicKey key, byte[] message, Bytes signature) {
                verified.incrementAndGet();
                return verifier.verify(key, message, signature);
            }

            @Override
            public boolean[] verifyAll(List<SignatureCheck> checks) {
                verified.addAndGet(checks.size());
                return verifier.verifyAll(checks);
            }

            @Override
            public boolean allValid(List<SignatureCheck> checks) {
                verified.addAndGet(checks.size());
                return verifier.allValid(checks);
            }
        };
    }
}
