package org.tallystick.examples.municipality.overview;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.contracts.agreement.TermsRecords.AgreementRow;
import org.tallystick.contracts.agreement.TermsRecords.AgreementTerms;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.TermsRecords.TermsId;
import org.tallystick.contracts.agreement.TermsRecords.TermsOf;
import org.tallystick.contracts.agreement.WorkRecords.TimeStopped;
import org.tallystick.contracts.agreement.WorkRecords.WorkState;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.invoices.PartyAgreements.PartyAgreement;
import org.tallystick.examples.municipality.overview.OverviewOperations.Chore;
import org.tallystick.examples.municipality.overview.OverviewOperations.ChoreKind;
import org.tallystick.model.Hash;

/** Finds the statements and credits that a person can sign, answer or correct, by the rules of the contract. For one request. */
final class WorkChores {
    private static final String OF_SIDE =
            "select entry_agreement, entry_version, entry_credits, client_name, supplier_name,"
                    + " amount, state, trail_preparer_person, due_ms from ledger_agreement_works where %s = ? and state in (%s)";
    private static final String OF_SUPPLIER = OF_SIDE.formatted("supplier_name", "'PREPARED', 'DISPUTED', 'OUTDATED'");
    private static final String OF_CLIENT = OF_SIDE.formatted("client_name", "'APPROVED', 'ACKNOWLEDGED', 'NOTICED'");

    private final Organisation organisation;
    private final Viewer viewer;
    private final Portfolio portfolio;
    private final Map<Hash, PartyAgreement> agreements;

    /** {@code due} is for a notice the end of silence, less the time for which the contract has been stopped. */
    private record OpenWork(
            TermsId terms,
            boolean isCredit,
            Party client,
            Party supplier,
            long cents,
            WorkState state,
            Hash preparer,
            Instant due) {}

    WorkChores(Organisation organisation, Viewer viewer, Portfolio portfolio) {
        this.organisation = organisation;
        this.viewer = viewer;
        this.portfolio = portfolio;
        this.agreements = portfolio.agreements().stream().collect(Collectors.toMap(PartyAgreement::id, each -> each));
    }

    /** One chore for each kind, agreement and last day. */
    List<Chore> all() {
        Duration stopped =
                organisation.kit().query(new TimeStopped(organisation.kit().now()));
        Stream<Chore> chores = Stream.of(
                        select(OF_SUPPLIER).flatMap(work -> ofSupplier(work).stream()),
                        select(OF_CLIENT).flatMap(work -> ofClient(work, stopped).stream()),
                        portfolio.agreements().stream().flatMap(agreement -> unstated(agreement).stream()))
                .flatMap(some -> some);
        Map<List<Object>, Chore> merged = new LinkedHashMap<>();
        chores.forEach(chore -> merged.merge(List.of(chore.kind(), chore.subject(), chore.day()), chore, Chore::plus));
        return List.copyOf(merged.values());
    }

    private Optional<Chore> ofSupplier(OpenWork work) {
        if (work.state() != WorkState.PREPARED) {
            boolean isDisputed = work.state() == WorkState.DISPUTED;
            return Optional.of(chore(isDisputed ? ChoreKind.CORRECT_DISPUTED : ChoreKind.CORRECT_OUTDATED, work));
        }
        boolean mayApprove = !viewer.person().equals(Optional.of(work.preparer()))
                && viewer.hasMandate(mandatesFor(work).supplierMandates(), work.cents());
        ChoreKind kind = work.isCredit() ? ChoreKind.APPROVE_CREDIT : ChoreKind.APPROVE_WORK;
        return mayApprove ? Optional.of(chore(kind, work)) : Optional.empty();
    }

    /** The last day is the last whole one: on the next, silence accepts at the hour of the notice. */
    private Optional<Chore> ofClient(OpenWork work, Duration stopped) {
        if (work.state() == WorkState.NOTICED && viewer.mayDispute()) {
            LocalDate lastDay = Town.day(work.due().plus(stopped)).minusDays(1);
            return Optional.of(chore(ChoreKind.ANSWER_NOTICE, work).on(lastDay));
        }
        boolean mayAccept = viewer.hasMandate(mandatesFor(work).clientMandates(), work.cents());
        ChoreKind kind = work.isCredit() ? ChoreKind.ACCEPT_CREDIT : ChoreKind.ACCEPT_WORK;
        return mayAccept ? Optional.of(chore(kind, work)) : Optional.empty();
    }

    /** Reminds of the period that has just ended. Milestones and care have no rhythm. */
    private Optional<Chore> unstated(PartyAgreement agreement) {
        AgreementTerms terms = agreement.terms();
        LocalDate today = organisation.today();
        YearMonth period =
                terms.cycle().periodOf(terms.cycle().periodOf(today).atDay(1).minusDays(1));
        AgreementRow row = agreement.row();
        boolean isSupplied = !agreement.isClient()
                && !agreement.isTransferred()
                && !terms.rates().isEmpty()
                && terms.minCases() == 0;
        boolean hasRun = !row.firstDay().isAfter(terms.cycle().endOf(period))
                && !row.lastDay().isBefore(period.atDay(1));
        boolean isOpen =
                !today.isAfter(terms.cutOff(period.getYear())) && !row.left().isZero();
        boolean isStated = portfolio.workOf(agreement).stream()
                .anyMatch(sum -> sum.period().equals(period));
        if (!isSupplied || !hasRun || !isOpen || isStated) {
            return Optional.empty();
        }
        return Optional.of(Chore.about(ChoreKind.STATE_WORK, agreement.id(), agreement.title(), 0)
                .on(period.atDay(1)));
    }

    /** The terms in force; for a credit between parties of which one has left, those of the statement. */
    private AgreementTerms mandatesFor(OpenWork work) {
        PartyAgreement agreement = agreements.get(work.terms().agreement());
        AgreementRow row = agreement.row();
        if (row.client().equals(work.client()) && row.supplier().equals(work.supplier())) {
            return agreement.terms();
        }
        return organisation
                .kit()
                .query(new TermsOf(agreement.id(), work.terms().version()))
                .orElseThrow()
                .terms();
    }

    private Chore chore(ChoreKind kind, OpenWork work) {
        Hash agreement = work.terms().agreement();
        return Chore.about(kind, agreement, agreements.get(agreement).title(), work.cents());
    }

    /** Leaves out the work of an agreement that was signed after the portfolio was read. */
    private Stream<OpenWork> select(String sql) {
        return organisation
                .kit()
                .lists()
                .select(sql, WorkChores::openWork, viewer.party().name())
                .stream()
                .filter(work -> agreements.containsKey(work.terms().agreement()));
    }

    private static OpenWork openWork(ResultSet row) throws SQLException {
        return new OpenWork(
                new TermsId(Hash.fromHex(row.getString("entry_agreement")), row.getInt("entry_version")),
                row.getString("entry_credits") != null,
                new Party(row.getString("client_name")),
                new Party(row.getString("supplier_name")),
                row.getLong("amount"),
                WorkState.valueOf(row.getString("state")),
                Hash.fromHex(row.getString("trail_preparer_person")),
                Instant.ofEpochMilli(row.getLong("due_ms")));
    }
}
