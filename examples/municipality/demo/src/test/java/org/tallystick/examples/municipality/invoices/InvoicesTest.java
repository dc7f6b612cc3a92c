package org.tallystick.examples.municipality.invoices;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.application.Operation;
import org.tallystick.contracts.agreement.TermsRecords.Cycle;
import org.tallystick.contracts.agreement.TermsRecords.Particulars;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.TermsRecords.VatCategory;
import org.tallystick.contracts.agreement.WorkRecords.InvoiceId;
import org.tallystick.contracts.agreement.WorkRecords.WorkEntry;
import org.tallystick.contracts.agreement.WorkRecords.WorkItem;
import org.tallystick.examples.municipality.HarnessOrganisation;
import org.tallystick.examples.municipality.HarnessRegion;
import org.tallystick.examples.municipality.agreements.AgreementOperations.OfferedTerms;
import org.tallystick.examples.municipality.agreements.HarnessTerms;
import org.tallystick.examples.municipality.agreements.Wording.Codes;
import org.tallystick.examples.municipality.agreements.Wording.RateName;
import org.tallystick.examples.municipality.agreements.Wording.Unit;
import org.tallystick.examples.municipality.demo.TermsBuilder;
import org.tallystick.examples.municipality.demo.TermsDesk;
import org.tallystick.examples.municipality.demo.story.InvoiceCheck;
import org.tallystick.examples.municipality.invoices.InvoiceDocument.InvoiceItem;
import org.tallystick.examples.municipality.invoices.InvoiceDocument.References;
import org.tallystick.examples.municipality.invoices.InvoiceOperations.DownloadInvoice;
import org.tallystick.examples.municipality.invoices.InvoiceOperations.ListInvoices;
import org.tallystick.examples.municipality.invoices.InvoiceOperations.ProveInvoice;
import org.tallystick.examples.municipality.invoices.InvoiceOperations.ShowInvoice;
import org.tallystick.examples.municipality.invoices.UblWriter.Profile;
import org.tallystick.examples.municipality.parties.PartiesPart.ChangeParticulars;
import org.tallystick.examples.municipality.suppliers.HarnessSupplier;
import org.tallystick.model.Decimal;

class InvoicesTest {
    private static final YearMonth FEBRUARY = YearMonth.of(2027, 2);

    private final HarnessRegion region = new HarnessRegion();

    private static Invoices at(HarnessOrganisation node) {
        return new Invoices(node.organisation());
    }

    private static Particulars movedTo(Particulars old, String street) {
        return new Particulars(
                old.name(),
                street,
                old.postcode(),
                old.city(),
                old.kind(),
                old.number(),
                old.vatNumber(),
                "NL91ABNA0417164300");
    }

    @Test
    void anInvoiceSaysWhatWasAgreedAndAccepted() {
        HarnessDeal deal = HarnessDeal.signed(region, HarnessDeal.terms(region).milestone("Eindrapport", 250_000));
        InvoiceId id =
                deal.billed(deal.entry(FEBRUARY, WorkItem.rate(0, 725)), deal.entry(FEBRUARY, WorkItem.milestone(0)));

        InvoiceDocument invoice = at(deal.client()).document(id);

        assertThat(invoice.number()).isEqualTo("2027-00001");
        assertThat(invoice.paymentReference()).matches("2027-00001-[0-9A-F]{6}");
        assertThat(invoice.dates())
                .hasToString("Dates[issued=2027-03-01, due=2027-03-31, first=2027-02-01, last=2027-02-28]");
        assertThat(invoice.seller().name()).isEqualTo("Gemeente rivierstad");
        assertThat(invoice.buyer().name()).isEqualTo("Gemeente waterdam");
        assertThat(invoice.references())
                .isEqualTo(new References(deal.id().toHex(), 1, "Inleen van personeel", "KS100200", "43510 / 610"));
        assertThat(invoice.lines())
                .containsExactlyInAnyOrder(
                        new InvoiceItem("Beleidsadviseur", "HUR", 725, 10_000, 0, 72_500),
                        new InvoiceItem("Eindrapport", "C62", 100, 250_000, 0, 250_000));
        assertThat(invoice.total()).isEqualTo(390_225);
    }

    @Test
    void bothNodesWriteTheSameBytesWhateverChangesLater() {
        HarnessDeal deal = HarnessDeal.signed(region, HarnessDeal.terms(region));
        InvoiceId id = deal.billed(deal.hours(2, 10));
        byte[] first = at(deal.supplier()).xml(id);

        deal.supplier()
                .carryOut(new ChangeParticulars(movedTo(TermsDesk.particulars("Gemeente rivierstad"), "Dijk 2")));
        deal.client().carryOut(new ChangeParticulars(movedTo(TermsDesk.particulars("Gemeente waterdam"), "Dam 3")));
        OfferedTerms amended = TermsBuilder.after(deal.offer())
                .titleAndDescription("Anders", "")
                .price(0, 1)
                .build();
        HarnessTerms.agree(amended, deal.client(), deal.supplier());
        region.advanceTo(LocalDate.of(2030, 1, 1));
        deal.client().setAway(true);

        assertThat(at(deal.supplier()).xml(id)).isEqualTo(first);
        assertThat(at(deal.client()).xml(id)).isEqualTo(first);
    }

