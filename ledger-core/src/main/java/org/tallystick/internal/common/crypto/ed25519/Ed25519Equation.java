package org.tallystick.internal.common.crypto.ed25519;

import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Checks the cofactored equation of Ed25519 (RFC 8032): whether A and R are points of the curve with 8 S B = 8 R + 8 k A, where
 * k is the SHA-512 of R, A and the message. Callers must have checked that the encodings of A and R are canonical, and that S
 * is below the order of B.
 *
 * <p>Has bounded pools of scratch space, and bounded caches of key multiples and decoded keys; none affects a result.
 * Thread-safe.
 */
public final class Ed25519Equation {
    private static final int MAX_IDLE = 16;

    private final KeyCache keys;
    private final Pool<SingleEquation> singles = new Pool<>(MAX_IDLE, SingleEquation::new);
    private final Pool<BatchEquation> batches;

    /**
     * @param keys the capacity of the cache of key multiples, at 4 KB each
     * @param points the capacity of the cache of decoded keys, at 72 bytes each
     * @param random generates the batch coefficients; an attacker who predicts them can forge signatures in a batch. Must be
     *     thread-safe
     */
    public Ed25519Equation(int keys, int points, RandomGenerator random) {
        this.keys = new KeyCache(keys);
        PointCache known = new PointCache(points);
        this.batches = new Pool<>(MAX_IDLE, () -> new BatchEquation(new SingleEquation(), this.keys, known, random));
    }

    /** Whether the equation holds for one signature. */
    public boolean holds(SignatureEquation claim) {
        Multiples[] multiples = keys.find(claim.key());
        SingleEquation single = singles.acquire();
        boolean holds;
        if (multiples == null) {
            holds = single.holds(claim);
            if (holds && keys.shouldAdmit(claim.key())) {
                keys.put(claim.key(), single.multiplesOf(claim.key()));
            }
        } else {
            holds = single.holds(multiples, claim);
        }
        singles.release(single);
        return holds;
    }

    /** Checks the equation for several signatures and returns one result for each. */
    public boolean[] hold(List<SignatureEquation> claims) {
        int size = claims.size();
        boolean[] verdicts = new boolean[size];
        if (size < BatchEquation.MIN_SIZE) {
            for (int i = 0; i < size; i++) {
                verdicts[i] = holds(claims.get(i));
            }
            return verdicts;
        }
        BatchEquation batch = batches.acquire();
        int parts = (size + BatchEquation.MAX_SIZE - 1) / BatchEquation.MAX_SIZE;
        for (int part = 0; part < parts; part++) {
            int from = (int) ((long) size * part / parts);
            int to = (int) ((long) size * (part + 1) / parts);
            batch.verifyRange(claims, from, to, verdicts);
        }
        batches.release(batch);
        return verdicts;
    }
}
