package org.tallystick.crypto;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.bouncycastle.asn1.ASN1BMPString;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1Encoding;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.ASN1Primitive;
import org.bouncycastle.asn1.ASN1Sequence;
import org.bouncycastle.asn1.ASN1Set;
import org.bouncycastle.asn1.DERBMPString;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.DEROctetString;
import org.bouncycastle.asn1.DERSequence;
import org.bouncycastle.asn1.DERSet;
import org.bouncycastle.asn1.nist.NISTObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.Attribute;
import org.bouncycastle.asn1.pkcs.AuthenticatedSafe;
import org.bouncycastle.asn1.pkcs.CertBag;
import org.bouncycastle.asn1.pkcs.ContentInfo;
import org.bouncycastle.asn1.pkcs.EncryptedPrivateKeyInfo;
import org.bouncycastle.asn1.pkcs.MacData;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.Pfx;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.pkcs.SafeBag;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.DigestInfo;
import org.bouncycastle.crypto.PBEParametersGenerator;
import org.bouncycastle.crypto.generators.PKCS12ParametersGenerator;
import org.bouncycastle.crypto.macs.HMac;
import org.jspecify.annotations.Nullable;
import org.tallystick.internal.common.crypto.JdkSha256Digest;
import org.tallystick.internal.common.crypto.RandomPassphrases;
import org.tallystick.internal.common.crypto.SelfSignedCertificate;

/**
 * Stores named Ed25519 keys in a PKCS #12 file (RFC 7292). Each key is encrypted with {@link PassphraseCipher} and paired with
 * its public certificate, and a passphrase-based HMAC-SHA-256 protects the whole file. The files are readable by JDK key stores
 * and OpenSSL. The JDK's writer is not used, because it selects algorithms from process-wide settings and accepts only ASCII
 * passphrases. Neither are the builders of {@code bcpkix}, since Java would verify the signature of that jar at every start.
 */
final class Pkcs12 {
    /** Iterations of the HMAC key derivation: the number of hashes per passphrase guess. */
    static final int MAC_ITERATIONS = 100_000;

    /** PBKDF2 iterations, of two hashes each. With more, brute-forcing the HMAC would be the cheaper attack. */
    static final int KEY_ITERATIONS = 50_000;

    /** Maximum iteration count accepted when reading, which bounds the CPU time for a crafted file. */
    static final int MAX_ITERATIONS = 5_000_000;

    private static final int SALT_BYTES = 16;
    private static final int MAC_BYTES = 32;
    private static final AlgorithmIdentifier ED25519 = SelfSignedCertificate.ED25519;
    private static final AlgorithmIdentifier SHA256 =
            new AlgorithmIdentifier(NISTObjectIdentifiers.id_sha256, DERNull.INSTANCE);

    private Pkcs12() {}

    /** Encodes a file containing the given named keys. */
    static byte[] write(SortedMap<String, PrivateKey> keys, char[] passphrase, SecureRandom random) {
        return RandomPassphrases.isGenerated(passphrase)
                ? write(keys, passphrase, RandomPassphrases.ITERATIONS, RandomPassphrases.ITERATIONS, random)
                : write(keys, passphrase, KEY_ITERATIONS, MAC_ITERATIONS, random);
    }

