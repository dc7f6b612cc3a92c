package org.tallystick.contract.members;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.tallystick.contract.Call;
import org.tallystick.contract.Event;
import org.tallystick.contract.Label;
import org.tallystick.contract.Payer;
import org.tallystick.contract.Query;
import org.tallystick.contract.Reason;
import org.tallystick.model.AccountId;
import org.tallystick.model.MaxBytes;
import org.tallystick.support.Experimental;

/**
 * The {@link MembersContract} records for setting and querying quotas.
 *
 * <p>Every transaction is charged to its {@link Payer}, whether or not it succeeds. The charge is the total size in bytes of
 * the transaction, its receipt and its state writes, or its resource units, whichever is greater. The first transaction in a
 * block also pays for the block header and certificate.
 */
public final class QuotaRecords {
    /** Bytes per day of each {@linkplain Payer#isReserved reserved capacity}. Excess usage is charged to the organisation's quota. */
    public static final long RESERVED_BYTES_PER_DAY = 8L << 20;

    private QuotaRecords() {}

    /**
     * Usage limits of an organisation or account.
     *
     * @param bytesPerDay a token bucket of 0 to {@link #MAX} bytes. It may be used in one burst, and refills evenly over 24
     *     hours of block time
     * @param stateBytes the maximum net state growth, from 0 to {@link #MAX}. An entry counts as 100 bytes plus key and value;
     *     deletions are subtracted
     * @param bytesPerMinute an optional second bucket of 1 to {@link #MAX} bytes, for the same charges, which refills evenly
     *     over a minute. It limits bursts, and thus the projection lag that the payer can cause
     */
    public record Quota(long bytesPerDay, long stateBytes, Optional<Long> bytesPerMinute) {
        /** Maximum value of each limit: 1 PiB. */
        public static final long MAX = 1L << 50;

        /** The initial quota of each organisation: 4 GiB per day, and 4 GiB of state. */
        public static final Quota DEFAULT = new Quota(4L << 30, 4L << 30);

        /** Rejects out-of-range values. */
        public Quota {
            if (bytesPerDay < 0 || bytesPerDay > MAX || stateBytes < 0 || stateBytes > MAX) {
                throw new IllegalArgumentException(
                        "a quota has 0 to " + MAX + " bytes, not " + bytesPerDay + " and " + stateBytes);
            }
            long perMinute = bytesPerMinute.orElse(MAX);
            if (perMinute < 1 || perMinute > MAX) {
                throw new IllegalArgumentException("a quota has 1 to " + MAX + " bytes a minute, not " + perMinute);
            }
        }

        /** Creates a quota without a per-minute limit. */
        public Quota(long bytesPerDay, long stateBytes) {
            this(bytesPerDay, stateBytes, Optional.empty());
        }
    }

    /**
     * A quota, and how much of it is used.
     *
     * @param payer whose quota it is
     * @param quota the active quota
     * @param bytesUsed charged and not refilled yet; the last transaction may have taken it above the quota
     * @param stateUsed by how many bytes the payer's calls have grown the state
     * @param minuteBytesUsed as {@code bytesUsed}, for {@link Quota#bytesPerMinute}; 0 without that limit
     * @param asOf the block time for which the used bytes hold
     */
    public record QuotaUse(
            Payer payer, Quota quota, long bytesUsed, long stateUsed, long minuteBytesUsed, Instant asOf) {
        private static final long DAY_MS = Duration.ofDays(1).toMillis();
        private static final long MINUTE_MS = Duration.ofMinutes(1).toMillis();

        /** The name of the payer's organisation. */
        public String organisation() {
            return payer.organisation();
        }

        /** Returns the remaining quota in bytes; negative if overdrawn. */
        public long bytesLeft() {
            return quota.bytesPerDay() - bytesUsed;
        }

        /** Returns the bytes left in the per-minute limit; {@link Quota#MAX} if there is none. */
        public long minuteBytesLeft() {
            return quota.bytesPerMinute().isEmpty()
                    ? Quota.MAX
                    : quota.bytesPerMinute().get() - minuteBytesUsed;
        }

        /** Returns the remaining state quota in bytes; negative if the quota was lowered below current usage. */
        public long stateLeft() {
            return quota.stateBytes() - stateUsed;
        }

        /** Projects usage to a later time, assuming no further charges. An earlier time leaves it unchanged. */
        public QuotaUse refilledAt(Instant time) {
            if (!time.isAfter(asOf)) {
                return this;
            }
            long elapsedMs = time.toEpochMilli() - asOf.toEpochMilli();
            long ofDay = afterRefill(bytesUsed, quota.bytesPerDay(), DAY_MS, elapsedMs);
            long ofMinute = afterRefill(minuteBytesUsed, quota.bytesPerMinute().orElse(0L), MINUTE_MS, elapsedMs);
            return new QuotaUse(payer, quota, ofDay, stateUsed, ofMinute, time);
        }

        /** Subtracts {@code perPeriod * elapsedMs / periodMs}, clamped at zero and computed in steps to avoid overflow. */
        private static long afterRefill(long used, long perPeriod, long periodMs, long elapsedMs) {
            long periods = elapsedMs / periodMs;
            if (perPeriod > 0 && periods > used / perPeriod) {
                return 0;
            }
            long restMs = elapsedMs % periodMs;
            long refill =
                    perPeriod * periods + perPeriod / periodMs * restMs + perPeriod % periodMs * restMs / periodMs;
            return Math.max(0, used - refill);
        }
    }

