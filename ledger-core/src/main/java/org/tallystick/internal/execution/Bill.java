package org.tallystick.internal.execution;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.tallystick.codec.StateKeys;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contract.members.Payer;
import org.tallystick.contract.members.QuotaRecords.QuotaUse;
import org.tallystick.contract.members.QuotaRecords.StateQuotaExceeded;
import org.tallystick.contract.members.QuotaState;
import org.tallystick.internal.state.HashedKey;
import org.tallystick.internal.state.StateKey;
import org.tallystick.model.Bytes;
import org.tallystick.model.Outcome;
import org.tallystick.model.SafeText;
import org.tallystick.model.Transaction;

/**
 * Who pays for a transaction, and the quotas that it must fit. A transaction is valid if they cover what is known before it
 * runs. The rest is charged afterwards, so one transaction may overdraw a quota; the refill pays that debt first.
 *
 * @param quotas refilled to the time of the transaction; none when it is free
 */
public record Bill(Payer payer, List<QuotaUse> quotas) {
    /** What every transaction is charged beyond its bytes and its receipt, for its entries in the indexes. */
    public static final int OVERHEAD = 128;

    /** The state that the first transaction of a lane adds, whatever its outcome: a key of 35 bytes and a value of 8. */
    public static final int LANE_BYTES = StateOverlay.COST_OF_A_CHANGE + 35 + 8;

    /**
     * What the first transaction of a block pays for its header and certificate, and for the empty block that makes it final.
     * Without it a payer that sends small calls one by one would write several times its quota.
     */
    static long ofBlock(int validators) {
        return 2_048 + 80L * validators;
    }

    /**
     * What a request for recovery pays in advance for the free objection that it allows: one with the most signatures, in a
     * block of its own. Else an organisation could multiply its quota by objecting to its own requests.
     */
    static long ofObjection(int validators) {
        return 4_096 + ofBlock(validators);
    }

    /** The state that a transaction adds even if it fails. */
    static int laneGrowth(Transaction body) {
        return body.sequence() == 0 ? LANE_BYTES : 0;
    }

    /** Why the quotas do not cover a transaction of an encoded size; empty when they do. */
    public Optional<String> shortfall(Transaction body, int size) {
        for (int i = 0; i < quotas.size(); i++) {
            Optional<String> shortfall = shortfall(quotas.get(i), body, size, 0);
            if (shortfall.isPresent()) {
                return shortfall;
            }
        }
        return Optional.empty();
    }

    /** The same for one quota, of which pending transactions will take some bytes first. */
    public static Optional<String> shortfall(QuotaUse use, Transaction body, int size, long pending) {
        long left = use.bytesLeft() - pending;
        if (left < size + OVERHEAD) {
            return Optional.of(owner(use.payer()) + " has " + Math.max(0, left) + " left of its quota of "
                    + use.quota().bytesPerDay() + " bytes a day, and the transaction needs at least "
                    + (size + OVERHEAD) + "; wait for the refill" + remedy(use.payer()));
        }
        if (use.minuteBytesLeft() < pending) { // whatever the size, so that no transaction is too large for ever
            return Optional.of(tooFast(use));
        }
        if (body.sequence() == 0 && use.stateLeft() < LANE_BYTES) {
            return Optional.of(owner(use.payer()) + " has used its quota of "
                    + use.quota().stateBytes() + " bytes of state, and cannot begin a lane; remove state in a lane"
                    + " that was used before" + remedy(use.payer()));
        }
        return Optional.empty();
    }

    /** Says that a payer has reached its limit of a minute, which it must have. */
    public static String tooFast(QuotaUse use) {
        return owner(use.payer()) + " sends faster than its quota of "
                + use.quota().bytesPerMinute().orElseThrow() + " bytes a minute allows; slow down"
                + remedy(use.payer());
    }

    private static String owner(Payer payer) {
        String party = payer.account()
                .map(account -> "account " + account)
                .orElseGet(() -> "organisation " + SafeText.quote(payer.organisation()));
        return switch (payer.purpose()) {
            case CALLS -> party;
            case OUTSIDERS -> "the room for accounts that are not admitted";
            default -> "the room for " + payer.purpose().name().toLowerCase(Locale.ROOT) + " of " + party;
        };
    }

    private static String remedy(Payer payer) {
        if (payer.purpose() != Payer.Purpose.CALLS) {
            return "";
        }
        return payer.account().isPresent() ? ", or ask a gatekeeper for more" : ", or ask the governors for more";
    }

    /** The outcome of a call that would grow the state by more than a quota allows; empty when it fits. */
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
    void charge(StateOverlay block, StateKeys.Hasher keys, long bytes, long growth) {
        for (QuotaUse use : quotas) {
            Map.Entry<Bytes, Bytes> row = QuotaState.charge(use, bytes, growth);
            block.put(HashedKey.of(StateKey.of(MembersContract.ID, row.getKey()), keys), row.getValue());
        }
    }
}
