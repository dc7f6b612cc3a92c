package org.tallystick.certificates;

import org.tallystick.certificates.contract.CertificateRecords;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/**
 * Keyed permutation from the serial numbers 0, 1, 2, … to unique status list indexes. Without the secret the indexes look
 * random, so they reveal neither when a certificate was issued nor how many exist.
 *
 * <p>Implemented as an 18-bit Feistel network, which is a permutation for any round function. The list covers only half of that
 * domain, so the network is reapplied until the result is in range (cycle walking, Black and Rogaway 2002).
 */
record IndexPermutation(Bytes secret) {
    private static final int HALF_BITS = 9;
    private static final int HALF_MASK = (1 << HALF_BITS) - 1;
    private static final int ROUNDS = 10;

    int indexOf(int serial) {
        if (serial < 0 || serial >= CertificateRecords.LIST_SIZE) {
            throw new IllegalArgumentException(
                    "a key signs the serial numbers from 0 to " + (CertificateRecords.LIST_SIZE - 1) + ", not " + serial
                            + "; admit a new key when they are used up");
        }
        int index = permute(serial);
        while (index >= CertificateRecords.LIST_SIZE) {
            index = permute(index);
        }
        return index;
    }

    private int permute(int value) {
        int left = value >> HALF_BITS;
        int right = value & HALF_MASK;
        for (int round = 0; round < ROUNDS; round++) {
            Hash noise = Sha256.hash(
                    new CanonicalWriter(64).raw(secret).u8(round).u16(right).toBytes());
            int next = left ^ ((int) noise.word(0) & HALF_MASK);
            left = right;
            right = next;
        }
        return (left << HALF_BITS) | right;
    }

    @Override
    public String toString() {
        return "IndexPermutation";
    }
}