    @Test
    void creditsThatAddUpToALineAreValidAlthoughOneIsACentOff() {
        HarnessDeal deal = HarnessDeal.signed(region, HarnessDeal.terms(region).price(0, 8_733));
        WorkEntry work = deal.hours(2, 1);
        deal.billed(work);

        InvoiceId first = deal.billed(deal.creditOn(work, WorkItem.rate(0, 50)));
        InvoiceId second = deal.billed(deal.creditOn(work, WorkItem.rate(0, 50)));

        Invoices invoices = at(deal.client());
        assertThat(invoices.document(second).credits()).contains("2027-00001");
        assertThat(invoices.document(second).lines())
                .containsExactly(new InvoiceItem("Beleidsadviseur", "HUR", 50, 8_733, -1, 4_366));
        assertThat(InvoiceCheck.faults(invoices.xml(first))).isEmpty();
        assertThat(InvoiceCheck.faults(invoices.xml(second))).isEmpty();
    }

    @Test
    void aThirdOrganisationGetsNothingOfAnInvoice() {
        HarnessDeal deal = HarnessDeal.signed(region, HarnessDeal.terms(region));
        InvoiceId id = deal.billed(deal.hours(2, 10));
        HarnessOrganisation third = HarnessTerms.member(region, "zandvliet");
        HarnessSupplier thirdParty =
                HarnessSupplier.registered(region, deal.client(), "Kok").admitted();

        for (Operation<?> operation : List.<Operation<?>>of(
                new ShowInvoice(id), new DownloadInvoice(id, Profile.PEPPOL), new ProveInvoice(id, 0))) {
            third.rejects("NoInvoice", third.budgetHolder(0), operation);
            deal.client().rejects("NoInvoice", thirdParty.key(), operation);
            deal.client().rejects("NotAllowed", region.account("passer-by"), operation);
        }
        assertThat(thirdParty
                        .call(new ListInvoices(Optional.empty(), Optional.of(deal.id()), false))
                        .invoices())
                .isEmpty();
    }

    @Test
    void aFileNameHasNothingOfAPath() {
        assertThat(Invoices.fileName(new InvoiceId(Party.outside("den haag", 17), 2027, 12)))
                .isEqualTo("den_haag_17-2027-00012");
    }

    @Test
    @Tag("slow")
    void invoicesAndCreditNotesUnderRandomTermsPassAllChecks() {
        for (int seed = 0; seed < 20; seed++) {
            Random random = new Random(seed);
            HarnessDeal deal = HarnessDeal.signed(
                    region, randomTerms(random, VatCategory.values()[seed % VatCategory.values().length]));
            WorkEntry[] entries = IntStream.rangeClosed(0, random.nextInt(6))
                    .mapToObj(worker -> deal.entry(
                            YearMonth.of(2027, 1),
                            WorkItem.rate(0, 100 + random.nextInt(2_000)),
                            WorkItem.rate(1, 1 + random.nextInt(9_000))))
                    .toArray(WorkEntry[]::new);
            InvoiceId invoice = deal.billed(entries);
            InvoiceId credit = deal.billed(deal.creditOn(entries[0], WorkItem.rate(0, 1 + random.nextInt(100))));

            for (InvoiceId id : List.of(invoice, credit)) {
                assertThat(InvoiceCheck.faults(at(deal.client()).xml(id)))
                        .as("seed %d, %s", seed, id)
                        .isEmpty();
            }
        }
    }

    private TermsBuilder randomTerms(Random random, VatCategory category) {
        int percent = category == VatCategory.S ? List.of(9, 21).get(random.nextInt(2)) : 0;
        RateName second = new RateName("Reis & <verblijf>", Unit.values()[random.nextInt(Unit.values().length)]);
        TermsBuilder terms = HarnessDeal.terms(region)
                .term(LocalDate.of(2025 + random.nextInt(3), 1, 1 + random.nextInt(28)), LocalDate.of(2028, 6, 30))
                .price(0, 100 + random.nextInt(15_000))
                .rate(second, Decimal.of(1 + random.nextInt(999), 2))
                .periods(Cycle.values()[random.nextInt(2)], true)
                .vat(category, percent, category == VatCategory.E ? "Artikel 11 Wet OB" : "")
                .indexing(random.nextInt(6) + "." + random.nextInt(100))
                .days(30, random.nextInt(61), 31);
        return random.nextBoolean() ? terms : terms.codes(Codes.NONE, Codes.NONE, "");
    }
}
