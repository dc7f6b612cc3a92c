package org.tallystick.internal.common.crypto.ed25519;

import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;
import org.tallystick.model.Bytes;

/**
 * Batch verification (Bernstein, Duif, Lange, Schwabe, Yang 2011): with random 128-bit z, 8 (sum z S) B = 8 sum z R + 8 sum (z
 * k) A holds if all individual equations hold, and otherwise with probability 2^-128. The single equation is cofactored too, so
 * the two cannot otherwise disagree. Terms with the same key are merged.
 *
 * <p>A failing batch is bisected, so one invalid signature among n roughly doubles the cost. Bisection is bounded, so many
 * invalid ones cost little more than the final fallback to individual checks: a rejection always comes from
 * {@link SingleEquation}. Owns its scratch space; not thread-safe.
 */
final class BatchEquation {
    /** The maximum number of signatures in a batch. */
    static final int MAX_SIZE = 64;

    /** Below this batch size, individual verification is just as fast. */
    static final int MIN_SIZE = 4;

    private static final int TABLE = 8; // digits of width 5
    private static final int WIDTH = 5;
    private static final int RANDOM_BYTES = 16;
    private static final int RANDOM_BITS = 8 * RANDOM_BYTES;
    private static final int SCALAR_BITS = 253;
    private static final int KEY_DIGITS = BaseTable.PARTS * SumOfProducts.digits(BaseTable.STEP, WIDTH);
    private static final int R_DIGITS = SumOfProducts.digits(RANDOM_BITS, WIDTH);
    private static final int BASE_DIGITS = BaseTable.PARTS * SumOfProducts.digits(BaseTable.STEP, BaseTable.WIDTH);

    private final SingleEquation single;
    private final KeyCache keys;
    private final PointCache points;
    private final RandomGenerator random;

    private final Challenge challenge = new Challenge();
    private final Scalars scalars = new Scalars();
    private final Curve curve = new Curve();
    private final Point point = new Point();
    private final Addend doubled = new Addend();
    private final Addend multipleScratch = new Addend();
    private final SumOfProducts sum = new SumOfProducts(curve, MAX_SIZE * (KEY_DIGITS + R_DIGITS) + BASE_DIGITS);
    private final long[] scalar = new long[Scalars.WORDS];

    // By signature.
    private final SignatureEquation[] claims = new SignatureEquation[MAX_SIZE];
    private final int[] index = new int[MAX_SIZE]; // positions in the caller's list
    private final int[] keyOf = new int[MAX_SIZE];
    private final Multiples[] multiplesOfR = new Multiples[MAX_SIZE];
    private final long[][] z = new long[MAX_SIZE][Scalars.WORDS];
    private final long[][] zs = new long[MAX_SIZE][Scalars.WORDS];
    private final long[][] zk = new long[MAX_SIZE][Scalars.WORDS];
    private int count;

    // By distinct key.
    private final SignatureEquation[] owners = new SignatureEquation[MAX_SIZE];
    private final long[] keyPrefixes = new long[MAX_SIZE]; // cheaper to compare than the full keys
    private final boolean[] isPoint = new boolean[MAX_SIZE];
    private final Multiples[][] cached = new Multiples[MAX_SIZE][]; // null if the key has no cached tables
    private final FieldElement[] xs = new FieldElement[MAX_SIZE]; // x coordinates of the decoded keys
    private final Multiples[] fresh = new Multiples[MAX_SIZE];
    private final long[][] factors = new long[MAX_SIZE][Scalars.WORDS];
    private final boolean[] present = new boolean[MAX_SIZE];
    private int keyCount;

    private int triesLeft;

    BatchEquation(SingleEquation single, KeyCache keys, PointCache points, RandomGenerator random) {
        this.single = single;
        this.keys = keys;
        this.points = points;
        this.random = random;
        Arrays.setAll(xs, i -> new FieldElement());
    }

    /**
     * Verifies a range of a list.
     *
     * @param from the first index; the range up to {@code to} has at most {@link #MAX_SIZE} elements
     * @param verdicts receives the results at the same indexes
     */
    void verifyRange(List<SignatureEquation> list, int from, int to, boolean[] verdicts) {
        byte[] randomBytes = new byte[(to - from) * RANDOM_BYTES];
        random.nextBytes(randomBytes);
        count = 0;
        keyCount = 0;
        for (int i = from; i < to; i++) {
            admit(list.get(i), i, randomBytes);
        }
        // Enough to locate one bad signature anywhere: one try for the batch, two per bisection.
        triesLeft = 2 * (Integer.SIZE - Integer.numberOfLeadingZeros(count)) - 5;
        verifyRange(0, count, verdicts);
        for (int i = 0; i < count; i++) {
            if (verdicts[index[i]] && cached[keyOf[i]] == null) {
                cacheKey(claims[i].key(), keyOf[i]);
            }
        }
        Arrays.fill(claims, null);
        Arrays.fill(owners, null);
        Arrays.fill(cached, null);
    }

