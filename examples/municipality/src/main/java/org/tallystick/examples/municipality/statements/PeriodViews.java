package org.tallystick.examples.municipality.statements;

import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.tallystick.application.Operation;
import org.tallystick.application.Request;
import org.tallystick.contract.Blob;
import org.tallystick.contracts.agreement.TermsRecords.AgreementRow;
import org.tallystick.contracts.agreement.TermsRecords.AgreementTerms;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.WorkRecords.WorkOf;
import org.tallystick.contracts.agreement.WorkRecords.WorkState;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.agreements.Agreements.Agreed;
import org.tallystick.examples.municipality.statements.WorkOperations.ListWork;
import org.tallystick.examples.municipality.statements.WorkOperations.ShowWorkPeriod;
import org.tallystick.examples.municipality.statements.WorkRows.StatedWork;
import org.tallystick.examples.municipality.statements.WorkViews.PeriodSum;
import org.tallystick.examples.municipality.statements.WorkViews.WorkForm;
import org.tallystick.examples.municipality.statements.WorkViews.WorkHeading;
import org.tallystick.examples.municipality.statements.WorkViews.WorkIndex;
import org.tallystick.examples.municipality.statements.WorkViews.WorkPeriodView;
import org.tallystick.model.Hash;

/** Builds the views for the work statement screens. Each party sees only its own work statements. */
record PeriodViews(Organisation organisation, WorkRows rows) {
    private static final String SUMS = "select entry_agreement, entry_period, state, count(*),"
            + " sum(case when entry_credits is null then amount else -amount end) from ledger_agreement_works where "
            + WorkRows.VISIBLE + " group by entry_agreement, entry_period, state order by 2 desc, 1, 3";

    WorkIndex index(ListWork list, Request request) {
        Party party = organisation.partyOf(request);
        Predicate<Hash> isAsked = id -> list.agreement().map(id::equals).orElse(true);
        List<PeriodSum> sums = organisation
                .kit()
                .lists()
                .select(
                        SUMS,
                        row -> new PeriodSum(
                                Hash.fromHex(row.getString(1)),
                                YearMonth.parse(row.getString(2)),
                                WorkState.valueOf(row.getString(3)),
                                row.getInt(4),
                                row.getLong(5)),
                        party.name(),
                        party.name());
        return new WorkIndex(
                rows.agreements().idsOf(party).stream()
                        .filter(isAsked)
                        .flatMap(id -> heading(party, id).stream())
                        .toList(),
                sums.stream().filter(sum -> isAsked.test(sum.agreement())).toList(),
                new WaitingWork(organisation, rows)
                        .of(request.caller()).stream()
                                .filter(task -> isAsked.test(task.agreement()))
                                .toList());
    }

    /** Returns the latest version that took effect with the party as client or supplier. */
    private Optional<Integer> versionOf(Party party, Hash agreement) {
        return Stream.iterate(rows.agreement(agreement).version(), version -> version > 0, version -> version - 1)
                .filter(version -> {
                    AgreementTerms terms = rows.terms(agreement, version);
                    return terms.client().equals(party) || terms.supplier().equals(party);
                })
                .findFirst();
    }

    private Optional<WorkHeading> heading(Party party, Hash agreement) {
        return versionOf(party, agreement).map(version -> {
            AgreementTerms terms = rows.terms(agreement, version);
            AgreementRow row = rows.agreement(agreement);
            boolean isSupplier = terms.supplier().equals(party);
            return new WorkHeading(
                    agreement,
                    rows.agreements().titleOf(agreement, version).orElse(agreement.shortHex()),
                    rows.agreements().directory().nameOf(isSupplier ? terms.client() : terms.supplier()),
                    terms.cycle(),
                    isSupplier,
                    row.supplier().equals(party) && terms.minCases() == 0);
        });
    }

    WorkForm form(Party party, Hash agreement) {
        WorkBasis basis = rows.basisForSupplier(party, agreement);
        Operation.require(basis.terms().minCases() == 0, "OnlyCareLog");
        LocalDate today = organisation.today();
        List<YearMonth> periods = basis.periods(today);
        Optional<YearMonth> suggested = periods.stream()
                .filter(period -> basis.endOf(period).isBefore(today))
                .findFirst()
                .or(() -> periods.stream().findFirst());
        return new WorkForm(
                heading(party, agreement).orElseThrow(),
                basis,
                periods,
                suggested,
                rows.agreement(agreement).left().units());
    }

    WorkPeriodView period(ShowWorkPeriod asked, Request request) {
        WorkSigner signer = WorkSigner.of(organisation, request.caller());
        Party party = signer.party();
        int version = versionOf(party, asked.agreement()).orElseThrow(() -> Operation.rejection("NoAgreement"));
        Agreed agreed = rows.agreements().get(asked.agreement(), version);
        List<StatedWork> works = rows.ofPeriod(party, asked.agreement(), asked.period());
        boolean isClient = agreed.terms().client().equals(party);
        return new WorkPeriodView(
                heading(party, asked.agreement()).orElseThrow(),
                agreed.wording().client(),
                agreed.wording().supplier(),
                agreed.row().left().units(),
                isClient ? Optional.of(rows.budgetLeft(party, asked.period().getYear())) : Optional.empty(),
                signer.mandate(agreed.terms()),
                rows.isStopped(),
                signer.isBudgetHolder(),
                new ShownWorks(organisation, rows, signer, agreed.terms()).of(works));
    }

    Blob prove(Party party, Hash work) {
        rows.get(party, work);
        return Blob.of(organisation
                .kit()
                .ledger()
                .prove(new WorkOf(work))
                .join()
                .resultOrThrow()
                .toBytes());
    }
}
