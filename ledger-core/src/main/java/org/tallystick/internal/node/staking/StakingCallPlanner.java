package org.tallystick.internal.node.staking;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.api.Health;
import org.tallystick.contract.Call;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.fees.FeesContract;
import org.tallystick.contract.staking.StakingContract;
import org.tallystick.contract.staking.StakingRecords.Candidate;
import org.tallystick.contract.staking.StakingRecords.Report;
import org.tallystick.internal.common.codec.EvidenceCodec;
import org.tallystick.internal.execution.BuiltInContracts;
import org.tallystick.internal.execution.TokenBalances;
import org.tallystick.internal.execution.state.StateReads;
import org.tallystick.internal.node.health.findings.Findings;
import org.tallystick.model.Amount;
import org.tallystick.model.Evidence;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.NodeId;
import org.tallystick.model.PublicKey;
import org.tallystick.model.ValidatorSet;
import org.tallystick.spi.consensus.EngineStatus;
import org.tallystick.spi.consensus.EngineStatus.Role;

/** Determines which {@code staking} call a node should send next, and which operator actions are required. Not thread-safe. */
public final class StakingCallPlanner {
    /** Evidence that proves no new offence is rechecked after this time, since a recovery may not be recorded yet. */
    static final long REVIEW_MS = 60_000;

    private static final StakingContract STAKING = BuiltInContracts.staking();

    /**
     * A snapshot of the node's inputs.
     *
     * @param nextHeight the height of the block after the state's
     * @param config the active configuration after the state's block
     * @param evidence all evidence that the node holds
     * @param now the ledger time
     * @param monotonicMs the current monotonic time
     */
    record Situation(
            StateReads state,
            long nextHeight,
            LedgerConfig config,
            EngineStatus engine,
            List<Evidence> evidence,
            Instant now,
            long monotonicMs) {
        StateReader staking() {
            return state.of(StakingContract.ID);
        }
    }

    private final NodeId self;
    private final LongFunction<Optional<LedgerConfig>> configOfEpoch;
    private final DueTaskTracker<Call<Void>> dueTasks = new DueTaskTracker<>();
    private final Set<Evidence> settled = new HashSet<>();
    private long settledSince;

    public StakingCallPlanner(NodeId self, LongFunction<Optional<LedgerConfig>> configOfEpoch) {
        this.self = self;
        this.configOfEpoch = configOfEpoch;
    }

    /** Returns the next call to send from the account of one of the node's voting keys. Announcements have priority. */
    Optional<Call<Void>> nextCall(Situation situation, PublicKey key) {
        return announcement(situation, key).or(() -> sharedCall(situation, key));
    }

    /** Returns a warning, with a remedy, if the candidate with the given voting key cannot be elected. */
    static Optional<Health.Finding> warning(StateReads state, PublicKey key) {
        return STAKING.candidateWith(state.of(StakingContract.ID), key)
                .flatMap(StakingCallPlanner::advice)
                .map(Findings::notice);
    }

    private static Optional<String> advice(Candidate candidate) {
        String subject = "This node's validator " + candidate.validator().name();
        return switch (candidate.standing()) {
            case GOOD, RETIRED -> Optional.empty(); // a retired candidate withdrew its stake voluntarily
            case SUSPENDED ->
                Optional.of(
                        subject + " is suspended, since it has missed too many rounds of staking in a row. It is not"
                                + " elected, and has lost no stake. Check that this node stays connected to the validators, then"
                                + " run \"tallystick stake resume\" with the operator's account.");
            case CONVICTED ->
                Optional.of(subject
                        + " is convicted of equivocation: its voting key has signed conflicting votes. Its stake was"
                        + " slashed, and it cannot be elected again. Find out who else has the key, and withdraw the"
                        + " remaining stake with \"tallystick stake unbond\". To validate again, register another"
                        + " account with new keys.");
        };
    }

    /** A validator is ready only while it is voting, and a candidate only if it could vote from the start of the next epoch. */
    private Optional<Call<Void>> announcement(Situation situation, PublicKey key) {
        ValidatorSet active = situation.config().validators();
        return STAKING.announcement(situation.staking(), active, key)
                .filter(due -> active.indexOf(key).isPresent()
                        ? seatOf(key, active).isPresent() && situation.engine().role() == Role.VALIDATOR
                        : situation.engine().votesNext() && isRegisteredHere(situation, key))
                .map(due -> due);
    }

    private boolean isRegisteredHere(Situation situation, PublicKey key) {
        return STAKING.candidateWith(situation.staking(), key)
                .filter(candidate -> candidate.validator().node().equals(self))
                .isPresent();
    }

    private OptionalInt seatOf(PublicKey key, ValidatorSet active) {
        OptionalInt seat = active.indexOf(self);
        return seat.equals(active.indexOf(key)) ? seat : OptionalInt.empty();
    }

    /** Returns a call that only one validator needs to send. Senders are staggered by one view timeout per preceding validator. */
    private Optional<Call<Void>> sharedCall(Situation situation, PublicKey key) {
        LedgerConfig config = situation.config();
        OptionalInt seat = seatOf(key, config.validators());
        if (seat.isEmpty()) {
            return Optional.empty();
        }
        StateReads state = situation.state();
        Amount fees = TokenBalances.of(state).get(state, FeesContract.ACCOUNT);
        List<Call<Void>> due = new ArrayList<>();
        report(situation, key).ifPresent(due::add);
        STAKING.roundStep(situation.staking(), config.validators(), fees, situation.nextHeight(), situation.now())
                .ifPresent(due::add);
        long waitMs = due.isEmpty()
                ? 0
                : senderRank(situation, seat.getAsInt()) * config.parameters().viewTimeoutMs();
        return dueTasks.firstOverdue(due, waitMs, situation.monotonicMs());
    }

    /** Validators with a recent block come first, so that offline ones do not delay every extension of a round. */
    private static long senderRank(Situation situation, int seat) {
        ValidatorSet active = situation.config().validators();
        Map<Boolean, List<Integer>> seats = IntStream.range(0, active.size())
                .boxed()
                .collect(Collectors.partitioningBy(
                        i -> STAKING.hasRecentBlock(situation.staking(), active, i, situation.nextHeight())));
        return Stream.concat(seats.get(true).stream(), seats.get(false).stream())
                .toList()
                .indexOf(seat);
    }

    private Optional<Call<Void>> report(Situation situation, PublicKey own) {
        if (situation.monotonicMs() - settledSince > REVIEW_MS) {
            settled.clear();
            settledSince = situation.monotonicMs();
        }
        for (Evidence evidence : situation.evidence()) {
            if (!settled.contains(evidence) && !evidence.validator().equals(own)) {
                if (wouldConvict(situation, evidence)) {
                    return Optional.of(new Report(EvidenceCodec.encode(evidence)));
                }
                settled.add(evidence);
            }
        }
        return Optional.empty();
    }

    private boolean wouldConvict(Situation situation, Evidence evidence) {
        return configOfEpoch
                .apply(evidence.epoch())
                .filter(config ->
                        STAKING.wouldSlash(situation.staking(), evidence, config.validators(), situation.now()))
                .isPresent();
    }
}
