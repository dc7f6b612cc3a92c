package org.tallystick.node.cluster;

import org.tallystick.crypto.PrivateKey;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.common.crypto.JdkProvider;
import org.tallystick.internal.common.crypto.RandomPassphrases;
import org.tallystick.model.Bytes;
import org.tallystick.node.internal.setup.TestNetworkWriter;

/**
 * All keys of a cluster, derived from one secret. Every process that knows it has the keys without opening their files.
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

    /** Returns the keys of a node or a governor. */
    TestNetworkWriter.Keys of(String name) {
        return new TestNetworkWriter.Keys(
                key("node " + name), key("validator " + name), key("organisation " + name), key("recovery " + name));
    }

    PrivateKey account(String name) {
        return key("account " + name);
    }

    /** Has the generated form, which needs no key stretching, so the key files open quickly. */
    String passphrase() {
        return RandomPassphrases.from(derive("passphrase"));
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
