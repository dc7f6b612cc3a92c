package org.tallystick.certificates;

import java.math.BigInteger;
import java.util.Map;
import java.util.Optional;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.ec.CustomNamedCurves;
import org.bouncycastle.crypto.params.ECDomainParameters;
import org.bouncycastle.crypto.params.ECPrivateKeyParameters;
import org.bouncycastle.crypto.params.ECPublicKeyParameters;
import org.bouncycastle.crypto.signers.ECDSASigner;
import org.bouncycastle.crypto.signers.HMacDSAKCalculator;
import org.bouncycastle.math.ec.ECPoint;
import org.bouncycastle.util.BigIntegers;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.JsonNode;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.MalformedException;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;

/** ECDSA on P-256 with SHA-256, as used in JWS. Avoids the JDK's verifier, which accepts signatures that are too short. */
final class Es256 {
    static final int POINT_BYTES = 33;
    static final int SIGNATURE_BYTES = 64;
    static final int NUMBER_BYTES = 32;
    static final ECDomainParameters CURVE = new ECDomainParameters(CustomNamedCurves.getByName("secp256r1"));

    private Es256() {}

    /** Signs deterministically (RFC 6979), so that a weak random number generator cannot leak the key. */
    static Bytes sign(BigInteger secret, Bytes message) {
        ECDSASigner signer = new ECDSASigner(new HMacDSAKCalculator(new SHA256Digest()));
        signer.init(true, new ECPrivateKeyParameters(secret, CURVE));
        BigInteger[] signature = signer.generateSignature(Sha256.hash(message).toArray());
        byte[] bytes = new byte[SIGNATURE_BYTES];
        BigIntegers.asUnsignedByteArray(signature[0], bytes, 0, NUMBER_BYTES);
        BigIntegers.asUnsignedByteArray(signature[1], bytes, NUMBER_BYTES, NUMBER_BYTES);
        return Bytes.wrap(bytes);
    }

    /** Also returns false if the key is not a point on the curve. */
    static boolean verify(Bytes publicKey, Bytes message, Bytes signature) {
        Optional<ECPoint> point = point(publicKey);
        if (point.isEmpty() || signature.size() != SIGNATURE_BYTES) {
            return false;
        }
        ECDSASigner verifier = new ECDSASigner();
        verifier.init(false, new ECPublicKeyParameters(point.get(), CURVE));
        byte[] bytes = signature.toArray();
        return verifier.verifySignature(
                Sha256.hash(message).toArray(),
                new BigInteger(1, bytes, 0, NUMBER_BYTES),
                new BigInteger(1, bytes, NUMBER_BYTES, NUMBER_BYTES));
    }

    /** Decodes a compressed or uncompressed SEC 1 point. Returns empty for infinity or a point not on the curve. */
    static Optional<ECPoint> point(Bytes encoded) {
        if (encoded.size() < POINT_BYTES) {
            return Optional.empty();
        }
        try {
            return Optional.of(CURVE.getCurve().decodePoint(encoded.toArray()));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** A public key as a JSON Web Key. */
    static Map<String, Object> toJwk(Bytes publicKey) {
        ECPoint point = point(publicKey).orElseThrow();
        String x = Jws.base64(Bytes.wrap(point.getAffineXCoord().getEncoded()));
        String y = Jws.base64(Bytes.wrap(point.getAffineYCoord().getEncoded()));
        return JsonText.object("kty", "EC", "crv", "P-256", "x", x, "y", y);
    }

    /** The compressed point of a JSON Web Key. */
    static Bytes fromJwk(JsonNode jwk) throws MalformedException {
        Jws.require(jwk, "kty", "EC");
        Jws.require(jwk, "crv", "P-256");
        Bytes x = Jws.fromBase64(Jws.member(jwk, "x").text());
        Bytes y = Jws.fromBase64(Jws.member(jwk, "y").text());
        Bytes point =
                new CanonicalWriter(1 + 2 * NUMBER_BYTES).u8(4).raw(x).raw(y).toBytes();
        return compressed(point)
                .filter(valid -> x.size() == NUMBER_BYTES)
                .orElseThrow(() -> jwk.error("x and y are not a P-256 point"));
    }

    /** Converts a point in either encoding to the compressed encoding. */
    static Optional<Bytes> compressed(Bytes encoded) {
        return point(encoded).map(point -> Bytes.wrap(point.getEncoded(true)));
    }
}
