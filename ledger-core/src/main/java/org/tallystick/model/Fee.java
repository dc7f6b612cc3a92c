package org.tallystick.model;

import java.util.Objects;
import java.util.Optional;
import org.tallystick.model.Economy.FeeTerms;
import org.tallystick.support.Experimental;

/**
 * A transaction's fee offer on a ledger with an {@link Economy}. It pays its block's base price plus the tip for each unit of
 * execution and of size. It is valid only if {@code max} and the payer's balance cover that cost at its resource limit.
 *
 * @param max the maximum fee, in the token's smallest units
 * @param tip the priority fee per unit; higher tips go first. From 0 to {@link FeeTerms#MAX_PRICE}
 * @param sponsor the account that pays and co-signs; empty if the sender pays
 */
@Experimental
public record Fee(Amount max, long tip, Optional<AccountId> sponsor) {
    /** The fee that a final transaction paid. */
    public record Paid(AccountId payer, Amount amount) {
        public Paid {
            Objects.requireNonNull(payer, "payer");
            Objects.requireNonNull(amount, "amount");
        }
    }

    /**
     * A node's fee estimate for a call. A wrong quote can make the call fail, but cannot change the price that it pays.
     *
     * @param basePrice the current price per unit
     * @param resourceLimit twice the usage in a dry run on the latest final state, plus a margin
     * @param sizeUnits the units charged for the transaction's size, with one signature
     * @param signatureUnits the maximum units per additional signature
     */
    public record Quote(long basePrice, long resourceLimit, long sizeUnits, long signatureUnits) {
        /** Returns a copy with another resource limit. */
        public Quote withResourceLimit(long limit) {
            return new Quote(basePrice, limit, sizeUnits, signatureUnits);
        }

        /** Adjusts the quote for multiple signatures, capping the resource limit at {@code maxLimit}. */
        public Quote forSigners(int ofSender, int ofSponsor, long maxLimit) {
            long limit = units(resourceLimit, (ofSender - 1) * signatureUnits);
            return new Quote(
                    basePrice,
                    Math.min(maxLimit, limit),
                    sizeUnits + (ofSender + ofSponsor - 1) * signatureUnits,
                    signatureUnits);
        }

        /** Returns the quote for the same call with an idempotency key, which costs at most as much as two more signatures. */
        public Quote withIdempotencyKey(long maxLimit) {
            return forSigners(3, 0, maxLimit);
        }

        /** Returns the minimum {@link Fee#max} with which a transaction is currently valid. */
        public Amount minFee(long tip) {
            return cost(basePrice + tip, units(resourceLimit, sizeUnits));
        }

        /**
         * Returns a fee that stays valid if the base price doubles, as far as a bound allows.
         *
         * @param bound the tip, the sponsor, and the maximum fee
         * @return empty if the bound is below {@link #minFee}
         */
        public Optional<Fee> offer(Fee bound) {
            Amount ample = cost(2 * basePrice + bound.tip(), units(resourceLimit, sizeUnits));
            Fee fee = ample.compareTo(bound.max()) < 0 ? new Fee(ample, bound.tip(), bound.sponsor()) : bound;
            return minFee(bound.tip()).compareTo(bound.max()) > 0 ? Optional.empty() : Optional.of(fee);
        }
    }

    public Fee {
        Objects.requireNonNull(max, "max");
        Objects.requireNonNull(sponsor, "sponsor");
        if (tip < 0 || tip > FeeTerms.MAX_PRICE) {
            throw new IllegalArgumentException("a tip is from 0 to " + FeeTerms.MAX_PRICE + ", not " + tip);
        }
    }

    /** Creates a fee without a tip or a sponsor. */
    public static Fee upTo(Amount max) {
        return new Fee(max, 0, Optional.empty());
    }

    /** Returns the cost of units at a price, both non-negative; {@link Amount#UNLIMITED} on overflow. */
    public static Amount cost(long price, long units) {
        return units > 0 && price > Long.MAX_VALUE / units ? Amount.UNLIMITED : Amount.of(price * units);
    }

    /** Adds a call's resource units and size units, both non-negative, saturating at 2⁶³ − 1. */
    public static long units(long resources, long ofSize) {
        return resources > Long.MAX_VALUE - ofSize ? Long.MAX_VALUE : resources + ofSize;
    }
}
