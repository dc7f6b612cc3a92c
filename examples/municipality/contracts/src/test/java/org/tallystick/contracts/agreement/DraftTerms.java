package org.tallystick.contracts.agreement;

import java.time.LocalDate;
import java.util.List;
import java.util.function.Consumer;
import org.tallystick.contracts.agreement.TermsRecords.AgreementTerms;
import org.tallystick.contracts.agreement.TermsRecords.Cycle;
import org.tallystick.contracts.agreement.TermsRecords.Indexing;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.TermsRecords.SigningLimits;
import org.tallystick.contracts.agreement.TermsRecords.Silence;
import org.tallystick.contracts.agreement.TermsRecords.Vat;
import org.tallystick.contracts.agreement.TermsRecords.VatCategory;
import org.tallystick.model.Amount;
import org.tallystick.model.Decimal;
import org.tallystick.model.Hash;

/** Terms for a test to change: a year of hours at 85.55 and kilometres at 0.23, two milestones, and 21 percent VAT. */
final class DraftTerms {
    Party client;
    Party supplier;
    LocalDate firstDay = LocalDate.of(2027, 1, 1);
    LocalDate lastDay = LocalDate.of(2027, 12, 31);
    Cycle cycle = Cycle.MONTH;
    List<Decimal> rates = List.of(Decimal.parse("85.55"), Decimal.parse("0.23"));
    List<Amount> milestones = List.of(Amount.of(100_000), Amount.of(50_000));
    Amount maximum = Amount.of(5_000_000);
    Vat vat = new Vat(VatCategory.S, Decimal.of(21));
    Indexing indexing = Indexing.NONE;
    SigningLimits clientMandates = new SigningLimits(Amount.of(1_000_000), Amount.of(10_000_000));
    SigningLimits supplierMandates = clientMandates;
    Silence silence = new Silence(14, Amount.of(200_000));
    int noticeDays = 30;
    int paymentDays = 30;
    int cutOffDays = 20;
    boolean billAtOnce = true;
    int minCases;
    Hash wording = Hash.ZERO;

    DraftTerms(Party client, Party supplier) {
        this.client = client;
        this.supplier = supplier;
    }

    DraftTerms with(Consumer<DraftTerms> change) {
        change.accept(this);
        return this;
    }

    AgreementTerms terms() {
        return new AgreementTerms(
                client,
                supplier,
                firstDay,
                lastDay,
                cycle,
                rates,
                milestones,
                maximum,
                vat,
                indexing,
                clientMandates,
                supplierMandates,
                silence,
                noticeDays,
                paymentDays,
                cutOffDays,
                billAtOnce,
                minCases,
                wording);
    }
}
