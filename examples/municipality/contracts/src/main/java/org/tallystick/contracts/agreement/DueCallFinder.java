package org.tallystick.contracts.agreement;

import static org.tallystick.contracts.agreement.AgreementChecks.running;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.StateReader;
import org.tallystick.contracts.agreement.InvoiceRecords.IssueInvoice;
import org.tallystick.contracts.agreement.WorkRecords.AcceptBySilence;
import org.tallystick.contracts.agreement.WorkRecords.AnnounceSilence;
import org.tallystick.contracts.agreement.WorkRecords.ErrandsOf;
import org.tallystick.contracts.agreement.WorkRecords.PostponeSilence;
import org.tallystick.contracts.agreement.WorkRecords.ScheduledWorkCall;
import org.tallystick.contracts.agreement.WorkRecords.WorkEntry;
import org.tallystick.contracts.agreement.WorkRecords.WorkRow;
import org.tallystick.contracts.agreement.WorkRecords.WorkState;
import org.tallystick.model.Hash;

/** Finds the scheduled calls that are due for one host's work. Each succeeds unless the state changes first. */
record DueCallFinder(AgreementTables tables, TacitAcceptanceRules silence) {
    /** The number of due work statements per state that a query examines for tacit acceptance. Allows for those not yet postponed. */
    private static final int MAX_FOR_SILENCE = 2 * WorkRecords.MAX_WORKS;

    private static final int MAX_FOR_INVOICES = 1_000;

    /** The growth factor between successive reads, which keeps the common case (nothing due) cheap. */
    private static final int GROWTH = 10;

    List<ScheduledWorkCall> due(ErrandsOf query, StateReader state) throws ContractRevert {
        String host = query.host().host();
        List<ScheduledWorkCall> dueCalls = new ArrayList<>();
        List<Hash> blocked = new ArrayList<>();
        List<Hash> toAnnounce =
                toAnnounce(state, forSilence(state, host, WorkState.ACKNOWLEDGED, query.now(), blocked));
        if (!toAnnounce.isEmpty()) {
            dueCalls.add(new AnnounceSilence(toAnnounce));
        }
        List<Hash> silent = forSilence(state, host, WorkState.NOTICED, running(state, query.now()), blocked).stream()
                .limit(WorkRecords.MAX_WORKS)
                .map(work -> work.key())
                .toList();
        if (!silent.isEmpty()) {
            dueCalls.add(new AcceptBySilence(silent));
        }
        if (blocked.size() >= WorkRecords.MAX_WORKS) { // fewer block nothing, and are not worth a call
            dueCalls.add(new PostponeSilence(List.copyOf(blocked.subList(0, WorkRecords.MAX_WORKS))));
        }
        for (StateMap.Entry<Hash, WorkRow> work :
                dueIn(state, host, WorkState.ACCEPTED, query.now(), MAX_FOR_INVOICES)) {
            WorkEntry entry = work.value().entry();
            ScheduledWorkCall issue = new IssueInvoice(entry.agreement(), entry.version(), entry.period());
            if (dueCalls.size() < WorkRecords.MAX_WORKS && !dueCalls.contains(issue)) {
                dueCalls.add(issue);
            }
        }
        return dueCalls;
    }

    /** Returns those eligible for tacit acceptance, and adds the others to {@code blocked}. */
    private List<StateMap.Entry<Hash, WorkRow>> forSilence(
            StateReader state, String host, WorkState of, Instant now, List<Hash> blocked) throws ContractRevert {
        Acknowledgers acknowledgers = new Acknowledgers(tables);
        List<StateMap.Entry<Hash, WorkRow>> kept = new ArrayList<>();
        for (StateMap.Entry<Hash, WorkRow> work : dueIn(state, host, of, now, MAX_FOR_SILENCE)) {
            if (silence.isBlocked(state, acknowledgers, work.key(), work.value())) {
                blocked.add(work.key());
            } else {
                kept.add(work);
            }
        }
        return kept;
    }

    /** Selects those that together stay within the tacit acceptance limit of their periods. */
    private List<Hash> toAnnounce(StateReader state, List<StateMap.Entry<Hash, WorkRow>> acknowledged) {
        TreeMap<Hash, Long> planned = new TreeMap<>();
        List<Hash> ids = new ArrayList<>();
        for (int i = 0; i < acknowledged.size() && ids.size() < WorkRecords.MAX_WORKS; i++) {
            WorkRow work = acknowledged.get(i).value();
            Hash period = AgreementHashes.silentCents(work.entry());
            long taken = planned.containsKey(period) ? planned.get(period) : tables.count(state, period);
            if (TacitAcceptanceRules.allows(tables.termsOf(state, work).silence(), work, taken)) {
                planned.put(period, taken + work.amount().units());
                ids.add(acknowledged.get(i).key());
            }
        }
        return ids;
    }

    private List<StateMap.Entry<Hash, WorkRow>> dueIn(
            StateReader state, String host, WorkState of, Instant now, int max) {
        StateMap.Index<Hash, WorkRow>.Range works =
                tables.worksByDue().entries(state).under(host, of);
        List<StateMap.Entry<Hash, WorkRow>> due = List.of();
        for (int size = 1; size <= max && due.size() == size / GROWTH; size *= GROWTH) {
            due = works.first(size).stream()
                    .filter(work -> !work.value().due().orElseThrow().isAfter(now))
                    .toList();
        }
        return due;
    }
}
