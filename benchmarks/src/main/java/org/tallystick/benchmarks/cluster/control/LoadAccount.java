package org.tallystick.benchmarks.cluster.control;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.tallystick.codec.AccountCodec;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.crypto.Sha256;
import org.tallystick.crypto.SignatureProvider;
import org.tallystick.crypto.Signer;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;

/**
 * An account used by the load generator.
 *
 * @param index the account index; {@link #TREASURY} for the treasury, which issues tokens to the others
 * @param id the account id on the ledger
 * @param key the signing key
 */
public record LoadAccount(int index, AccountId id, Signer key) {
    public static final int TREASURY = -1;

    /** Derives an account deterministically from the secret, so that a cluster can be resumed. */
    public static LoadAccount derive(byte[] secret, int index, SignatureProvider crypto) {
        PrivateKey key = key(secret, index);
        return new LoadAccount(index, AccountCodec.idOf(key.publicKey()), crypto.signer(key));
    }

    /** Derives the key of the account with the given index. */
    public static PrivateKey key(byte[] secret, int index) {
        byte[] input =
                ByteBuffer.allocate(secret.length + 4).put(secret).putInt(index).array();
        return PrivateKey.fromSeed(Sha256.hash(Bytes.wrap(input)).toArray());
    }

    /** Derives the accounts in the given index range, excluding the treasury. */
    public static List<LoadAccount> derive(byte[] secret, int from, int to, SignatureProvider crypto) {
        List<LoadAccount> accounts = new ArrayList<>(to - from);
        for (int i = from; i < to; i++) {
            accounts.add(derive(secret, i, crypto));
        }
        return accounts;
    }
}
