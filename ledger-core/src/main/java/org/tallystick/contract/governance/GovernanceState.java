package org.tallystick.contract.governance;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.Call;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.EncodedCall;
import org.tallystick.contract.StateReader;
import org.tallystick.internal.common.text.PosixTimeZone;
import org.tallystick.model.Bytes;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.ValidatorSet;
import org.tallystick.support.Experimental;

/** Direct access to the governance contract's state, for nodes, the genesis and recoveries. */
@Experimental
public final class GovernanceState {
    private static final GovernanceContract TABLES = new GovernanceContract();

    /** State key of the most recently approved change. */
    public static final Bytes SCHEDULED = TABLES.scheduled.stateKey();

    /** State key of the configurations' voting powers. */
    public static final Bytes POWERS = StoredPowers.KEY;

    /** The first byte of every key in the table of open proposals. */
    private static final int PROPOSALS_TABLE =
            TABLES.proposals.stateKey(GovernanceContract.ACCOUNT).get(0);

    /** In this contract, the library table stores only the time of each governor's last proposal. */
    private static final int LIBRARY_TABLE = 0;

    private GovernanceState() {}

    /** Whether a state key belongs to an open proposal or its timestamp, which a single governor can change in every block. */
    public static boolean isProposal(Bytes key) {
        return key.get(0) == PROPOSALS_TABLE || key.get(0) == LIBRARY_TABLE;
    }

    /** Returns the contract's genesis state. */
    public static Map<Bytes, Bytes> of(LedgerConfig config) {
        Map<Bytes, Bytes> state = new TreeMap<>();
        state.put(
                TABLES.governors.stateKey(),
                TABLES.governors.encode(config.governance().orElseThrow()));
        state.put(TABLES.before.stateKey(), TABLES.before.encode(StoredPowers.strip(config)));
        state.put(TABLES.decided.stateKey(), TABLES.decided.encode(StoredPowers.strip(config)));
        StoredPowers.row(config, config).ifPresent(row -> state.put(POWERS, row));
        return state;
    }

    /**
     * Returns the state writes for a change made without a proposal. If it replaces another change of the same epoch and has no
     * {@link #POWERS}, the caller must remove that key.
     */
    public static Map<Bytes, Bytes> of(LedgerConfig before, ScheduledChange change) {
        Map<Bytes, Bytes> state = new TreeMap<>();
        state.put(
                TABLES.governors.stateKey(),
                TABLES.governors.encode(change.config().governance().orElseThrow()));
        state.put(TABLES.before.stateKey(), TABLES.before.encode(StoredPowers.strip(before)));
        LedgerConfig next = StoredPowers.strip(change.config());
        state.put(TABLES.decided.stateKey(), TABLES.decided.encode(next));
        StoredPowers.row(before, change.config()).ifPresent(row -> state.put(POWERS, row));
        state.putAll(ofTimeZone(change.config().parameters().timeZone()));
        state.put(SCHEDULED, TABLES.scheduled.encode(new ScheduledChange(change.boundary(), next)));
        return state;
    }

    /**
     * Schedules the validators elected by stake. Open proposals carry over to the next epoch; otherwise any staker could
     * invalidate them.
     */
    public static void elect(CallContext context, LedgerConfig active, ValidatorSet next) {
        of(active, new ScheduledChange(context.height() + 1, active.with(next))).forEach(context::put);
        for (OpenProposal open : proposals(context)) {
            if (open.proposal().isValidAt(active.epoch(), context.timestamp())) {
                TABLES.proposals.put(context, open.proposer(), open.carriedInto(next.epoch()));
            }
        }
    }

    /** Returns the state entry for a time zone, also used on ledgers without governors. UTC needs no entry at genesis. */
    public static Map<Bytes, Bytes> ofTimeZone(String rule) {
        return Collections.singletonMap(TABLES.timeZone.stateKey(), TABLES.timeZone.encode(rule));
    }

    /** Returns the POSIX TZ rule that contracts use for dates. */
    public static String timeZone(StateReader state) {
        return TABLES.timeZone.get(state).orElse(PosixTimeZone.UTC);
    }

    static Call<?> decode(Bytes call) {
        try {
            return TABLES.codec().call(call);
        } catch (MalformedException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    static EncodedCall encode(Change change) {
        return EncodedCall.of(TABLES.codec(), change);
    }

    /** Returns the id of the proposal that an encoded call approves; empty for any other bytes. */
    public static Optional<Hash> approvedProposal(Bytes call) {
        try {
            return TABLES.codec().call(call) instanceof GovernanceContract.Approve approve
                    ? Optional.of(approve.proposal())
                    : Optional.empty();
        } catch (MalformedException e) {
            return Optional.empty();
        }
    }

    /** Returns the latest approved configuration; empty for a ledger without governors. */
    public static Optional<LedgerConfig> decided(StateReader state) {
        return decided(state, state);
    }

    /** Returns the latest approved configuration for a metered call. Voting powers are read from the same state, unmetered. */
    public static Optional<LedgerConfig> decided(StateReader metered, StateReader free) {
        return TABLES.decided.get(metered).map(config -> StoredPowers.restore(config, free));
    }

    /** Returns the governors of the most recently approved configuration. */
    public static Governance governance(StateReader state) {
        return TABLES.governors.get(state).orElseThrow();
    }

    /** Returns the most recently approved change, whether or not it has taken effect. */
    public static Optional<ScheduledChange> scheduled(StateReader state) {
        return TABLES.scheduled
                .get(state)
                .map(change -> new ScheduledChange(change.boundary(), StoredPowers.restore(change.config(), state)));
    }

    /** Returns the configuration active at a height, given the state after the previous block. */
    public static LedgerConfig activeConfig(StateReader state, long height) {
        return StoredPowers.restore(storedActiveConfig(state, height), state);
    }

    /** Returns the active configuration without voting powers, for the contract's metered calls. */
    static LedgerConfig storedActiveConfig(StateReader state, long height) {
        return TABLES.scheduled
                .get(state)
                .filter(change -> change.boundary() < height)
                .map(ScheduledChange::config)
                .orElseGet(() -> TABLES.before.get(state).orElseThrow());
    }

    /** The open proposals of all governors. */
    public static List<OpenProposal> proposals(StateReader state) {
        List<OpenProposal> open = new ArrayList<>();
        for (Governor governor : governance(state).governors()) {
            TABLES.proposals.get(state, governor.account()).ifPresent(open::add);
        }
        return open;
    }

    /** Returns the governors, the latest change and the open proposals. */
    public static GovernanceStatus status(StateReader state) {
        LedgerConfig before = StoredPowers.restore(TABLES.before.get(state).orElseThrow(), state);
        return new GovernanceStatus(governance(state), before, scheduled(state), proposals(state));
    }

    /** Returns the status without voting powers, as in a query result. */
    static GovernanceStatus storedStatus(StateReader state) {
        return new GovernanceStatus(
                governance(state),
                TABLES.before.get(state).orElseThrow(),
                TABLES.scheduled.get(state),
                proposals(state));
    }
}