    /** Encodes a file with the given costs of key derivation. */
    static byte[] write(
            SortedMap<String, PrivateKey> keys,
            char[] passphrase,
            int keyIterations,
            int macIterations,
            SecureRandom random) {
        byte[] salt = new byte[SALT_BYTES];
        random.nextBytes(salt);
        PassphraseCipher cipher = new PassphraseCipher(passphrase);
        List<ContentInfo> contents = new ArrayList<>();
        try {
            for (Map.Entry<String, PrivateKey> entry : keys.entrySet()) {
                PrivateKey key = entry.getValue();
                ASN1Set attributes = attributes(entry.getKey(), key);
                byte[] plain = encode(key);
                EncryptedPrivateKeyInfo shrouded = cipher.encrypt(plain, salt, keyIterations, random);
                Arrays.fill(plain, (byte) 0);
                contents.add(bag(PKCSObjectIdentifiers.pkcs8ShroudedKeyBag, shrouded, attributes));
                CertBag certificate = new CertBag(
                        PKCSObjectIdentifiers.x509Certificate,
                        new DEROctetString(SelfSignedCertificate.encode(key.publicKey(), key::sign)));
                contents.add(bag(PKCSObjectIdentifiers.certBag, certificate, attributes));
            }
            byte[] safe = new AuthenticatedSafe(contents.toArray(ContentInfo[]::new)).getEncoded(ASN1Encoding.DER);
            byte[] macSalt = new byte[MAC_BYTES];
            random.nextBytes(macSalt);
            DigestInfo mac = new DigestInfo(SHA256, mac(safe, passphrase, macSalt, macIterations));
            return new Pfx(data(safe), new MacData(mac, macSalt, macIterations)).getEncoded(ASN1Encoding.DER);
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException("cannot encode the keys", e);
        }
    }

    /**
     * Reads a file.
     *
     * @throws WrongPassphraseException if the HMAC does not match
     * @throws GeneralSecurityException if the file is not in the format this class writes; the message gives the reason
     */
    static SortedMap<String, PrivateKey> read(byte[] file, char[] passphrase) throws GeneralSecurityException {
        try {
            Pfx pfx = Pfx.getInstance(ASN1Primitive.fromByteArray(file));
            byte[] safe = octets(pfx.getAuthSafe());
            checkMac(pfx.getMacData(), safe, passphrase);
            PassphraseCipher cipher = new PassphraseCipher(passphrase);
            SortedMap<String, PrivateKey> keys = new TreeMap<>();
            for (ContentInfo content : AuthenticatedSafe.getInstance(safe).getContentInfo()) {
                if (content.getContentType().equals(PKCSObjectIdentifiers.data)) {
                    for (ASN1Encodable bag : ASN1Sequence.getInstance(octets(content))) {
                        readBag(SafeBag.getInstance(bag), cipher, keys);
                    }
                }
            }
            return keys;
        } catch (IOException | IllegalArgumentException | IllegalStateException e) {
            throw malformed(file, e);
        } catch (ClassCastException | IndexOutOfBoundsException | NullPointerException | ArithmeticException e) {
            // The ASN.1 parser throws these for some malformed structures.
            throw malformed(file, e);
        }
    }

    private static GeneralSecurityException malformed(byte[] file, Exception cause) {
        boolean isPem = new String(file, StandardCharsets.ISO_8859_1).contains("-----BEGIN ");
        return new GeneralSecurityException(
                isPem
                        ? "it is a PEM file; give the key's .p12 file (PKCS #12) instead"
                        : "it is not well-formed PKCS #12",
                cause);
    }

    private static void checkMac(@Nullable MacData mac, byte[] safe, char[] passphrase)
            throws GeneralSecurityException {
        if (mac == null) {
            throw new GeneralSecurityException("it has no HMAC over its contents");
        }
        if (!mac.getMac().getAlgorithmId().getAlgorithm().equals(NISTObjectIdentifiers.id_sha256)) {
            throw new GeneralSecurityException("its HMAC is not over SHA-256");
        }
        int iterations = mac.getIterationCount().intValueExact();
        if (iterations < 1 || iterations > MAX_ITERATIONS) {
            throw new GeneralSecurityException("its HMAC has " + iterations + " iterations; at most " + MAX_ITERATIONS);
        }
        byte[] expected = mac(safe, passphrase, mac.getSalt(), iterations);
        if (!MessageDigest.isEqual(expected, mac.getMac().getDigest())) {
            throw new WrongPassphraseException();
        }
    }

