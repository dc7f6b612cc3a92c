package org.tallystick.spi.storage;

import java.util.Objects;

/**
 * How far a validator has signed on one chain. A vote journal that ends below {@code signed} has lost records.
 *
 * @param signed the highest position of a signature that may have left the node since the last declared loss
 * @param declaredLost the highest position that the operator has declared lost. Signatures up to it may exist without a journal
 *     record, and do not suspend the validator
 * @param declarations the number of declared losses, which makes each loss code unique; not negative
 */
public record SigningWatermark(SigningPosition signed, SigningPosition declaredLost, long declarations) {
    /** The watermark of a node that has not signed. */
    public static final SigningWatermark NONE = new SigningWatermark(SigningPosition.NONE, SigningPosition.NONE, 0);

    /** Checks the components. */
    public SigningWatermark {
        Objects.requireNonNull(signed, "signed");
        Objects.requireNonNull(declaredLost, "declaredLost");
        if (declarations < 0) {
            throw new IllegalArgumentException("the number of declarations must not be negative: " + declarations);
        }
    }

    /** Returns the watermark after a signature at a position. It never decreases. */
    public SigningWatermark raisedTo(SigningPosition position) {
        return position.isAfter(signed) ? new SigningWatermark(position, declaredLost, declarations) : this;
    }

    /** Returns the watermark after the operator has declared the signed history lost. */
    public SigningWatermark afterDeclaredLoss() {
        return new SigningWatermark(
                SigningPosition.NONE, signed.isAfter(declaredLost) ? signed : declaredLost, declarations + 1);
    }
}
