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
import org.tallystick.contracts.agreement.WorkRecords.Errand;
import org.tallystick.contracts.agreement.WorkRecords.ErrandsOf;
import org.tallystick.contracts.agreement.WorkRecords.PostponeSilence;
import org.tallystick.contracts.agreement.WorkRecords.WorkEntry;
import org.tallystick.contracts.agreement.WorkRecords.WorkRow;
import org.tallystick.contracts.agreement.WorkRecords.WorkState;
import org.tallystick.model.Hash;

/** Finds the calls that are due for the work of one host. Each succeeds, unless the state changes first. */
record Errands(AgreementTables tables, SilenceRules silence) {
    /** How many due statements of one state an answer examines for silence. It has room for those that are not postponed yet. */
    private static final int MAX_FOR_SILENCE = 2 * WorkRecords.MAX_WORKS;

    private static final int MAX_FOR_INVOICES = 1_000;

    /** Each read is this many times as long as the last. So the usual answer, in which nothing is due, is cheap. */
    private static final int GROWTH = 10;

    List<Errand> due(ErrandsOf query, StateReader state) throws ContractRevert {
        String host = query.host().host();
        List<Errand> errands = new ArrayList<>();
        List<Hash> hindered = new ArrayList<>();
        List<Hash> toAnnounce =
                toAnnounce(state, forSilence(state, host, WorkState.ACKNOWLEDGED, query.now(), hindered));
        if (!toAnnounce.isEmpty()) {
            errands.add(new AnnounceSilence(toAnnounce));
        }
        List<Hash> silent = forSilence(state, host, WorkState.NOTICED, running(state, query.now()), hindered).stream()
                .limit(WorkRecords.MAX_WORKS)
                .map(work -> work.key())
                .toList();
        if (!silent.isEmpty()) {
            errands.add(new AcceptBySilence(silent));
        }
        if (hindered.size() >= WorkRecords.MAX_WORKS) { // fewer hide nothing, and are not worth a call
            errands.add(new PostponeSilence(List.copyOf(hindered.subList(0, WorkRecords.MAX_WORKS))));
        }
        for (StateMap.Entry<Hash, WorkRow> work :
                dueIn(state, host, WorkState.ACCEPTED, query.now(), MAX_FOR_INVOICES)) {
            WorkEntry entry = work.value().entry();
            Errand issue = new IssueInvoice(entry.agreement(), entry.version(), entry.period());
            if (errands.size() < WorkRecords.MAX_WORKS && !errands.contains(issue)) {
                errands.add(issue);
            }
        }
        return errands;
    }

    /** Returns those that silence can take, and adds the others to {@code hindered}. */
    private List<StateMap.Entry<Hash, WorkRow>> forSilence(
            StateReader state, String host, WorkState of, Instant now, List<Hash> hindered) throws ContractRevert {
        Acknowledgers acknowledgers = new Acknowledgers(tables);
        List<StateMap.Entry<Hash, WorkRow>> kept = new ArrayList<>();
        for (StateMap.Entry<Hash, WorkRow> work : dueIn(state, host, of, now, MAX_FOR_SILENCE)) {
            if (silence.isHindered(state, acknowledgers, work.key(), work.value())) {
                hindered.add(work.key());
            } else {
                kept.add(work);
            }
        }
        return kept;
    }

    /** Those that together stay within what silence accepts of their periods. */
    private List<Hash> toAnnounce(StateReader state, List<StateMap.Entry<Hash, WorkRow>> acknowledged) {
        TreeMap<Hash, Long> planned = new TreeMap<>();
        List<Hash> ids = new ArrayList<>();
        for (int i = 0; i < acknowledged.size() && ids.size() < WorkRecords.MAX_WORKS; i++) {
            WorkRow work = acknowledged.get(i).value();
            Hash period = AgreementHashes.silentCents(work.entry());
            long taken = planned.containsKey(period) ? planned.get(period) : tables.count(state, period);
            if (SilenceRules.allows(tables.termsOf(state, work).silence(), work, taken)) {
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
