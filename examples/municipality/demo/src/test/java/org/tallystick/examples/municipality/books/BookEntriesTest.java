package org.tallystick.examples.municipality.books;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tallystick.contracts.agreement.WorkRecords.WorkDecision;
import org.tallystick.contracts.agreement.WorkRecords.WorkEntry;
import org.tallystick.examples.municipality.HarnessOrganisation;
import org.tallystick.examples.municipality.books.BookEntry.JournalLine;
import org.tallystick.examples.municipality.books.DeliveryOperations.ShowBookEntry;
import org.tallystick.examples.municipality.books.SettlementOperations.SignNetting;
import org.tallystick.examples.municipality.demo.FakeBank;

class BookEntriesTest extends HarnessBooks {
    @BeforeEach
    void setUpWithoutALink() {
        createRegion(Map.of());
    }

    private static List<String> lines(HarnessOrganisation member, long number) {
        return member.call(member.manager(), new ShowBookEntry(number)).lines().stream()
                .map(line -> (line.year() + " " + line.purpose() + " " + (line.debit() - line.credit()) + " "
                                + line.account())
                        .strip())
                .toList();
    }

    /** Debit less credit by year and purpose, without the zeros. Each entry must balance in each year. */
    private static Map<String, Long> trialBalance(HarnessOrganisation member) {
        Map<String, Long> balances = new TreeMap<>();
        for (long number = 1; number <= booksOf(member).progress().last(); number++) {
            Map<Integer, Long> byYear = new HashMap<>();
            for (JournalLine line :
                    member.call(member.manager(), new ShowBookEntry(number)).lines()) {
                byYear.merge(line.year(), line.debit() - line.credit(), Long::sum);
                balances.merge(line.year() + " " + line.purpose(), line.debit() - line.credit(), Long::sum);
            }
            assertThat(byYear.values()).containsOnly(0L);
        }
        balances.values().removeIf(cents -> cents == 0);
        return balances;
    }

    @Test
    void eachSideBooksAnInvoiceAndItsCreditNoteOnItsOwnCodes() {
        credit(purchase(10), 1);
        assertThat(lines(town, 1))
                .containsExactly("2027 CREDITORS -121000", "2027 VAT_RECEIVABLE 21000", "2027 COSTS 100000 43510");
        assertThat(lines(neighbour, 1))
                .containsExactly("2027 DEBTORS 121000", "2027 VAT_PAYABLE -21000", "2027 REVENUE -100000 83510");
        assertThat(lines(town, 2))
                .containsExactly("2027 CREDITORS 12100", "2027 VAT_RECEIVABLE -2100", "2027 COSTS -10000 43510");
        OutgoingEntry parcel = new BookEntries(booksOf(town)).parcel(2);
        assertThat(parcel.files()).containsOnlyKeys("invoice.xml", "invoice.proof");
        assertThat(parcel.key()).matches("[0-9a-f]{12}-0000000002-[0-9a-f]{8}");
    }

    @Test
    void aPaidNettingLeavesNothingOpen() {
        purchase(10);
        sale(4);
        town.carryOut(netWith(neighbour));
        neighbour.carryOut(new SignNetting(1));
        upload(town, FakeBank.statementFor(fetch(town, 1)));
        assertThat(trialBalance(town))
                .containsOnlyKeys("2027 BANK", "2027 COSTS", "2027 REVENUE", "2027 VAT_PAYABLE", "2027 VAT_RECEIVABLE")
                .containsEntry("2027 BANK", -6 * HOUR);
        assertThat(trialBalance(neighbour))
                .containsEntry("2027 SETTLEMENTS", 6 * HOUR)
                .doesNotContainKeys("2027 DEBTORS", "2027 CREDITORS");
    }

    @Test
    void workOfDecemberCountsInItsYearWhetherItIsBilledBeforeOrAfterTheCutOff() {
        region.advanceTo(LocalDate.of(2028, 1, 10));
        buying.billed(buying.hours(12, 10));
        WorkEntry late = buying.hours(12, 3);
        buying.approved(late);
        Accruals accruals = new Accruals(booksOf(town));
        accruals.runOnce(town.clerk());
        assertThat(booksOf(town).progress().last()).isEqualTo(1);

        region.advanceTo(LocalDate.of(2028, 2, 1));
        accruals.runOnce(town.clerk());
        assertThat(trialBalance(town)).containsEntry("2027 COSTS", 130_000L);
        buying.decide(town, WorkDecision.ACCEPT, late);
        buying.runBilling();
        assertThat(trialBalance(town))
                .isEqualTo(Map.of(
                        "2027 COSTS", 130_000L,
                        "2027 ACCRUED_COSTS", -130_000L,
                        "2028 ACCRUED_COSTS", 130_000L,
                        "2028 VAT_RECEIVABLE", 27_300L,
                        "2028 CREDITORS", -157_300L));
        assertThat(trialBalance(neighbour))
                .containsEntry("2027 REVENUE", -130_000L)
                .doesNotContainKey("2028 REVENUE");
    }
}
