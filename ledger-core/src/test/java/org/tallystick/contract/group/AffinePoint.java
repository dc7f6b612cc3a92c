package org.tallystick.contract.group;

import static java.math.BigInteger.ONE;
import static java.math.BigInteger.TWO;
import static java.math.BigInteger.ZERO;

import java.math.BigInteger;
import java.util.Optional;
import org.tallystick.model.Bytes;

/** A point of edwards25519 by the textbook's formulas, sharing no code with {@link Group}. */
record AffinePoint(BigInteger x, BigInteger y) {
    static final BigInteger P = TWO.pow(255).subtract(BigInteger.valueOf(19));
    static final BigInteger ORDER =
            new BigInteger("1000000000000000000000000000000014def9dea2f79cd65812631a5cf5d3ed", 16);
    private static final BigInteger D = quotient(BigInteger.valueOf(-121_665), BigInteger.valueOf(121_666));

    static final AffinePoint IDENTITY = new AffinePoint(ZERO, ONE);
    static final AffinePoint BASE =
            withY(quotient(BigInteger.valueOf(4), BigInteger.valueOf(5))).orElseThrow();

    /** The point with this y and an even x, if there is one. */
    static Optional<AffinePoint> withY(BigInteger y) {
        BigInteger square =
                quotient(y.pow(2).subtract(ONE), D.multiply(y.pow(2)).add(ONE));
        BigInteger root = square.modPow(P.add(BigInteger.valueOf(3)).shiftRight(3), P);
        if (!root.modPow(TWO, P).equals(square)) {
            root = root.multiply(TWO.modPow(P.shiftRight(2), P)).mod(P);
        }
        return root.modPow(TWO, P).equals(square)
                ? Optional.of(new AffinePoint(root.testBit(0) ? P.subtract(root) : root, y))
                : Optional.empty();
    }

    static Bytes bytes(BigInteger number) {
        return Bytes.fromHex("%064x".formatted(number));
    }

    AffinePoint plus(AffinePoint other) {
        BigInteger xx = x.multiply(other.x);
        BigInteger yy = y.multiply(other.y);
        BigInteger cross = D.multiply(xx).multiply(yy);
        return new AffinePoint(
                quotient(x.multiply(other.y).add(y.multiply(other.x)), ONE.add(cross)),
                quotient(yy.add(xx), ONE.subtract(cross)));
    }

    AffinePoint times(BigInteger factor) {
        AffinePoint result = IDENTITY;
        for (int bit = factor.bitLength() - 1; bit >= 0; bit--) {
            result = result.plus(result);
            if (factor.testBit(bit)) {
                result = result.plus(this);
            }
        }
        return result;
    }

    Bytes encoding() {
        return bytes(x.testBit(0) ? y.setBit(255) : y);
    }

    private static BigInteger quotient(BigInteger numerator, BigInteger denominator) {
        return numerator.multiply(denominator.modInverse(P)).mod(P);
    }
}