    private void cacheKey(Bytes key, int number) {
        points.put(key, xs[number]);
        if (keys.shouldAdmit(key)) {
            cached[number] = single.multiplesOf(key);
            keys.put(key, cached[number]);
        }
    }

    /** Precomputes the values that depend on one signature alone; skips it if its points do not decode. */
    private void admit(SignatureEquation claim, int position, byte[] randomBytes) {
        int key = keyNumber(claim);
        if (!isPoint[key] || !curve.decode(point, claim.signature(), 0)) {
            return;
        }
        int i = count++;
        claims[i] = claim;
        index[i] = position;
        keyOf[i] = key;
        if (multiplesOfR[i] == null) {
            multiplesOfR[i] = Multiples.allocate(TABLE);
        }
        multiplesOfR[i].fill(curve, point, doubled, multipleScratch);
        z[i][0] = Scalars.word(randomBytes, i * RANDOM_BYTES);
        z[i][1] = Scalars.word(randomBytes, i * RANDOM_BYTES + 8);
        if ((z[i][0] | z[i][1]) == 0) {
            z[i][0] = 1;
        }
        Scalars.read(scalar, claim.signature(), FieldElement.SIZE);
        scalars.multiply(zs[i], scalar, z[i]);
        challenge.compute(scalar, scalars, claim);
        scalars.multiply(zk[i], scalar, z[i]);
    }

    /** Returns the index of a signature's key, which is loaded on its first occurrence. */
    private int keyNumber(SignatureEquation claim) {
        long beginning = claim.key().littleEndianAt(0);
        for (int key = 0; key < keyCount; key++) {
            if (keyPrefixes[key] == beginning && owners[key].key().equals(claim.key())) {
                return key;
            }
        }
        int key = keyCount++;
        keyPrefixes[key] = beginning;
        owners[key] = claim;
        cached[key] = keys.find(claim.key());
        isPoint[key] = cached[key] != null || decode(claim.key(), key);
        if (cached[key] == null && isPoint[key]) {
            if (fresh[key] == null) {
                fresh[key] = Multiples.allocate(TABLE);
            }
            fresh[key].fill(curve, point, doubled, multipleScratch);
        }
        return key;
    }

    /** Decodes a key into the working point. */
    private boolean decode(Bytes key, int number) {
        FieldElement x = xs[number];
        if (points.find(key, x)) {
            curve.decode(point, key, 0, x);
            return true;
        }
        boolean decoded = curve.decode(point, key, 0);
        x.set(point.x);
        return decoded;
    }

    private void verifyRange(int from, int to, boolean[] verdicts) {
        if (to - from < MIN_SIZE || triesLeft <= 0) {
            for (int i = from; i < to; i++) {
                verdicts[index[i]] = single.holds(claims[i]);
            }
            return;
        }
        triesLeft--;
        if (holds(from, to)) {
            for (int i = from; i < to; i++) {
                verdicts[index[i]] = true;
            }
        } else {
            int middle = (from + to) >>> 1;
            verifyRange(from, middle, verdicts);
            verifyRange(middle, to, verdicts);
        }
    }

    /** Whether the batch equation holds for a range of signatures. */
    private boolean holds(int from, int to) {
        sum.clear();
        Arrays.fill(scalar, 0);
        Arrays.fill(present, 0, keyCount, false);
        for (int i = from; i < to; i++) {
            scalars.add(scalar, scalar, zs[i]);
            sum.add(multiplesOfR[i], z[i], 0, RANDOM_BITS, true);
            int key = keyOf[i];
            if (!present[key]) {
                present[key] = true;
                Arrays.fill(factors[key], 0);
            }
            scalars.add(factors[key], factors[key], zk[i]);
        }
        addParts(BaseTable.parts(), scalar, false);
        for (int key = 0; key < keyCount; key++) {
            if (present[key] && cached[key] != null) {
                addParts(cached[key], factors[key], true);
            } else if (present[key]) {
                sum.add(fresh[key], factors[key], 0, SCALAR_BITS, true);
            }
        }
        sum.sum(point);
        return curve.isOfSmallOrder(point);
    }

    private void addParts(Multiples[] parts, long[] factor, boolean minus) {
        for (int i = 0; i < BaseTable.PARTS; i++) {
            sum.add(parts[i], factor, i, BaseTable.STEP, minus);
        }
    }
}
