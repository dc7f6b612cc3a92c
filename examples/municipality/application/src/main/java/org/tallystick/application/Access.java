package org.tallystick.application;

import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.contract.approvals.DeviceRecords.IsConfirmed;
import org.tallystick.model.AccountId;

/** Access control rule and rate limits of an operation. Other callers are denied with {@code NotAllowed}. Immutable. */
public final class Access {
    /** Allows any key: {@link #anyone} with 1,200 calls per minute. */
    public static final Access ANYONE = anyone(1_200);

    private final BiPredicate<Kit, AccountId> rule;
    private final Set<String> staffRoles;

    private final int perMinute;
    private final int perCaller;
    private final int maxConcurrent;
    private final boolean isSequential;

    private Access(BiPredicate<Kit, AccountId> rule, Set<String> staffRoles, int perMinute) {
        this(rule, staffRoles, perMinute, 0, 0, /* isSequential= */ false);
    }

    private Access(
            BiPredicate<Kit, AccountId> rule,
            Set<String> staffRoles,
            int perMinute,
            int perCaller,
            int maxConcurrent,
            boolean isSequential) {
        this.isSequential = isSequential;
        this.maxConcurrent = maxConcurrent;
        this.perCaller = perCaller;
        this.rule = rule;
        this.staffRoles = staffRoles;
        this.perMinute = perMinute;
    }

    /**
     * Allows any key, including a newly generated one, subject to a rate limit above which callers must retry. One key gets a
     * tenth of the limit, and one address half.
     *
     * @param perMinute total calls per minute for all keys; at least 10
     */
    public static Access anyone(int perMinute) {
        if (perMinute < 10) {
            throw new IllegalArgumentException("the rate limit must be at least 10 calls per minute, not " + perMinute);
        }
        return new Access((kit, caller) -> false, Set.of(), perMinute);
    }

    /** Allows enrolled keys that currently have one of the roles in the scope of this node's organisation. */
    public static Access staff(String... roles) {
        List<String> any = List.of(roles);
        return new Access(
                (kit, caller) -> any.stream().anyMatch(role -> kit.hasRole(caller, role))
                        && kit.personOf(caller).isPresent(),
                Set.copyOf(any),
                0);
    }

    /**
     * Like {@link #staff}, but requires a confirmed device, which neither the sign-in key nor the identity provider can create
     * alone. Other staff keys are denied with {@code NotConfirmed}, unless an earlier rule in an {@link #or} accepts them.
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

    /** Allows keys with which a resident is signed in; the handler gets her from {@link Request#resident}. */
    public static Access resident() {
        return new Access((kit, caller) -> kit.residents().signedIn(caller).isPresent(), Set.of(), 0);
    }

    /** Allows callers that match a predicate. The predicate runs on the handler's thread and may block. */
    public static Access of(Predicate<AccountId> rule) {
        return new Access((kit, caller) -> rule.test(caller), Set.of(), 0);
    }

    /** Allows the callers of either rule. Callers that a rule accepts do not count towards the public rate limit. */
    public Access or(Access other) {
        return new Access(
                rule.or(other.rule),
                Stream.concat(staffRoles.stream(), other.staffRoles.stream()).collect(Collectors.toUnmodifiableSet()),
                Math.max(perMinute, other.perMinute),
                Math.max(perCaller, other.perCaller),
                Math.max(maxConcurrent, other.maxConcurrent),
                isSequential || other.isSequential);
    }

    /**
     * Returns a copy with a per-key rate limit for callers that a rule accepts. Use it for writes that the service pays for.
     *
     * @param calls calls per minute; at least 1
     */
    public Access rateLimitPerKey(int calls) {
        if (calls < 1) {
            throw new IllegalArgumentException("the limit per key must be at least 1 call per minute, not " + calls);
        }
        return new Access(rule, staffRoles, perMinute, calls, maxConcurrent, isSequential);
    }

    /**
     * Returns a copy with a concurrency limit (a bulkhead), of which one address gets half. Further callers must retry. Use it
     * for handlers that wait for another system.
     *
     * @param calls maximum concurrent calls; at least 2
     */
    public Access maxConcurrent(int calls) {
        if (calls < 2) {
            throw new IllegalArgumentException("the concurrency limit must be at least 2, not " + calls);
        }
        return new Access(rule, staffRoles, perMinute, perCaller, calls, isSequential);
    }

    /**
     * Returns a copy whose calls run sequentially, for memory-intensive handlers such as spreadsheet imports. Across all such
     * operations, one staff call and one non-staff call run at a time. Further calls queue in FIFO order.
     */
    public Access sequential() {
        return new Access(rule, staffRoles, perMinute, perCaller, maxConcurrent, /* isSequential= */ true);
    }

    /** Returns the roles in this instance's staff rules. A key is staff only while it has a role that some operation lists. */
    public Set<String> staffRoles() {
        return staffRoles;
    }

    /** Returns whether the handler runs {@linkplain #sequential() sequentially}. */
    public boolean isSequential() {
        return isSequential;
    }

    /** Returns the concurrency limit; 0 if only the worker pool limits it. */
    public int maxConcurrent() {
        return maxConcurrent;
    }

    /** Returns the calls per minute allowed for each key that a rule accepts; 0 if unlimited. */
    public int perCaller() {
        return perCaller;
    }

    /** Whether a rule accepts a caller, so that no rate limit applies. May block. */
    public boolean accepts(Kit kit, AccountId caller) {
        return rule.test(kit, caller);
    }

    /** Returns the total calls per minute allowed for all other callers; 0 if they are denied. */
    public int perMinute() {
        return perMinute;
    }
}
