package org.tallystick.internal.node.mempool;

import java.util.HashMap;
import java.util.Map;

/**
 * The debts of parties that compete for execution time, in nanoseconds. Passing time repays them, in equal parts. A party is
 * <em>active</em> for a while after one of its calls was in a block. Guarded by the {@link ExecutionScheduler}.
 */
final class TimeAccounts {
    /** The {@link #floor} if no party is active. */
    static final long NO_FLOOR = Long.MAX_VALUE / 2; // adding a credit must not overflow

    /** Each debtor is repaid at least this fraction of the passing time, so that many debtors cannot starve one another. */
    private static final int MAX_SHARES = 16;

    /** Bounds how long past use delays a party. */
    private static final long MAX_DEBT = 60_000_000_000L;

    private static final class Account {
        long debt;
        long activeFor; // the time until it is no longer active
    }

    private final Map<Object, Account> accounts = new HashMap<>();
    private long floor = NO_FLOOR;
    private long highest;
    private int active;

    boolean isEmpty() {
        return accounts.isEmpty();
    }

    long debtOf(Object party) {
        Account account = accounts.get(party);
        return account == null ? 0 : account.debt;
    }

    /** Returns the lowest debt of an active party, as of the last {@link #elapse}. */
    long floor() {
        return floor;
    }

    /** Returns whether a party other than the given one is active. */
    boolean hasCompetitor(Object party) {
        Account account = accounts.get(party);
        return active > (account != null && account.activeFor > 0 ? 1 : 0);
    }

    /** Returns whether a party owes more than an active one plus the credit. */
    boolean exceeds(Object party, long credit) {
        return debtOf(party) > floor + credit;
    }

    /** Returns by how much the highest debt exceeds the floor; negative if no party is active. */
    long spread() {
        return highest - floor;
    }

    /** Makes a party active for the given time. */
    void activate(Object party, long nanos) {
        accounts.computeIfAbsent(party, none -> new Account()).activeFor = nanos;
    }

    void charge(Object party, long nanos) {
        Account account = accounts.computeIfAbsent(party, none -> new Account());
        account.debt = Math.min(MAX_DEBT, account.debt + nanos);
    }

    /** Cancels the debt that all active parties have in common, since no one was kept waiting for it. */
    void cancelCommonDebt() {
        repay(0, 0);
        if (floor != NO_FLOOR && floor > 0) {
            repay(floor, 0);
        }
    }

    /** Repays the debts with time that has passed, and forgets the parties that are neither in debt nor active. */
    void elapse(long nanos) {
        int debtors = 0;
        for (Account account : accounts.values()) {
            debtors += account.debt > nanos / MAX_SHARES ? 1 : 0; // the others need no more than the minimum
        }
        repay(nanos / Math.max(1, Math.min(debtors, MAX_SHARES)), nanos);
        accounts.values().removeIf(account -> account.debt == 0 && account.activeFor == 0);
    }

    private void repay(long perParty, long elapsed) {
        floor = NO_FLOOR;
        highest = 0;
        active = 0;
        for (Account account : accounts.values()) {
            account.debt = Math.max(0, account.debt - perParty);
            account.activeFor = Math.max(0, account.activeFor - elapsed);
            if (account.activeFor > 0) {
                floor = Math.min(floor, account.debt);
                active++;
            }
            highest = Math.max(highest, account.debt);
        }
    }
}
