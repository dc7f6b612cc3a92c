package org.tallystick.examples.municipality.overview;

import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.contracts.agreement.TermsRecords.AgreementRow;
import org.tallystick.contracts.agreement.TermsRecords.AgreementTerms;
import org.tallystick.contracts.agreement.TermsRecords.Cycle;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.invoices.PartyAgreements.PartyAgreement;
import org.tallystick.examples.municipality.overview.OverviewOperations.ChoreKind;
import org.tallystick.examples.municipality.overview.OverviewOperations.WaitingChore;
import org.tallystick.examples.municipality.statements.WorkViews.WorkTask;
import org.tallystick.model.Hash;

/** Lists the work statements and credits awaiting a person, and the periods without a work statement. Request-scoped. */
record PendingWorkTasks(Portfolio portfolio, LocalDate today) {
    List<WaitingChore> of(List<WorkTask> tasks) {
        Map<Hash, String> titles =
                portfolio.agreements().stream().collect(Collectors.toMap(PartyAgreement::id, PartyAgreement::title));
        Stream<WaitingChore> stated =
                tasks.stream().map(task -> toPendingTask(task, titles.getOrDefault(task.agreement(), "")));
        Stream<WaitingChore> missing =
                portfolio.agreements().stream().flatMap(agreement -> unstated(agreement).stream());
        return Stream.concat(stated, missing).toList();
    }

    /** The deadline is the last full day. Tacit acceptance occurs the next day, at the same time of day as the notice. */
    private static WaitingChore toPendingTask(WorkTask task, String title) {
        return new WaitingChore(
                kindOf(task),
                Optional.of(task.agreement()),
                title,
                Optional.of(task.period()),
                task.count(),
                Math.abs(task.cents()),
                task.silenceAt().map(end -> Town.day(end).minusDays(1)));
    }

    private static ChoreKind kindOf(WorkTask task) {
        if (task.silenceAt().isPresent()) {
            return ChoreKind.ANSWER_NOTICE;
        }
        boolean isCredit = task.cents() < 0;
        return switch (task.duty()) {
            case APPROVE -> isCredit ? ChoreKind.APPROVE_CREDIT : ChoreKind.APPROVE_WORK;
            case ACCEPT -> isCredit ? ChoreKind.ACCEPT_CREDIT : ChoreKind.ACCEPT_WORK;
            case CORRECT -> ChoreKind.CORRECT_WORK;
            case CREDIT -> ChoreKind.ANSWER_WISH;
        };
    }

    /** Reminds of the period that has just ended. Milestones and care are not periodic. */
    private Optional<WaitingChore> unstated(PartyAgreement agreement) {
        AgreementTerms terms = agreement.terms();
        AgreementRow row = agreement.row();
        Cycle cycle = terms.cycle();
        YearMonth period = cycle.periodOf(cycle.periodOf(today).atDay(1).minusDays(1));
        boolean isSupplier = !agreement.isClient() && !agreement.isTransferred();
        boolean hasRhythm = !terms.rates().isEmpty() && terms.minCases() == 0;
        boolean hasRun =
                !row.firstDay().isAfter(cycle.endOf(period)) && !row.lastDay().isBefore(period.atDay(1));
        boolean isOpen =
                !today.isAfter(terms.cutOff(period.getYear())) && !row.left().isZero();
        boolean isStated = portfolio.workOf(agreement).stream()
                .anyMatch(sum -> sum.period().equals(period));
        if (!isSupplier || !hasRhythm || !hasRun || !isOpen || isStated) {
            return Optional.empty();
        }
        return Optional.of(new WaitingChore(
                ChoreKind.STATE_WORK,
                Optional.of(agreement.id()),
                agreement.title(),
                Optional.of(period),
                1,
                0,
                Optional.empty()));
    }
}
