package org.tallystick.anchor.witness;

import java.math.BigInteger;
import java.util.Optional;
import org.tallystick.anchor.witness.EthereumKey.Fees;

/**
 * Computes the fees of an Ethereum transaction. Gas, base fee and tip come from an untrusted node, so the total cost is capped.
 *
 * @param maxCost the maximum cost of one transaction, in wei
 */
record GasFeePolicy(BigInteger maxCost) {
    private static final long MIN_GAS = 21_000;

    /** Returns a bid that covers a doubled base fee if the limit allows, or empty if the current price exceeds the limit. */
    Optional<Fees> first(long estimatedGas, BigInteger baseFee, BigInteger tip) {
        long gas = Math.max(estimatedGas, MIN_GAS);
        return offer(gas + gas / 4, baseFee, tip, BigInteger.ZERO);
    }

    /** Returns a replacement bid. Nodes require both prices to rise by at least 10%; this adds 25%. */
    Optional<Fees> raised(Fees old, BigInteger baseFee, BigInteger tip) {
        return offer(old.gas(), baseFee, tip.max(raise(old.tip())), raise(old.maxPrice()));
    }

    private Optional<Fees> offer(long gas, BigInteger baseFee, BigInteger tip, BigInteger floor) {
        BigInteger ceiling = maxCost.divide(BigInteger.valueOf(gas));
        BigInteger needed = baseFee.add(tip).max(floor);
        BigInteger wanted = baseFee.shiftLeft(1).add(tip).max(floor);
        return needed.compareTo(ceiling) > 0 ? Optional.empty() : Optional.of(new Fees(gas, tip, wanted.min(ceiling)));
    }

    private static BigInteger raise(BigInteger price) {
        return price.add(price.shiftRight(2)).add(BigInteger.ONE);
    }
}
