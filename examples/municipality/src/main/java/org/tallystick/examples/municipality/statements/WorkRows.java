package org.tallystick.examples.municipality.statements;

import java.time.Instant;
import java.time.YearMonth;
import java.util.List;
import java.util.Optional;
import org.tallystick.application.Kit;
import org.tallystick.application.Operation;
import org.tallystick.contracts.agreement.TermsRecords.AgreementOf;
import org.tallystick.contracts.agreement.TermsRecords.AgreementRow;
import org.tallystick.contracts.agreement.TermsRecords.AgreementTerms;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.TermsRecords.TermsOf;
import org.tallystick.contracts.agreement.TermsRecords.YearBudgetOf;
import org.tallystick.contracts.agreement.WorkRecords.TimeStopped;
import org.tallystick.contracts.agreement.WorkRecords.WorkEntry;
import org.tallystick.contracts.agreement.WorkRecords.WorkInPlaceOf;
import org.tallystick.contracts.agreement.WorkRecords.WorkOf;
import org.tallystick.contracts.agreement.WorkRecords.WorkRow;
import org.tallystick.contracts.agreement.WorkRecords.WorkState;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.agreements.Agreements;
import org.tallystick.examples.municipality.agreements.Agreements.Agreed;
import org.tallystick.model.Hash;

/** Reads work statements and their terms. Thread-safe; methods block. */
final class WorkRows {
    /** A client sees a work statement once the supplier has signed it. Both placeholders take the party. */
    static final String VISIBLE = "(supplier_name = ? or (client_name = ? and trail_approver_key is not null))";

    private static final int MAX_ROWS = 2_000;

    private final Organisation organisation;
    private final Agreements agreements;

    /** A work statement or credit, with its id. */
    record StatedWork(Hash id, WorkRow row) {
        WorkEntry entry() {
            return row.entry();
        }
    }

    WorkRows(Organisation organisation) {
        this.organisation = organisation;
        this.agreements = new Agreements(organisation);
    }

    Agreements agreements() {
        return agreements;
    }

    /** Rejects the operation with {@code NotFound} unless the party may see it. */
    WorkRow get(Party party, Hash id) {
        return find(id).filter(row -> row.supplier().equals(party)
                        || (row.client().equals(party) && row.trail().approver().isPresent()))
                .orElseThrow(() -> Operation.rejection("NotFound"));
    }

    Optional<WorkRow> find(Hash id) {
        return organisation.kit().query(new WorkOf(id));
    }

    /** The latest work statement with the entry's subject or milestone; for a credit, the latest on the same statement. */
    Optional<StatedWork> inPlaceOf(WorkEntry entry) {
        return organisation.kit().query(new WorkInPlaceOf(entry)).map(this::stated);
    }

    /**
     * Returns the first 2,000 rows that match an SQL condition, newest period first. Rows that are in effect sort first, so a
     * supplier cannot hide one behind many withdrawn ones. A row may have changed since it matched.
     */
    List<StatedWork> where(String condition, Object... arguments) {
        String sql = "select id from ledger_agreement_works where " + condition
                + " order by case when state in ('WITHDRAWN', 'CORRECTED', 'DISPUTED', 'OUTDATED') then 1 else 0 end,"
                + " entry_period desc, trail_preparer_at_ms, id limit " + MAX_ROWS;
        return organisation.kit().lists().select(sql, row -> Hash.fromHex(row.getString(1)), arguments).stream()
                .map(this::stated)
                .toList();
    }

    /** The work statements and credits of one period that are visible to a party. */
    List<StatedWork> ofPeriod(Party party, Hash agreement, YearMonth period) {
        return where(
                "entry_agreement = ? and entry_period = ? and " + VISIBLE,
                agreement,
                period.toString(),
                party.name(),
                party.name());
    }

    /** The work statements and credits of all periods that are visible to a party. */
    List<StatedWork> ofAgreement(Party party, Hash agreement) {
        String sql = "select distinct entry_period from ledger_agreement_works where entry_agreement = ?";
        return organisation.kit().lists().select(sql, row -> YearMonth.parse(row.getString(1)), agreement).stream()
                .flatMap(period -> ofPeriod(party, agreement, period).stream())
                .toList();
    }

    private StatedWork stated(Hash id) {
        return new StatedWork(id, find(id).orElseThrow());
    }

    /** Returns the active version; rejects the client with {@code NotTheSupplier}. */
    WorkBasis basisForSupplier(Party party, Hash agreement) {
        Agreed agreed = agreements.getFor(party, agreement);
        Operation.require(agreed.terms().supplier().equals(party), "NotTheSupplier");
        return basisOf(agreed);
    }

    WorkBasis basisOf(WorkEntry entry) {
        return basisOf(agreements.get(entry.agreement(), entry.version()));
    }

    AgreementRow agreement(Hash id) {
        return organisation.kit().query(new AgreementOf(id)).orElseThrow(() -> Operation.rejection("NoAgreement"));
    }

    AgreementTerms terms(Hash agreement, int version) {
        return organisation
                .kit()
                .query(new TermsOf(agreement, version))
                .orElseThrow()
                .terms();
    }

    /** A client's remaining budget in cents; 0 if it has not set a budget. */
    long budgetLeft(Party client, int year) {
        return organisation
                .kit()
                .query(new YearBudgetOf(client, year))
                .map(budget -> budget.left().units())
                .orElse(0L);
    }

    /** Returns when a work statement will be accepted by silence, unless the contract is paused first. */
    Optional<Instant> silenceAt(WorkRow row) {
        Kit kit = organisation.kit();
        return row.due()
                .filter(due -> row.state() == WorkState.NOTICED)
                .map(due -> due.plus(kit.query(new TimeStopped(kit.now()))));
    }

    /** Returns whether the contract is paused. */
    boolean isStopped() {
        Kit kit = organisation.kit();
        Instant now = kit.now();
        return !kit.query(new TimeStopped(now)).equals(kit.query(new TimeStopped(now.plusMillis(1))));
    }

    private static WorkBasis basisOf(Agreed agreed) {
        AgreementRow row = agreed.row();
        return new WorkBasis(
                agreed.id(), agreed.version(), agreed.terms(), agreed.wording(), row.firstDay(), row.lastDay());
    }
}
