package org.tallystick.contracts.agreement;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.StatementRejected;
import org.tallystick.contracts.agreement.TermsRecords.AfterEnd;
import org.tallystick.contracts.agreement.TermsRecords.Cycle;
import org.tallystick.contracts.agreement.TermsRecords.EndAgreement;
import org.tallystick.contracts.agreement.TermsRecords.Indexing;
import org.tallystick.contracts.agreement.TermsRecords.NoAgreement;
import org.tallystick.contracts.agreement.TermsRecords.WorkTotals;
import org.tallystick.contracts.agreement.WorkRecords.AboveYearBudget;
import org.tallystick.contracts.agreement.WorkRecords.AfterCutOff;
import org.tallystick.contracts.agreement.WorkRecords.DecideWork;
import org.tallystick.contracts.agreement.WorkRecords.NoSuchPeriod;
import org.tallystick.contracts.agreement.WorkRecords.NoWork;
import org.tallystick.contracts.agreement.WorkRecords.Objection;
import org.tallystick.contracts.agreement.WorkRecords.PrepareWork;
import org.tallystick.contracts.agreement.WorkRecords.StatedTwice;
import org.tallystick.contracts.agreement.WorkRecords.WorkDecision;
import org.tallystick.contracts.agreement.WorkRecords.WorkEntry;
import org.tallystick.contracts.agreement.WorkRecords.WorkInPlaceOf;
import org.tallystick.contracts.agreement.WorkRecords.WorkItem;
import org.tallystick.contracts.agreement.WorkRecords.WorkState;
import org.tallystick.contracts.agreement.WorkRecords.WorkVerdict;
import org.tallystick.contracts.agreement.WorkRecords.WrongVerdict;
import org.tallystick.contracts.agreement.WorkRecords.WrongWorkState;
import org.tallystick.model.Amount;
import org.tallystick.model.Decimal;
import org.tallystick.model.Hash;

@Tag("slow")
class WorkRulesTest extends WorkFixture {
    private void withdraw(Hash work) throws ContractRevert {
        supplier.send(deciding(supplier.teamLead, WorkDecision.WITHDRAW, work));
    }

    private void decide(WorkDecision decision, List<Hash> works, long total, Optional<Objection> objection)
            throws ContractRevert {
        WorkVerdict verdict =
                new WorkVerdict(decision, works, Amount.of(total), objection, nextNumber(), soon(), Optional.empty());
        client.send(new DecideWork(harness.sign(client.manager, verdict)));
    }

    @Test
    void aPersonHasOneStatementAPeriodInEveryStateThatCounts() throws ContractRevert {
        prepared(hours("Anna"));
        approved(hours("Bram"));
        noticed(hours("Cas"));
        billed(hours("Dirk"));
        accepted(hours("Eva"));

        for (String worker : List.of("Anna", "Bram", "Cas", "Dirk", "Eva")) {
            assertReverts(new StatedTwice(), () -> prepared(hours(JANUARY, worker, 1)));
            prepared(hours(FEBRUARY, worker, 1));
        }
        assertReverts(new StatedTwice(), () -> supplier.send(preparing(supplier.teamLead, hours("Fem"), hours("Fem"))));
        assertThat(harness.query(new WorkInPlaceOf(hours("Fem")))).isEmpty();
    }

    @Test
    void aMilestoneIsStatedOnceWhateverItsPeriodAndSubject() throws ContractRevert {
        Hash first = accepted(entry(JANUARY, "Anna", WorkItem.milestone(1)));

        assertThat(work(first).amount()).isEqualTo(Amount.of(50_000));
        assertReverts(new StatedTwice(), () -> prepared(entry(MARCH, "Bram", WorkItem.milestone(1))));
        prepared(entry(JANUARY, "Anna", WorkItem.milestone(0)));
    }

    @Test
    void noSignatureCountsTwiceOrForOtherContent() throws ContractRevert {
        WorkEntry entry = hours("Anna");
        PrepareWork prepare = preparing(supplier.teamLead, entry);
        supplier.send(prepare);
        DecideWork approval = deciding(supplier.manager, WorkDecision.APPROVE, entry.id());

        withdraw(entry.id());
        prepared(hours(JANUARY, "Anna", 99));

        assertReverts(new StatementRejected(StatementRejected.Cause.ALREADY_USED), () -> supplier.send(prepare));
        assertReverts(new StatedTwice(), () -> prepared(entry));
        assertReverts(new WrongWorkState(WorkState.WITHDRAWN), () -> supplier.send(approval));
    }

    @Test
    void aVerdictNamesItsTotalAndOnlyADisputeAGround() throws ContractRevert {
        List<Hash> both = List.of(approved(hours("Anna")), approved(hours("Bram")));
        List<Hash> twice = List.of(both.get(0), both.get(0));
        Optional<Objection> none = Optional.empty();

        assertReverts(new WrongVerdict(), () -> decide(WorkDecision.ACCEPT, both, TEN_HOURS, none));
        assertReverts(new WrongVerdict(), () -> decide(WorkDecision.ACCEPT, List.of(), 0, none));
        assertReverts(new WrongVerdict(), () -> decide(WorkDecision.DISPUTE, both, 2 * TEN_HOURS, none));
        assertReverts(
                new WrongVerdict(), () -> decide(WorkDecision.ACCEPT, both, 2 * TEN_HOURS, Optional.of(TOO_MANY)));
        assertReverts(
                new WrongWorkState(WorkState.ACCEPTED), () -> decide(WorkDecision.ACCEPT, twice, 2 * TEN_HOURS, none));
        assertReverts(new NoWork(), () -> decide(WorkDecision.ACCEPT, List.of(Hash.ZERO), 1, none));
        decide(WorkDecision.ACCEPT, both, 2 * TEN_HOURS, none);
        assertThat(totals()).isEqualTo(totals(0, 2 * TEN_HOURS, 0, 0));
    }