    /** Computes the HMAC of a file's contents, with the key derivation of RFC 7292, appendix B. */
    private static byte[] mac(byte[] safe, char[] passphrase, byte[] salt, int iterations) {
        byte[] secret = PBEParametersGenerator.PKCS12PasswordToBytes(passphrase);
        PKCS12ParametersGenerator derivation = new PKCS12ParametersGenerator(new JdkSha256Digest());
        derivation.init(secret, salt, iterations);
        HMac hmac = new HMac(new JdkSha256Digest());
        hmac.init(derivation.generateDerivedMacParameters(MAC_BYTES * Byte.SIZE));
        Arrays.fill(secret, (byte) 0);
        hmac.update(safe, 0, safe.length);
        byte[] result = new byte[MAC_BYTES];
        hmac.doFinal(result, 0);
        return result;
    }

    private static void readBag(SafeBag bag, PassphraseCipher cipher, Map<String, PrivateKey> keys)
            throws GeneralSecurityException, IOException {
        if (bag.getBagId().equals(PKCSObjectIdentifiers.pkcs8ShroudedKeyBag)) {
            PrivateKey key = decode(cipher.decrypt(EncryptedPrivateKeyInfo.getInstance(bag.getBagValue())));
            if (keys.put(name(bag), key) != null) {
                throw new GeneralSecurityException("it has two keys named " + name(bag));
            }
        }
    }

    private static byte[] encode(PrivateKey key) throws IOException {
        byte[] seed = key.seed(SecretAccess.granted());
        byte[] encoded = new PrivateKeyInfo(ED25519, new DEROctetString(seed)).getEncoded();
        Arrays.fill(seed, (byte) 0);
        return encoded;
    }

    private static PrivateKey decode(byte[] plain) throws GeneralSecurityException, IOException {
        PrivateKeyInfo info = PrivateKeyInfo.getInstance(plain);
        if (!info.getPrivateKeyAlgorithm().getAlgorithm().equals(ED25519.getAlgorithm())) {
            throw new GeneralSecurityException("it has a key that is not an Ed25519 key");
        }
        byte[] seed = ASN1OctetString.getInstance(info.parsePrivateKey()).getOctets();
        PrivateKey key = PrivateKey.fromSeed(seed);
        Arrays.fill(seed, (byte) 0);
        Arrays.fill(plain, (byte) 0);
        return key;
    }

    private static ContentInfo bag(ASN1ObjectIdentifier type, ASN1Encodable value, ASN1Set attributes)
            throws IOException {
        return data(new DERSequence(new SafeBag(type, value, attributes)).getEncoded(ASN1Encoding.DER));
    }

    private static ContentInfo data(byte[] octets) {
        return new ContentInfo(PKCSObjectIdentifiers.data, new DEROctetString(octets));
    }

    private static byte[] octets(ContentInfo data) {
        return ASN1OctetString.getInstance(data.getContent()).getOctets();
    }

    /** The name, and an id that ties a key to its certificate. */
    private static ASN1Set attributes(String name, PrivateKey key) {
        Attribute friendlyName =
                new Attribute(PKCSObjectIdentifiers.pkcs_9_at_friendlyName, new DERSet(new DERBMPString(name)));
        Attribute localKeyId = new Attribute(
                PKCSObjectIdentifiers.pkcs_9_at_localKeyId,
                new DERSet(new DEROctetString(key.publicKey().encoded().toArray())));
        return new DERSet(new ASN1Encodable[] {friendlyName, localKeyId});
    }

    private static String name(SafeBag bag) throws GeneralSecurityException {
        ASN1Set attributes = bag.getBagAttributes();
        if (attributes != null) {
            for (ASN1Encodable encoded : attributes) {
                Attribute attribute = Attribute.getInstance(encoded);
                if (attribute.getAttrType().equals(PKCSObjectIdentifiers.pkcs_9_at_friendlyName)) {
                    return ASN1BMPString.getInstance(attribute.getAttributeValues()[0])
                            .getString();
                }
            }
        }
        throw new GeneralSecurityException("it has a key without a name");
    }

    /** The passphrase is wrong, or the file was modified. */
    static final class WrongPassphraseException extends GeneralSecurityException {
        private static final long serialVersionUID = 1L;
    }
}