    /** Sets the default quota for organisations. Requires a governance proposal. */
    @Label(in = "en", value = "Give each organisation {quota}.")
    @Label(in = "nl", value = "Geef elke organisatie {quota}.")
    public record SetDefaultQuota(Quota quota) implements Call<Void> {}

    /** Sets an organisation's quota, or restores the default if it is empty. Allowed only in a proposal. */
    @Label(in = "en", value = "Set the quota of \"{organisation}\" to {quota}.")
    @Label(in = "nl", value = "Stel het quotum van \"{organisation}\" in op {quota}.")
    public record SetQuota(@MaxBytes(64) String organisation, Optional<Quota> quota) implements Call<Void> {}

    /**
     * Limits an account's use of its organisation's quota. Sent by a gatekeeper of the organisation. An account's usage is
     * tracked only while it has a limit.
     *
     * @param account empty for each account that has no limit of its own
     * @param quota empty to lift the limit
     */
    @Label(in = "en", value = "Limit the account {account} (if none: each) of \"{organisation}\" to {quota}.")
    @Label(in = "nl", value = "Beperk het account {account} (indien geen: elk) van \"{organisation}\" tot {quota}.")
    public record SetAccountQuota(@MaxBytes(64) String organisation, Optional<AccountId> account, Optional<Quota> quota)
            implements Call<Void> {}

    /** The quotas of all organisations, each as of its last transaction; see {@link QuotaUse#refilledAt}. */
    public record AllQuotas() implements Query<List<QuotaUse>> {}

    /** Returns the quota of an account's organisation, then the account's own, if any; empty if it is not admitted. */
    public record QuotaOf(AccountId account) implements Query<List<QuotaUse>> {}

    /** The governors have set an organisation's quota, or the default if the payer is empty. */
    @Experimental
    public record QuotaSet(Optional<Payer> payer, Optional<Quota> quota) implements Event {}

    /** An organisation has set an account's limit, or the per-account default if the account is empty. */
    @Experimental
    public record AccountQuotaSet(@MaxBytes(64) String organisation, Optional<AccountId> account, Optional<Quota> quota)
            implements Event {}

    /** The call would exceed the state quota of the sender or its organisation. */
    @Label(in = "en", value = "This needs {needed} bytes of state, and the quota has {left} left.")
    @Label(in = "nl", value = "Hiervoor zijn {needed} bytes opslag nodig; het quotum heeft er nog {left}.")
    public record StateQuotaExceeded(Payer payer, long needed, long left) implements Reason {}

    /** An ordinary account tried to set an organisation's quota. */
    @Label(in = "en", value = "Only the governors can set the quota of an organisation.")
    @Label(in = "nl", value = "Alleen de bestuurders kunnen het quotum van een organisatie instellen.")
    @Experimental
    public record QuotaNeedsGovernors() implements Reason {}

    /**
     * A payer's configured limits. Stored separately from its usage, so that calls do not change a proposal's effects.
     *
     * @param quota its own, if it has one
     * @param eachAccount of an organisation: the limit of accounts that have none of their own
     */
    record Limits(Optional<Quota> quota, Optional<Quota> eachAccount) {
        static final Limits NONE = new Limits(Optional.empty(), Optional.empty());

        Limits withQuota(Optional<Quota> next) {
            return new Limits(next, eachAccount);
        }

        Limits withEachAccount(Optional<Quota> next) {
            return new Limits(quota, next);
        }
    }

    /** A payer's usage after its last transaction; see {@link QuotaUse}. */
    record Usage(long bytesUsed, long stateUsed, long minuteBytesUsed, Instant asOf) {
        static final Usage NONE = new Usage(0, 0, 0, Instant.EPOCH);
    }
}