    @Test
    void theClientAnswersOnlyWhatIsApprovedAndNoSideTakesBackWhatIsAccepted() throws ContractRevert {
        Hash work = prepared(hours("Anna"));
        assertReverts(new WrongWorkState(WorkState.PREPARED), () -> accept(work));

        accept(approve(work));

        assertReverts(new WrongWorkState(WorkState.ACCEPTED), () -> dispute(work));
        assertReverts(new WrongWorkState(WorkState.ACCEPTED), () -> withdraw(work));
        assertReverts(new WrongWorkState(WorkState.ACCEPTED), () -> approve(work));
    }

    @Test
    void aDisputeKeepsItsGroundAndIsCorrectedByANewStatement() throws ContractRevert {
        Hash wrong = approved(hours("Anna"));
        dispute(wrong);
        assertThat(totals()).isEqualTo(WorkTotals.NONE);
        assertReverts(new WrongWorkState(WorkState.DISPUTED), () -> accept(wrong));

        Hash right = accepted(hours(JANUARY, "Anna", 8));

        assertThat(work(right).corrects()).contains(wrong);
        assertThat(work(wrong).state()).isEqualTo(WorkState.CORRECTED);
        assertThat(work(wrong).objection()).contains(TOO_MANY);
        assertThat(totals()).isEqualTo(totals(0, 68_440, 0, 0));
    }

    @Test
    void aPeriodLiesInTheAgreementAndHasBegun() throws ContractRevert {
        for (String month : List.of("2026-12", "2027-04", "0001-01")) {
            assertReverts(new NoSuchPeriod(), () -> prepared(hours(YearMonth.parse(month), "Anna", 1)));
        }
        begin(draft -> draft.cycle = Cycle.QUARTER);
        assertReverts(new NoSuchPeriod(), () -> prepared(hours(FEBRUARY, "Anna", 1)));
        prepared(hours(JANUARY, "Anna", 1));
        begin(draft -> draft.firstDay = LocalDate.parse("2027-03-11"));
        assertReverts(new NoSuchPeriod(), () -> prepared(hours(MARCH, "Anna", 1)));
        agreement = propose(draft());
        assertReverts(new NoAgreement(), () -> prepared(hours("Anna")));
    }

    @Test
    void afterTheEndByDateOrNoticeOnlyEarlierWorkIsStated() throws ContractRevert {
        assertReverts(new AfterEnd(terms.lastDay), () -> prepared(hours(YearMonth.of(9999, 12), "Anna", 1)));
        client.order(new EndAgreement(client.party, agreement, LocalDate.parse("2027-04-30")));
        goTo("2027-06-01");

        assertReverts(
                new AfterEnd(LocalDate.parse("2027-04-30")), () -> prepared(hours(YearMonth.of(2027, 5), "Anna", 1)));
        billed(hours(YearMonth.of(2027, 4), "Anna", 1));
    }

    @Test
    void aYearIsClosedAfterItsCutOffButWhatCameInTimeIsStillAnswered() throws ContractRevert {
        goTo("2028-01-20");
        Hash inTime = approved(hours("Anna"));
        Hash late = prepared(hours("Bram"));

        goTo("2028-01-21");

        AfterCutOff closed = new AfterCutOff(LocalDate.parse("2028-01-20"));
        assertReverts(closed, () -> approve(late));
        assertReverts(closed, () -> prepared(hours("Cas")));
        accept(inTime);
        assertThat(budget(client, 2027).spent()).isEqualTo(Amount.of(TEN_HOURS));
    }

    @Test
    void aDisputeAfterTheCutOffLeavesAYearToCorrectWithoutRaising() throws ContractRevert {
        Hash work = approved(hours("Anna"));
        goTo("2028-02-01");
        dispute(work);

        assertReverts(new AfterCutOff(LocalDate.parse("2028-01-20")), () -> prepared(hours(JANUARY, "Anna", 11)));
        dispute(approved(hours(JANUARY, "Anna", 1)));
        dispute(approved(hours("Anna")));
        goTo("2029-01-21");
        assertReverts(new AfterCutOff(LocalDate.parse("2029-01-20")), () -> prepared(hours("Anna")));
    }

    @Test
    void aStopMovesTheCutOff() throws ContractRevert {
        goTo("2028-01-18");
        stopFor(Duration.ofDays(10));

        goTo("2028-01-30");
        approved(hours("Anna"));
        goTo("2028-02-01");
        assertThat(reasonOf(() -> prepared(hours("Bram")))).isInstanceOf(AfterCutOff.class);
    }

    @Test
    void workOfANewYearHasThatYearsRatesAndBudget() throws ContractRevert {
        begin(draft -> {
            draft.lastDay = LocalDate.parse("2029-12-31");
            draft.indexing = new Indexing(Decimal.of(10), 2027);
        });
        goTo("2028-01-05");

        accepted(hours(YearMonth.of(2027, 12), "Anna", 1));
        accepted(hours(YearMonth.of(2028, 1), "Anna", 1));

        assertThat(budget(client, 2027).spent()).isEqualTo(Amount.of(8_555));
        assertThat(budget(client, 2028).spent()).isEqualTo(Amount.of(9_411));
        goTo("2029-01-05");
        assertReverts(new AboveYearBudget(2029, Amount.ZERO), () -> prepared(hours(YearMonth.of(2029, 1), "Anna", 1)));
    }
}
