package org.tallystick.model;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.tallystick.internal.common.text.Names;

/**
 * The governors of an epoch, who change validators, parameters and governors. Any {@code threshold} of them can approve a
 * proposal. If more validators are permanently lost than the ledger tolerates, any {@code recoveryThreshold} of their recovery
 * keys can sign a recovery.
 *
 * @param governors 1 to {@link #MAX_GOVERNORS}, ascending by account, no name, account or key twice
 * @param threshold how many of them must approve a change
 * @param recoveryThreshold how many of them must sign a recovery; more than half, so that no two can differ unless one of
 *     them signs both
 * @param delayMs for how many milliseconds a proposal must stay approved before it runs, 0 to {@link #MAX_DELAY_MS}; until
 *     then governors can cancel it
 */
public record Governance(List<Governor> governors, int threshold, int recoveryThreshold, long delayMs) {
    /** The maximum number of validators on a ledger with governors, so that a configuration fits in one state value. */
    public static final int MAX_VALIDATORS = 400;

    private static final int MIN_PROPOSAL_BYTES = 4_096;
    private static final long MIN_PROPOSAL_RESOURCES = 100_000;

    /** The maximum number of governors. */
    public static final int MAX_GOVERNORS = 64;

    /** The maximum execution delay (timelock): 14 days, which leaves time to approve a proposal that is open for 30. */
    public static final long MAX_DELAY_MS = 14 * 86_400_000L;

    public Governance {
        governors = List.copyOf(governors);
        if (governors.isEmpty() || governors.size() > MAX_GOVERNORS) {
            throw new IllegalArgumentException("a ledger has 1 to 64 governors, not " + governors.size());
        }
        if (threshold < 1 || threshold > governors.size()) {
            throw new IllegalArgumentException("the threshold of " + governors.size() + " governors is from 1 to "
                    + governors.size() + ", not " + threshold);
        }
        if (recoveryThreshold <= governors.size() / 2 || recoveryThreshold > governors.size()) {
            throw new IllegalArgumentException("the recovery threshold of " + governors.size()
                    + " governors is more than half of them and at most all, not " + recoveryThreshold);
        }
        if (delayMs < 0 || delayMs > MAX_DELAY_MS) {
            throw new IllegalArgumentException(
                    "the delay of decisions is from 0 to " + MAX_DELAY_MS + " ms (14 days), not " + delayMs);
        }
        Set<PublicKey> keys = new HashSet<>();
        for (int i = 0; i < governors.size(); i++) {
            Governor governor = governors.get(i);
            if (i > 0 && governors.get(i - 1).account().compareTo(governor.account()) >= 0) {
                throw new IllegalArgumentException("governors must ascend by account, without duplicates");
            }
            if (!keys.add(governor.recoveryKey())) {
                throw new IllegalArgumentException(
                        "governor " + governor.name() + " has the same recovery key as another governor");
            }
        }
        Names.requireDistinct(governors.stream().map(Governor::name).toList(), "governors");
    }

    /** Creates a governance configuration with no execution delay. */
    public Governance(List<Governor> governors, int threshold, int recoveryThreshold) {
        this(governors, threshold, recoveryThreshold, 0);
    }

    /** Returns the default for a new ledger: a majority of these governors, in any order, decides and recovers without delay. */
    public static Governance byMajority(List<Governor> governors) {
        int majority = governors.size() / 2 + 1;
        return new Governance(
                governors.stream()
                        .sorted(Comparator.comparing(Governor::account))
                        .toList(),
                majority,
                majority);
    }

    /**
     * Rejects parameters that would prevent governors from submitting proposals.
     *
     * @throws IllegalArgumentException if the limits are too low; the message states what is required
     */
    public static void requireProposalCapacity(Parameters parameters) {
        if (parameters.maxTransactionBytes() < MIN_PROPOSAL_BYTES
                || parameters.maxResourceLimit() < MIN_PROPOSAL_RESOURCES) {
            throw new IllegalArgumentException("transactions would be too small for governors to propose a change; "
                    + MIN_PROPOSAL_BYTES + " bytes and " + MIN_PROPOSAL_RESOURCES + " resource units must be allowed");
        }
    }

    /** Looks up a governor by account. */
    public Optional<Governor> find(AccountId account) {
        return governors.stream()
                .filter(governor -> governor.account().equals(account))
                .findFirst();
    }
}
