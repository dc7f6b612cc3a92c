package org.tallystick.internal.common.crypto.ed25519;

/**
 * A point in the representation that is cheapest to add: y + x, y - x, 2 d t and 2 z. If {@code affine}, z is one, which saves
 * a multiplication. Not thread-safe.
 */
final class Addend {
    final FieldElement sum = new FieldElement();
    final FieldElement difference = new FieldElement();
    final FieldElement twiceDt = new FieldElement();
    final FieldElement twiceZ = new FieldElement();
    boolean affine;
}
