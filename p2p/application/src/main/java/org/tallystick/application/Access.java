package org.tallystick.application;

import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.contract.approvals.DeviceRecords.IsConfirmed;
import org.tallystick.model.AccountId;

/** Who may call an operation. Others are refused with {@code NotAllowed}. Immutable. */
public final class Access {
    /** Every key: as {@link #anyone} with 1,200 calls a minute. */
    public static final Access ANYONE = anyone(1_200);

    private final BiPredicate<Kit, AccountId> rule;
    private final Set<String> staffRoles;

    private final int perMinute;
    private final int perCaller;
    private final int atOnce;
    private final boolean takesTurns;

    private Access(BiPredicate<Kit, AccountId> rule, Set<String> staffRoles, int perMinute) {
        this(rule, staffRoles, perMinute, 0, 0, /* takesTurns= */ false);
    }

    private Access(
            BiPredicate<Kit, AccountId> rule,
            Set<String> staffRoles,
            int perMinute,
            int perCaller,
            int atOnce,
            boolean takesTurns) {
        this.takesTurns = takesTurns;
        this.atOnce = atOnce;
        this.perCaller = perCaller;
        this.rule = rule;
        this.staffRoles = staffRoles;
        this.perMinute = perMinute;
    }

    /**
     * Every key, also one that was made a moment ago. So the operation has a rate limit, beyond which callers are told to try
     * again. One key gets a tenth of it, and one address half.
     *
     * @param perMinute calls of all keys together, from 10
     */
    public static Access anyone(int perMinute) {
        if (perMinute < 10) {
            throw new IllegalArgumentException("a rate limit is at least 10 calls a minute, not " + perMinute);
        }
        return new Access((kit, caller) -> false, Set.of(), perMinute);
    }

    /** Enrolled keys that have one of some roles now, in the scope of this node's organisation. */
    public static Access staff(String... roles) {
        List<String> any = List.of(roles);
        return new Access(
                (kit, caller) -> any.stream().anyMatch(role -> kit.hasRole(caller, role))
                        && kit.personOf(caller).isPresent(),
                Set.copyOf(any),
                0);
    }

    /**
     * As {@link #staff}, on a confirmed device: a key that the sign-in key or the provider cannot make alone. Other keys of the staff
     * are refused with {@code NotConfirmed}, unless a rule before this one in an {@link #or} accepts them.
     */
    public static Access confirmedStaff(String... roles) {
        Access staff = staff(roles);
        return new Access(
                (kit, caller) -> {
                    boolean isStaff = staff.accepts(kit, caller);
                    Operation.require(
                            !isStaff || kit.query(new IsConfirmed(kit.organisation(), caller)), "NotConfirmed");
                    return isStaff;
                },
                staff.staffRoles,
                0);
    }

    /** The callers that a rule of the application accepts. It runs on the handler's thread, and may block. */
    public static Access of(Predicate<AccountId> rule) {
        return new Access((kit, caller) -> rule.test(caller), Set.of(), 0);
    }

    /** The callers of both. Those that a rule accepts do not count towards a rate limit. */
    public Access or(Access other) {
        return new Access(
                rule.or(other.rule),
                Stream.concat(staffRoles.stream(), other.staffRoles.stream()).collect(Collectors.toUnmodifiableSet()),
                Math.max(perMinute, other.perMinute),
                Math.max(perCaller, other.perCaller),
                Math.max(atOnce, other.atOnce),
                takesTurns || other.takesTurns);
    }

    /**
     * The same, and each key that a rule accepts is told to try again beyond some calls a minute. For writes that the service pays.
     *
     * @param calls from 1
     */
    public Access eachAtMost(int calls) {
        if (calls < 1) {
            throw new IllegalArgumentException("a key needs at least 1 call a minute, not " + calls);
        }
        return new Access(rule, staffRoles, perMinute, calls, atOnce, takesTurns);
    }

    /**
     * The same, and only some calls of the operation run at once, of which one address gets half. Further callers are told to try
     * again. For a handler that waits for another system.
     *
     * @param calls from 2
     */
    public Access atOnce(int calls) {
        if (calls < 2) {
            throw new IllegalArgumentException("callers need at least 2 places to share, not " + calls);
        }
        return new Access(rule, staffRoles, perMinute, perCaller, calls, takesTurns);
    }

    /**
     * The same, for a handler that needs much memory, such as one that reads an uploaded list. Of all such operations together, one call
     * of staff runs at a time, and one of other callers. Further calls wait in order of arrival.
     */
    public Access inTurns() {
        return new Access(rule, staffRoles, perMinute, perCaller, atOnce, /* takesTurns= */ true);
    }

    /** The roles that its rules for staff name. A key is staff only while it has one that some operation names. */
    public Set<String> staffRoles() {
        return staffRoles;
    }

    /** Whether the handler runs {@linkplain #inTurns() in turns}. */
    public boolean takesTurns() {
        return takesTurns;
    }

    /** The calls that may run at once; 0 if only the workers bound them. */
    public int atOnce() {
        return atOnce;
    }

    /** The calls a minute of one key that a rule accepts; 0 without a limit. */
    public int perCaller() {
        return perCaller;
    }

    /** Whether a rule accepts a caller, so that no rate limit applies. May block. */
    public boolean accepts(Kit kit, AccountId caller) {
        return rule.test(kit, caller);
    }

    /** The calls a minute that are open to all other callers together; 0 if they are refused. */
    public int perMinute() {
        return perMinute;
    }
}
