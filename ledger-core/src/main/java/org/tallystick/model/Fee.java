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
        /** The same for another resource limit. */
        public Quote withResourceLimit(long limit) {
            return new Quote(basePrice, limit, sizeUnits, signatureUnits);
        }

        /** The quote for several signatures, with a resource limit of at most {@code maxLimit}. */
        public Quote forSigners(int ofSender, int ofSponsor, long maxLimit) {
            long limit = units(resourceLimit, (ofSender - 1) * signatureUnits);
            return new Quote(
                    basePrice,
                    Math.min(maxLimit, limit),
                    sizeUnits + (ofSender + ofSponsor - 1) * signatureUnits,
                    signatureUnits);
        }

        /** The least {@link Fee#max} with which a transaction is valid now. */
        public Amount least(long tip) {
            return cost(basePrice + tip, units(resourceLimit, sizeUnits));
        }

        /**
         * A fee that lasts while the base price doubles, as far as a bound allows.
         *
         * @param bound has the tip, the sponsor, and the most that may be offered
         * @return empty when the bound is below the {@link #least}
         */
        public Optional<Fee> offer(Fee bound) {
            Amount ample = cost(2 * basePrice + bound.tip(), units(resourceLimit, sizeUnits));
            Fee fee = ample.compareTo(bound.max()) < 0 ? new Fee(ample, bound.tip(), bound.sponsor()) : bound;
            return least(bound.tip()).compareTo(bound.max()) > 0 ? Optional.empty() : Optional.of(fee);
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
