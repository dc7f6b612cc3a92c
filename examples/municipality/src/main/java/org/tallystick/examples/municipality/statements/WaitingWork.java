package org.tallystick.examples.municipality.statements;

import java.time.Instant;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.tallystick.contracts.agreement.TermsRecords.AgreementTerms;
import org.tallystick.contracts.agreement.WorkRecords.WorkDecision;
import org.tallystick.contracts.agreement.WorkRecords.WorkRow;
import org.tallystick.contracts.agreement.WorkRecords.WorkState;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.statements.WorkRows.StatedWork;
import org.tallystick.examples.municipality.statements.WorkViews.WorkDuty;
import org.tallystick.examples.municipality.statements.WorkViews.WorkTask;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/** Finds the work statements awaiting a person's action, without reading their lines. Thread-safe; methods block. */
public final class WaitingWork {
    private static final String OPEN = "((supplier_name = ? and state in ('PREPARED', 'DISPUTED', 'OUTDATED'))"
            + " or (client_name = ? and state in ('APPROVED', 'ACKNOWLEDGED', 'NOTICED')))";

    private final Organisation organisation;
    private final WorkRows rows;

    /** Credits and work statements under notice are counted separately. */
    private record Group(WorkDuty duty, Hash agreement, YearMonth period, boolean isCredit, boolean isNoticed) {}

    /** Does not block. */
    public WaitingWork(Organisation organisation) {
        this(organisation, new WorkRows(organisation));
    }

    WaitingWork(Organisation organisation, WorkRows rows) {
        this.organisation = organisation;
        this.rows = rows;
    }

    /**
     * Lists the work statements that the caller can sign or must correct, by agreement and period. Omits those prepared by the
     * caller or exceeding the caller's mandate. Those due for tacit acceptance come first.
     */
    public List<WorkTask> of(AccountId caller) {
        WorkSigner signer = WorkSigner.of(organisation, caller);
        String party = signer.party().name();
        Map<Hash, AgreementTerms> terms = new HashMap<>();
        Map<Group, List<WorkRow>> groups = new LinkedHashMap<>();
        for (StatedWork work : rows.where(OPEN, party, party)) {
            Hash agreement = work.entry().agreement();
            AgreementTerms activeTerms = terms.computeIfAbsent(
                    agreement, id -> rows.terms(id, rows.agreement(id).version()));
            dutyOf(signer, work.row(), activeTerms).ifPresent(duty -> add(groups, duty, work.row()));
        }
        new WorkNotes(organisation, rows)
                .withCreditRequests(signer.party())
                .forEach(work -> add(groups, WorkDuty.CREDIT, work.row()));
        return groups.entrySet().stream()
                .map(group -> task(group.getKey(), group.getValue()))
                .sorted(Comparator.comparing(task -> task.silenceAt().orElse(Instant.MAX)))
                .toList();
    }

    private static void add(Map<Group, List<WorkRow>> groups, WorkDuty duty, WorkRow work) {
        Group group = new Group(
                duty,
                work.entry().agreement(),
                work.entry().period(),
                work.entry().isCredit(),
                work.state() == WorkState.NOTICED);
        groups.computeIfAbsent(group, absent -> new ArrayList<>()).add(work);
    }

    private static Optional<WorkDuty> dutyOf(WorkSigner signer, WorkRow work, AgreementTerms terms) {
        if (work.supplier().equals(signer.party()) && WorkSigner.needsCorrection(work)) {
            return Optional.of(WorkDuty.CORRECT);
        }
        if (work.state() == WorkState.NOTICED && signer.isApprover()) {
            return Optional.of(WorkDuty.ACCEPT); // neither a dispute nor tacit acceptance needs a mandate
        }
        return signer.awaited(work)
                .filter(decision -> signer.bar(work, terms).isEmpty())
                .map(decision -> decision == WorkDecision.APPROVE ? WorkDuty.APPROVE : WorkDuty.ACCEPT);
    }

    private WorkTask task(Group group, List<WorkRow> works) {
        long cents = works.stream()
                .mapToLong(work ->
                        (work.entry().isCredit() ? -1 : 1) * work.amount().units())
                .sum();
        Optional<Instant> silenceAt =
                works.stream().flatMap(work -> rows.silenceAt(work).stream()).min(Comparator.naturalOrder());
        return new WorkTask(group.duty(), group.agreement(), group.period(), works.size(), cents, silenceAt);
    }
}
