package org.tallystick.node.cluster;

import java.util.Optional;
import org.tallystick.crypto.Identity;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.crypto.JdkProvider;
import org.tallystick.model.Bytes;

/**
 * All keys of a cluster, derived from one secret. Every process that knows the secret has the same keys, and needs no key files.
 *
 * @param secret random bytes in hexadecimal
 */
record ClusterKeys(String secret) {
    private static final int SECRET_BYTES = 32;

    static ClusterKeys random() {
        byte[] secret = new byte[SECRET_BYTES];
        JdkProvider.random().nextBytes(secret);
        return new ClusterKeys(Bytes.wrap(secret).toHex());
    }

    Identity identity(int node) {
        return Identity.of(key("node " + node), Optional.of(key("validator " + node)));
    }

    PrivateKey governor(int governor) {
        return key("governor " + governor);
    }

    PrivateKey recovery(int governor) {
        return key("recovery " + governor);
    }

    PrivateKey account(String name) {
        return key("account " + name);
    }

    char[] vaultPassphrase(int node) {
        return Bytes.wrap(derive("vault " + node)).toHex().toCharArray();
    }

    private PrivateKey key(String purpose) {
        return PrivateKey.fromSeed(derive(purpose));
    }

    private byte[] derive(String purpose) {
        return Sha256.hash(Bytes.utf8(secret + " " + purpose)).toArray();
    }

    /** Omits the secret. */
    @Override
    public String toString() {
        return "the keys of a cluster";
    }
}
