package org.tallystick.examples.municipality.care;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.YearMonth;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.tallystick.application.Clerk;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Secrets;
import org.tallystick.contract.Signed;
import org.tallystick.contracts.agreement.CareRecords.CareConsent;
import org.tallystick.contracts.agreement.CareRecords.CareKey;
import org.tallystick.contracts.agreement.CareRecords.FileConsents;
import org.tallystick.contracts.agreement.CareRecords.FileNotice;
import org.tallystick.contracts.agreement.WorkRecords.DecideWork;
import org.tallystick.contracts.agreement.WorkRecords.PrepareWork;
import org.tallystick.contracts.agreement.WorkRecords.WorkDecision;
import org.tallystick.contracts.agreement.WorkRecords.WorkEntry;
import org.tallystick.contracts.agreement.WorkRecords.WorkItem;
import org.tallystick.contracts.agreement.WorkRecords.WorkState;
import org.tallystick.examples.municipality.care.CareBill.CareLine;
import org.tallystick.examples.municipality.care.CareBill.SaltedQuarters;
import org.tallystick.examples.municipality.care.HarnessCare.HarnessCase;
import org.tallystick.examples.municipality.lines.LineFault;
import org.tallystick.model.Hash;

/** The care organisation's node lies, and its staff sign along. The insurer's node finds out by itself. */
class CareAuditTest {
    private final HarnessCare harness = new HarnessCare();
    private final List<HarnessCase> cases =
            List.of(harness.closed(0, 40), harness.closed(1, 30), harness.closed(2, 20));
    private final CareLine honest = CareLine.of(harness.kept(cases.get(0)), 0);

    private CareLine line(
            int indicated, int takenOff, List<SaltedQuarters> extras, List<SaltedQuarters> notices, int quarters) {
        return new CareLine(
                honest.careCase(),
                honest.signed(),
                indicated,
                takenOff,
                extras,
                notices,
                quarters,
                0,
                honest.keys(),
                honest.addresses());
    }

    private CareBill billWith(CareLine first) {
        Stream<CareLine> others = cases.stream().skip(1).map(care -> CareLine.of(harness.kept(care), 0));
        return new CareBill(
                Secrets.random(),
                "wieg",
                Stream.concat(Stream.of(first), others).toList());
    }

    /** What the insurer's node finds when the statement is about one bill and the dossier has another. It disputes each fault. */
    private Optional<LineFault> faultOf(CareBill stated, List<WorkItem> items, CareBill filed) {
        WorkEntry entry = new WorkEntry(
                harness.terms.agreement(),
                1,
                YearMonth.of(2027, 3),
                Secrets.random(),
                items,
                stated.commitment(),
                Secrets.random(),
                Optional.empty(),
                stated.cases());
        List<Signed<CareConsent>> consents = cases.stream()
                .map(care -> harness.kept(care).consent().signed().orElseThrow())
                .toList();
        Clerk attacker = harness.home.clerk();
        attacker.file(
                Edit.create(entry.dossier(), filed).sharedWith("insurer"),
                new FileConsents(consents),
                new PrepareWork(harness.listOf(entry)));
        attacker.call(new DecideWork(harness.verdict(harness.home, WorkDecision.APPROVE, entry.id())));
        Optional<LineFault> fault = new CareLines(harness.insurer.organisation()).faultOf(harness.work(entry.id()));
        harness.region.settle();
        assertThat(harness.work(entry.id()).state())
                .isEqualTo(fault.isPresent() ? WorkState.DISPUTED : WorkState.ACKNOWLEDGED);
        return fault;
    }

    private Optional<LineFault> faultOf(CareLine first) {
        CareBill bill = billWith(first);
        return faultOf(bill, bill.items(), bill);
    }

    @Test
    void theTotalIsTheSumOfTheLinesThatWereSigned() {
        CareBill bill = billWith(honest);
        assertThat(faultOf(bill, List.of(WorkItem.rate(0, 91 * 25)), bill)).contains(LineFault.OTHER_SUMS);
        assertThat(faultOf(bill, bill.items(), billWith(honest))).contains(LineFault.CHANGED);
        assertThat(faultOf(honest)).isEmpty();
    }

    @Test
    void noHourGoesBeyondWhatTheMotherHasSigned() {
        assertThat(faultOf(line(196, 0, List.of(), List.of(), 41))).contains(LineFault.CARE_NOT_ACCEPTED);
        LogSummary signed = honest.signed();
        LogSummary raised =
                new LogSummary(signed.salt(), "insurer", signed.insured(), signed.due(), 44, signed.visits());
        assertThat(faultOf(new CareLine(
                        honest.careCase(),
                        raised,
                        196,
                        0,
                        List.of(),
                        List.of(),
                        44,
                        0,
                        honest.keys(),
                        honest.addresses())))
                .contains(LineFault.CARE_NOT_ACCEPTED);
    }

    @Test
    void silenceCountsOnlyAfterTheTermOfANoticeOnTheLedgerAndOnce() {
        SaltedQuarters notice = new SaltedQuarters(Secrets.random(), 8);
        CareLine silent = line(196, 0, List.of(), List.of(notice), 48);
        assertThat(faultOf(silent)).contains(LineFault.CARE_NOT_ACCEPTED);
        Hash hash = CareHashes.notice(notice.salt(), honest.careCase(), 8);
        harness.home.clerk().call(new FileNotice(new CareKey("wieg", hash)));
        harness.region.advance(Duration.ofDays(6));
        assertThat(faultOf(silent)).contains(LineFault.CARE_NOT_ACCEPTED);
        harness.region.advance(Duration.ofDays(1));
        assertThat(faultOf(line(196, 0, List.of(), List.of(notice, notice), 56)))
                .contains(LineFault.MALFORMED);
        assertThat(faultOf(silent)).isEmpty();
    }

    @Test
    void hoursStayWithinAPossibleIndicationAndTheWordsOfMidwives() {
        assertThat(faultOf(line(96, 60, List.of(), List.of(), 40))).contains(LineFault.CARE_ABOVE_INDICATION);
        assertThat(faultOf(line(60, 0, List.of(), List.of(), 40))).contains(LineFault.CARE_ABOVE_INDICATION);
        assertThat(faultOf(line(96, -60, List.of(), List.of(), 40))).contains(LineFault.MALFORMED);
        List<SaltedQuarters> forged = List.of(new SaltedQuarters(Secrets.random(), 8));
        assertThat(faultOf(line(96, 60, forged, List.of(), 40))).contains(LineFault.CARE_WITHOUT_MIDWIFE);
    }

    @Test
    void aLineNeitherPadsAStatementNorMisstatesWhatWasBilledBefore() {
        assertThat(faultOf(line(196, 0, List.of(), List.of(), 0))).contains(LineFault.MALFORMED);
        assertThat(faultOf(new CareLine(
                        honest.careCase(),
                        honest.signed(),
                        196,
                        0,
                        List.of(),
                        List.of(),
                        40,
                        -8,
                        honest.keys(),
                        honest.addresses())))
                .contains(LineFault.CARE_TWICE);
    }
}
