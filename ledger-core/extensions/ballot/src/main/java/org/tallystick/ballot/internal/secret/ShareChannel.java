package org.tallystick.ballot.internal.secret;

import static org.tallystick.codec.JsonText.compact;
import static org.tallystick.codec.JsonText.object;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.bouncycastle.util.Arrays;
import org.tallystick.ballot.contract.internal.KeyCeremony;
import org.tallystick.ballot.contract.internal.SigmaProof;
import org.tallystick.ballot.contract.internal.Words;
import org.tallystick.codec.JsonNode;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.group.Group;
import org.tallystick.internal.common.crypto.JdkProvider;
import org.tallystick.model.Bytes;

/**
 * Secure channel that sends a share between trustees over the public ledger, using sign-then-encrypt as specified under
 * "Channels". A sealed share consists of alpha, beta and the ciphertext. Numbers are zero-padded, so all sealed shares have the
 * same length. Immutable.
 */
final class ShareChannel {
    private static final int TAG_BITS = 128;
    private static final int HEADER = 2 * Group.SIZE;

    private final Group group = Group.unmetered();
    private final TrusteeSeed seed;
    private final ProvingKey signingKey;
    private final Bytes encryptionKey;

    ShareChannel(TrusteeSeed seed, ProvingKey signingKey) {
        this.seed = seed;
        this.signingKey = signingKey;
        encryptionKey =
                Bytes.wrap(SecretPoint.generatorTimes(seed.decryptionKey()).encode());
    }

    /** The public key to which other trustees encrypt their shares. */
    Bytes encryptionKey() {
        return encryptionKey;
    }

    /** Seals a share for an encryption key, which must be an element of the group. */
    Bytes seal(SecretScalar share, Bytes recipient) {
        String message = compact(
                object("recipient", recipient.toHex(), "message", compact(object("secret", share.toDecimal()))));
        Bytes proof = signingKey.prove(KeyCeremony.signaturePrefix(message));
        String signed = compact(object(
                "message",
                message,
                "signature",
                object("challenge", decimal(proof, 0), "response", decimal(proof, 1))));

        SecretScalar blinding = seed.deriveScalar("blinding|" + message);
        SecretPoint key = SecretPoint.generatorTimes(seed.deriveScalar("key|" + message));
        SecretPoint alpha = SecretPoint.generatorTimes(blinding);
        SecretPoint beta =
                SecretPoint.decode(recipient.toArray()).times(blinding).plus(key);
        try {
            byte[] data = cipher(Cipher.ENCRYPT_MODE, key, alpha).doFinal(signed.getBytes(StandardCharsets.UTF_8));
            return Bytes.wrap(Arrays.concatenate(alpha.encode(), beta.encode(), data));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("AES-GCM is not available", e);
        }
    }

    /** Decrypts a share. Returns empty unless the owner of the given verification key sealed it for this trustee. */
    Optional<SecretScalar> open(Bytes sealed, Group.Element sender) {
        // A point of small order would let its sender learn bits of the decryption key from a complaint.
        if (sealed.size() < HEADER + TAG_BITS / Byte.SIZE
                || group.element(Words.at(sealed, 0)).isEmpty()
                || group.element(Words.at(sealed, 1)).isEmpty()) {
            return Optional.empty();
        }
        SecretPoint alpha = SecretPoint.decode(Words.at(sealed, 0).toArray());
        SecretPoint beta = SecretPoint.decode(Words.at(sealed, 1).toArray());
        SecretPoint key = beta.plus(alpha.times(SecretScalar.ZERO.minus(seed.decryptionKey())));
        try {
            byte[] data = sealed.slice(HEADER, sealed.size() - HEADER).toArray();
            return shareIn(cipher(Cipher.DECRYPT_MODE, key, alpha).doFinal(data), sender);
        } catch (GeneralSecurityException | MalformedException notAShare) { // its message may quote a secret
            return Optional.empty();
        }
    }

    private Optional<SecretScalar> shareIn(byte[] plain, Group.Element sender) throws MalformedException {
        Map<String, JsonNode> signed = JsonText.parse(plain).object(Set.of("message", "signature"));
        String message = signed.get("message").text();
        Map<String, JsonNode> addressed = JsonText.parse(message).object(Set.of("recipient", "message"));
        if (!isSigned(message, signed.get("signature"), sender)
                || !addressed.get("recipient").text().equals(encryptionKey.toHex())) {
            return Optional.empty();
        }
        JsonNode secret = JsonText.parse(addressed.get("message").text());
        return Optional.of(
                SecretScalar.parse(secret.object(Set.of("secret")).get("secret").text()));
    }

    private boolean isSigned(String message, JsonNode signature, Group.Element sender) throws MalformedException {
        Map<String, JsonNode> proof = signature.object(Set.of("challenge", "response"));
        return new SigmaProof(scalar(proof.get("challenge")), scalar(proof.get("response")))
                .signs(group, sender, KeyCeremony.signaturePrefix(message));
    }

    private Group.Scalar scalar(JsonNode decimal) throws MalformedException {
        return group.reduce(Bytes.wrap(SecretScalar.parse(decimal.text()).toBytes()));
    }

    private static String decimal(Bytes proof, int position) {
        return SecretScalar.reduce(Words.at(proof, position).toArray()).toDecimal();
    }

    private static Cipher cipher(int mode, SecretPoint key, SecretPoint alpha) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding", JdkProvider.JCE.get());
        cipher.init(
                mode,
                new SecretKeySpec(TrusteeSeed.hash("key|" + key.toHex()), "AES"),
                new GCMParameterSpec(TAG_BITS, TrusteeSeed.hash("iv|" + alpha.toHex())),
                JdkProvider.random());
        return cipher;
    }
}
