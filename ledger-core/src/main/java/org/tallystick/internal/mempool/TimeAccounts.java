package org.tallystick.internal.mempool;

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
        long retainedFor; // the time until it is forgotten, unless it is in debt
        boolean isActive;
    }

    private final Map<Object, Account> accounts = new HashMap<>();
    private long floor = NO_FLOOR;
    private long highest;
    private int active;

    boolean contains(Object party) {
        return accounts.containsKey(party);
    }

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
        return active > (account != null && account.isActive ? 1 : 0);
    }

    /** Returns by how much the highest debt exceeds the floor; negative if no party is active. */
    long spread() {
        return highest - floor;
    }

    /** Remembers a party for the given time, and optionally makes it active. */
    void retain(Object party, long nanos, boolean activates) {
        Account account = accounts.computeIfAbsent(party, none -> new Account());
        account.retainedFor = nanos;
        account.isActive |= activates;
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

    /** Repays the debts with time that has passed, and forgets the parties that are neither in debt nor retained. */
    void elapse(long nanos) {
        int debtors = 0;
        for (Account account : accounts.values()) {
            debtors += account.debt > nanos / MAX_SHARES ? 1 : 0; // the others need no more than the minimum
        }
        repay(nanos / Math.max(1, Math.min(debtors, MAX_SHARES)), nanos);
        accounts.values().removeIf(account -> account.debt == 0 && account.retainedFor == 0);
    }

    private void repay(long perParty, long elapsed) {
        floor = NO_FLOOR;
        highest = 0;
        active = 0;
        for (Account account : accounts.values()) {
            account.debt = Math.max(0, account.debt - perParty);
            account.retainedFor = Math.max(0, account.retainedFor - elapsed);
            account.isActive &= account.retainedFor > 0;
            floor = account.isActive ? Math.min(floor, account.debt) : floor;
            active += account.isActive ? 1 : 0;
            highest = Math.max(highest, account.debt);
        }
    }
}
