package org.tallystick.model;

import java.util.Objects;
import java.util.Optional;
import org.tallystick.model.Economy.FeeTerms;

/**
 * What a transaction offers on a ledger with an {@link Economy}. It pays the base price of its block plus the tip for each
 * unit: those that its call uses, and those that its bytes count as. It is valid only if {@code max} and its payer's balance
 * would cover that at its resource limit.
 *
 * @param max the most that it pays, in the token's smallest units
 * @param tip paid for each unit beyond the base price; higher tips go first. From 0 to {@link FeeTerms#MAX_PRICE}
 * @param sponsor the account that pays and signs too; empty when the sender pays
 */
public record Fee(Amount max, long tip, Optional<AccountId> sponsor) {
    /** What a final transaction has paid. */
    public record Paid(AccountId payer, Amount amount) {
        public Paid {
            Objects.requireNonNull(payer, "payer");
            Objects.requireNonNull(amount, "amount");
        }
    }

    /**
     * What a node expects a call to need. A wrong quote can make a call fail, but not change the price that it pays.
     *
     * @param basePrice of one unit now
     * @param resourceLimit twice what the call used in a trial on the last final state, and a margin
     * @param sizeUnits what the bytes of the transaction count as, with one signature
     * @param signatureUnits what each further signature adds at most
     */
    public record Quote(long basePrice, long resourceLimit, long sizeUnits, long signatureUnits) {
        /** The least {@link Fee#max} with which a transaction is valid now. */
        public Amount least(long tip, int signatures) {
            return cost(basePrice + tip, units(signatures));
        }

        /** A {@link Fee#max} that lasts while the base price doubles. */
        public Amount ample(long tip, int signatures) {
            return cost(2 * basePrice + tip, units(signatures));
        }

        /** The same for another resource limit. */
        public Quote withResourceLimit(long limit) {
            return new Quote(basePrice, limit, sizeUnits, signatureUnits);
        }

        private long units(int signatures) {
            return Fee.units(resourceLimit, sizeUnits + signatureUnits * (signatures - 1));
        }
    }

    public Fee {
        Objects.requireNonNull(max, "max");
        Objects.requireNonNull(sponsor, "sponsor");
        if (tip < 0 || tip > FeeTerms.MAX_PRICE) {
            throw new IllegalArgumentException("a tip is from 0 to " + FeeTerms.MAX_PRICE + ", not " + tip);
        }
    }

    /** Without a tip or a sponsor. */
    public static Fee upTo(Amount max) {
        return new Fee(max, 0, Optional.empty());
    }

    /** What some units cost at a price, neither negative; {@link Amount#UNLIMITED} where that would overflow. */
    public static Amount cost(long price, long units) {
        return units > 0 && price > Long.MAX_VALUE / units ? Amount.UNLIMITED : Amount.of(price * units);
    }

    /** The sum of the units of a call and of its bytes, neither negative; 2⁶³ − 1 where that would overflow. */
    public static long units(long resources, long ofSize) {
        return resources > Long.MAX_VALUE - ofSize ? Long.MAX_VALUE : resources + ofSize;
    }
}
