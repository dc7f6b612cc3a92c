package org.tallystick.internal.node.quota;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.tallystick.codec.StateKeys;
import org.tallystick.contract.Payer;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contract.members.QuotaRecords.QuotaUse;
import org.tallystick.contract.members.QuotaRecords.StateQuotaExceeded;
import org.tallystick.contract.members.QuotaState;
import org.tallystick.internal.execution.BuiltInContracts;
import org.tallystick.internal.execution.StateOverlay;
import org.tallystick.internal.execution.state.HashedKey;
import org.tallystick.internal.execution.state.StateKey;
import org.tallystick.model.Bytes;
import org.tallystick.model.Outcome;
import org.tallystick.model.SafeText;
import org.tallystick.model.Transaction;

/**
 * The payer of a transaction, and the quotas that apply. A transaction is valid if they cover the cost that is known before
 * execution. The rest is charged afterwards, so one transaction may overdraw a quota; the refill repays that debt first.
 *
 * @param quotas refilled up to the transaction's time; empty if the transaction is free
 */
public record QuotaCharge(Payer payer, List<QuotaUse> quotas) {
    /** Bytes charged per transaction for its index entries, in addition to its own size and its receipt. */
    public static final int OVERHEAD = 128;

    /** State growth from a lane's first transaction, regardless of outcome: a 35-byte key and an 8-byte value. */
    public static final int LANE_BYTES = StateOverlay.CHANGE_OVERHEAD + 35 + 8;

    /**
     * Returns the bytes charged to a block's first transaction for the header, the certificate, and the empty block that
     * finalizes it. Without this, a payer that sends small calls one at a time would write several times its quota.
     */
    static long ofBlock(int validators) {
        return 2_048 + 80L * validators;
    }

    /**
     * Returns the bytes that a recovery request prepays for the free objection that it allows, assuming the maximum number of
     * signatures and a separate block. Otherwise an organisation could multiply its quota by objecting to its own requests.
     */
    static long ofObjection(int validators) {
        return 4_096 + ofBlock(validators);
    }

    /** Returns the state growth that a transaction causes even if it fails. */
    static int laneGrowth(Transaction body) {
        return body.sequence() == 0 ? LANE_BYTES : 0;
    }

    /** Returns the reason why the quotas do not cover a transaction of the given encoded size; empty if they do. */
    public Optional<String> shortfall(Transaction body, int size) {
        for (int i = 0; i < quotas.size(); i++) {
            Optional<String> shortfall = shortfall(quotas.get(i), body, size, 0);
            if (shortfall.isPresent()) {
                return shortfall;
            }
        }
        return Optional.empty();
    }

    /** Checks a single quota, after deducting the bytes of pending transactions. */
    public static Optional<String> shortfall(QuotaUse use, Transaction body, int size, long pending) {
        long left = use.bytesLeft() - pending;
        if (left < size + OVERHEAD) {
            return Optional.of(owner(use.payer()) + " has " + Math.max(0, left) + " left of its quota of "
                    + use.quota().bytesPerDay() + " bytes per day, and the transaction needs at least "
                    + (size + OVERHEAD) + "; wait for the refill" + remedy(use.payer()));
        }
        if (use.minuteBytesLeft() < pending) { // regardless of size, so that no transaction is permanently too large
            return Optional.of(rateLimitMessage(use));
        }
        if (body.sequence() == 0 && use.stateLeft() < LANE_BYTES) {
            return Optional.of(
                    owner(use.payer()) + " has used its quota of " + use.quota().stateBytes()
                            + " bytes of state, and cannot open a new lane; use an existing lane to delete state"
                            + remedy(use.payer()));
        }
        return Optional.empty();
    }

    /** Returns the message for a payer that has reached its per-minute limit. The quota must have such a limit. */
    public static String rateLimitMessage(QuotaUse use) {
        return owner(use.payer()) + " sends faster than its quota of "
                + use.quota().bytesPerMinute().orElseThrow() + " bytes per minute allows; slow down"
                + remedy(use.payer());
    }

    private static String owner(Payer payer) {
        String party = payer.account()
                .map(account -> "account " + account)
                .orElseGet(() -> "organisation " + SafeText.quote(payer.organisation()));
        return switch (payer.purpose()) {
            case CALLS -> party;
            case OUTSIDERS -> "the reserved capacity for accounts that are not admitted";
            default -> "the reserved capacity for " + payer.purpose().name().toLowerCase(Locale.ROOT) + " of " + party;
        };
    }

    private static String remedy(Payer payer) {
        if (payer.purpose() != Payer.Purpose.CALLS) {
            return "";
        }
        return payer.account().isPresent() ? ", or ask a gatekeeper for more" : ", or ask the governors for more";
    }

    /** Returns the outcome for a call that would exceed a state quota; empty if it is within quota. */
    Optional<Outcome> stateExceeded(Transaction body, long growthByCall) {
        long needed = growthByCall + laneGrowth(body);
        for (QuotaUse use : quotas) {
            if (growthByCall > 0 && needed > use.stateLeft()) {
                StateQuotaExceeded reason = new StateQuotaExceeded(use.payer(), needed, Math.max(0, use.stateLeft()));
                return Optional.of(BuiltInContracts.members().codec().reverted(reason));
            }
        }
        return Optional.empty();
    }

    /** Records a charge in the state of a block. */
    void charge(StateOverlay block, StateKeys.Hasher hasher, long bytes, long growth) {
        for (QuotaUse use : quotas) {
            Map.Entry<Bytes, Bytes> row = QuotaState.charge(use, bytes, growth);
            block.put(HashedKey.of(StateKey.of(MembersContract.ID, row.getKey()), hasher), row.getValue());
        }
    }
}
