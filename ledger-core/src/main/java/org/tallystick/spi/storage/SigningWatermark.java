package org.tallystick.spi.storage;

import java.util.Collections;
import java.util.List;
import java.util.Objects;

/**
 * How far a validator has signed on one chain. A vote journal that ends below {@code signed} has lost records.
 *
 * @param signed the highest position of a signature that may have left the node since the last declared loss
 * @param declaredLost the highest position that the operator has declared lost. Signatures up to it may exist without a journal
 *     record, and do not suspend the validator
 * @param declarations increases with each declared loss and may start at any value, which makes each loss code unique; not negative
 * @param isUnused whether the key is known not to have signed since its creation or the last declared loss. Otherwise an empty
 *     journal may be a lost one
 */
public record SigningWatermark(
        SigningPosition signed, SigningPosition declaredLost, long declarations, boolean isUnused) {
    /** The watermark of a node that has no record of a signature. It may have lost an earlier watermark. */
    public static final SigningWatermark NONE =
            new SigningWatermark(SigningPosition.NONE, SigningPosition.NONE, 0, false);

    /** The watermark of a key that has never signed on the chain. */
    public static final SigningWatermark UNUSED =
            new SigningWatermark(SigningPosition.NONE, SigningPosition.NONE, 0, true);

    /** Below all signatures, but distinguishes a declaration from its absence. */
    private static final SigningPosition MIN_DECLARED = new SigningPosition(0, 0, 1);

    /** Checks the components. */
    public SigningWatermark {
        Objects.requireNonNull(signed, "signed");
        Objects.requireNonNull(declaredLost, "declaredLost");
        if (declarations < 0) {
            throw new IllegalArgumentException("the number of declarations must not be negative: " + declarations);
        }
    }

    /** Returns the watermark after a signature at a position. It never decreases. The start of an epoch is no signature. */
    public SigningWatermark raisedTo(SigningPosition position) {
        boolean isEpochStart = position.view() == 0 && position.step() == 0;
        return position.isAfter(signed)
                ? new SigningWatermark(position, declaredLost, declarations, isUnused && isEpochStart)
                : this;
    }

    /** Returns the watermark after the operator has declared the signed history lost. */
    public SigningWatermark afterDeclaredLoss() {
        SigningPosition lost = Collections.max(List.of(signed, declaredLost, MIN_DECLARED));
        return new SigningWatermark(SigningPosition.NONE, lost, declarations + 1, true);
    }

    /** Returns whether the operator has declared a loss, and the key has not signed since. */
    public boolean isLossJustDeclared() {
        return isUnused && declaredLost.isAfter(SigningPosition.NONE);
    }
}
