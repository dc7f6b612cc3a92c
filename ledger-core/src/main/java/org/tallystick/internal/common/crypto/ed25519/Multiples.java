package org.tallystick.internal.common.crypto.ed25519;

/**
 * The odd multiples P, 3 P, 5 P and so on of a point, in one array. Single-use tables stay projective; cached ones are
 * converted to affine, which takes some work and saves a multiplication at every use.
 */
final class Multiples {
    private static final int PROJECTIVE = 4 * FieldElement.LIMBS;
    private static final int AFFINE = 3 * FieldElement.LIMBS;
    private static final int LONGS_PER_CACHE_LINE = 8;

    private final long[] limbs;
    private final boolean affine;

    private Multiples(long[] limbs, boolean affine) {
        this.limbs = limbs;
        this.affine = affine;
    }

    /** Allocates a reusable table of this size. */
    static Multiples allocate(int size) {
        return new Multiples(new long[size * PROJECTIVE], false);
    }

    /** Returns the number of multiples. */
    int size() {
        return limbs.length / (affine ? AFFINE : PROJECTIVE);
    }

    /** Loads the point multiplied by {@code 2 index + 1}. */
    void get(int index, Addend target) {
        int offset = index * (affine ? AFFINE : PROJECTIVE);
        target.sum.load(limbs, offset);
        target.difference.load(limbs, offset + FieldElement.LIMBS);
        target.twiceDt.load(limbs, offset + 2 * FieldElement.LIMBS);
        target.affine = affine;
        if (!affine) {
            target.twiceZ.load(limbs, offset + 3 * FieldElement.LIMBS);
        }
    }

    /**
     * Prefetches a cached table by reading from each of its CPU cache lines, so that the loads overlap. The result only
     * prevents dead-code elimination.
     */
    long touch() {
        long all = 0;
        for (int i = 0; affine && i < limbs.length; i += LONGS_PER_CACHE_LINE) {
            all ^= limbs[i];
        }
        return all;
    }

    /** Fills the table with multiples of a point. The point needs a valid t and is overwritten. */
    void fill(Curve curve, Point point, Addend doubled, Addend multipleScratch) {
        curve.prepare(multipleScratch, point);
        put(0, multipleScratch);
        curve.twice(point, true);
        curve.prepare(doubled, point);
        curve.add(point, multipleScratch, false, true);
        curve.prepare(multipleScratch, point);
        put(1, multipleScratch);
        for (int i = 2; i < size(); i++) {
            curve.add(point, doubled, false, true);
            curve.prepare(multipleScratch, point);
            put(i, multipleScratch);
        }
    }

    private void put(int index, Addend source) {
        int offset = index * PROJECTIVE;
        source.sum.store(limbs, offset);
        source.difference.store(limbs, offset + FieldElement.LIMBS);
        source.twiceDt.store(limbs, offset + 2 * FieldElement.LIMBS);
        source.twiceZ.store(limbs, offset + 3 * FieldElement.LIMBS);
    }

    /** Builds the affine tables that are cached. Owns its scratch space; not thread-safe. */
    static final class AffineBuilder {
        private final Curve curve;
        private final Multiples fresh;
        private final Addend doubled = new Addend();
        private final Addend multipleScratch = new Addend();
        private final Point multiple = new Point();
        private final long[] products; // prefix products of the denominators
        private final FieldElement product = new FieldElement();
        private final FieldElement z = new FieldElement();
        private final FieldElement inverse = new FieldElement();
        private final FieldElement factor = new FieldElement();
        private final FieldElement coordinate = new FieldElement();
        private final Power power = new Power();

        /** Creates a builder for tables of the given size. */
        AffineBuilder(Curve curve, int size) {
            this.curve = curve;
            this.fresh = allocate(size);
            this.products = new long[size * FieldElement.LIMBS];
        }

        /**
         * Builds tables for a point and its repeated doublings.
         *
         * @param point the point, which needs a valid t and is overwritten
         * @param parts the number of tables
         * @param step the number of doublings between tables
         */
        Multiples[] ofDoubles(Point point, int parts, int step) {
            Multiples[] tables = new Multiples[parts];
            for (int part = 0; part < parts; part++) {
                if (part > 0) {
                    for (int i = 1; i <= step; i++) {
                        curve.twice(point, i == step);
                    }
                }
                multiple.set(point);
                fresh.fill(curve, multiple, doubled, multipleScratch);
                tables[part] = new Multiples(affineLimbs(), true);
            }
            return tables;
        }

        /** Normalises the new multiples to z = 1, using one inversion plus six multiplications each (Montgomery's trick). */
        private long[] affineLimbs() {
            int size = fresh.size();
            long[] limbs = fresh.limbs;
            product.set(1);
            for (int i = 0; i < size; i++) {
                product.store(products, i * FieldElement.LIMBS);
                z.load(limbs, i * PROJECTIVE + 3 * FieldElement.LIMBS);
                product.multiply(product, z);
            }
            power.inverse(inverse, product);
            long[] result = new long[size * AFFINE];
            for (int i = size - 1; i >= 0; i--) {
                factor.load(products, i * FieldElement.LIMBS);
                factor.multiply(factor, inverse);
                factor.add(factor, factor); // the inverted value was 2z
                z.load(limbs, i * PROJECTIVE + 3 * FieldElement.LIMBS);
                inverse.multiply(inverse, z);
                for (int part = 0; part < AFFINE; part += FieldElement.LIMBS) {
                    coordinate.load(limbs, i * PROJECTIVE + part);
                    coordinate.multiply(coordinate, factor);
                    coordinate.store(result, i * AFFINE + part);
                }
            }
            return result;
        }
    }
}
