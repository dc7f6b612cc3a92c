package org.tallystick.examples.municipality.books;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.tallystick.contract.Blob;
import org.tallystick.contracts.agreement.InvoiceRecords.DuesOf;
import org.tallystick.contracts.agreement.InvoiceRecords.InvoiceOf;
import org.tallystick.contracts.agreement.TermsRecords.Particulars;
import org.tallystick.contracts.agreement.WorkRecords.InvoiceId;
import org.tallystick.contracts.agreement.WorkRecords.WorkEntry;
import org.tallystick.contracts.agreement.WorkRecords.WorkItem;
import org.tallystick.contracts.agreement.WorkRecords.WorkOf;
import org.tallystick.examples.municipality.HarnessOrganisation;
import org.tallystick.examples.municipality.HarnessRegion;
import org.tallystick.examples.municipality.agreements.HarnessTerms;
import org.tallystick.examples.municipality.books.SettlementOperations.BalanceSheet;
import org.tallystick.examples.municipality.books.SettlementOperations.FetchTransferFile;
import org.tallystick.examples.municipality.books.SettlementOperations.ImportStatement;
import org.tallystick.examples.municipality.books.SettlementOperations.MatchedTransfer;
import org.tallystick.examples.municipality.books.SettlementOperations.PrepareNetting;
import org.tallystick.examples.municipality.books.SettlementOperations.PreparePayments;
import org.tallystick.examples.municipality.books.SettlementOperations.SettlementStage;
import org.tallystick.examples.municipality.books.SettlementOperations.ShowBalances;
import org.tallystick.examples.municipality.demo.BooksDesk;
import org.tallystick.examples.municipality.demo.TermsBuilder;
import org.tallystick.examples.municipality.demo.TermsDesk;
import org.tallystick.examples.municipality.invoices.HarnessDeal;
import org.tallystick.examples.municipality.parties.PartiesPart.ChangeParticulars;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.officefiles.bank.PaymentFile.PainVersion;

/** Two members that work for one another. An hour costs 121 euros with VAT. The town has a financial system if a test gives it one. */
abstract class HarnessBooks {
    static final long HOUR = 12_100;
    static final String NEW_IBAN = "NL91ABNA0417164300";
    static final LocalDate DAY = LocalDate.of(2027, 3, 1);

    final HarnessRegion region = new HarnessRegion();
    HarnessOrganisation town;
    HarnessOrganisation neighbour;
    HarnessDeal buying;
    HarnessDeal selling;

    void createRegion(Map<String, String> optionsOfTown) {
        region.create("waterdam", optionsOfTown);
        town = HarnessTerms.member(region, "waterdam");
        neighbour = HarnessTerms.member(region, "rivierstad");
        buying = deal(town, neighbour);
        selling = deal(neighbour, town);
    }

    HarnessDeal deal(HarnessOrganisation client, HarnessOrganisation supplier) {
        TermsBuilder terms = HarnessTerms.between(client, supplier).rate("Adviseur", HarnessDeal.HOUR);
        return HarnessDeal.signed(region, terms);
    }

    InvoiceId purchase(long hours) {
        return buying.billed(buying.hours(1, hours));
    }

    InvoiceId sale(long hours) {
        return selling.billed(selling.hours(1, hours));
    }

    /** A credit note on a purchase. */
    InvoiceId credit(InvoiceId invoice, long hours) {
        Hash work = region.query(new InvoiceOf(invoice))
                .orElseThrow()
                .works()
                .get(0)
                .work();
        WorkEntry billed = region.query(new WorkOf(work)).orElseThrow().entry();
        return buying.billed(buying.creditOn(billed, WorkItem.rate(0, hours * 100)));
    }

    static OwnBooks booksOf(HarnessOrganisation member) {
        return new OwnBooks(member.organisation());
    }

    static String ibanOf(HarnessOrganisation member) {
        return booksOf(member)
                .directory()
                .find(member.organisation().party())
                .orElseThrow()
                .iban();
    }

    static void changeAccount(HarnessOrganisation member) {
        Particulars old = TermsDesk.particulars("Gemeente " + member.id());
        member.carryOut(new ChangeParticulars(new Particulars(
                old.name(),
                old.street(),
                old.postcode(),
                old.city(),
                old.kind(),
                old.number(),
                old.vatNumber(),
                NEW_IBAN)));
    }

    static BalanceSheet sheet(HarnessOrganisation member) {
        return member.call(member.manager(), new ShowBalances(Optional.empty()));
    }

    /** Of the newest settlement. */
    static SettlementStage stage(HarnessOrganisation member) {
        return sheet(member).settlements().get(0).stage();
    }

    static String referenceOf(HarnessOrganisation member) {
        return sheet(member).settlements().get(0).reference();
    }

    /** Of one of a member's entries for its financial system. */
    static String referenceOf(HarnessOrganisation member, long entry) {
        return new BookEntries(booksOf(member)).withoutLines(entry).reference();
    }

    static PreparePayments payAll() {
        return new PreparePayments(List.of(), Optional.empty());
    }

    static PrepareNetting netWith(HarnessOrganisation other) {
        return new PrepareNetting(other.organisation().party(), Optional.empty());
    }

    static FetchTransferFile fetching(long settlement) {
        return new FetchTransferFile(settlement, PainVersion.V09, false);
    }

    static byte[] fetch(HarnessOrganisation member, long settlement) {
        return BooksDesk.bytesOf(member.call(member.manager(), fetching(settlement)));
    }

    static List<ReportOutcome> upload(HarnessOrganisation member, byte[] statement) {
        return member.call(member.manager(), importing(statement)).transfers().stream()
                .map(MatchedTransfer::outcome)
                .toList();
    }

    static ImportStatement importing(byte[] statement) {
        return new ImportStatement(Blob.of(Bytes.copyOf(statement)));
    }

    long paidBy(HarnessOrganisation member, InvoiceId id) {
        return region.query(new DuesOf(id))
                .orElseThrow()
                .reportedBy(member.organisation().party())
                .paid()
                .units();
    }

    static List<ReportOutcome> discrepancies(HarnessOrganisation member) {
        return sheet(member).discrepancies().stream()
                .map(open -> open.found().outcome())
                .toList();
    }
}
