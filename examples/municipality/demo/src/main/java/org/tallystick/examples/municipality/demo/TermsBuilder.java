package org.tallystick.examples.municipality.demo;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tallystick.application.Secrets;
import org.tallystick.contracts.agreement.TermsRecords.AgreementTerms;
import org.tallystick.contracts.agreement.TermsRecords.Cycle;
import org.tallystick.contracts.agreement.TermsRecords.Indexing;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.TermsRecords.SigningLimits;
import org.tallystick.contracts.agreement.TermsRecords.Silence;
import org.tallystick.contracts.agreement.TermsRecords.Vat;
import org.tallystick.contracts.agreement.TermsRecords.VatCategory;
import org.tallystick.examples.municipality.agreements.AgreementOperations.OfferedTerms;
import org.tallystick.examples.municipality.agreements.Wording;
import org.tallystick.examples.municipality.agreements.Wording.Codes;
import org.tallystick.examples.municipality.agreements.Wording.RateName;
import org.tallystick.model.Amount;
import org.tallystick.model.Decimal;
import org.tallystick.model.Hash;

/**
 * Builder for agreement terms. Amounts are in cents. Defaults: monthly periods, no prices, a maximum of €100,000, 21% VAT, no
 * indexing, mandates up to the maximum, no acceptance by silence, 30 days' notice, 30 days to pay, a cut-off after 31 days, and
 * immediate billing. Not thread-safe.
 */
public final class TermsBuilder {
    private final List<Decimal> rates = new ArrayList<>();
    private final List<RateName> rateNames = new ArrayList<>();
    private final List<Amount> milestones = new ArrayList<>();
    private final List<String> milestoneNames = new ArrayList<>();
    private Optional<Hash> agreement = Optional.empty();
    private int version = 1;
    private Hash secret = Secrets.random();
    private Party client;
    private Party supplier;
    private LocalDate firstDay;
    private LocalDate lastDay;
    private String title = "Inleen van personeel";
    private String description = "";
    private Cycle cycle = Cycle.MONTH;
    private Amount maximum = Amount.of(10_000_000);
    private Vat vat = new Vat(VatCategory.S, Decimal.of(21));
    private String exemption = "";
    private Indexing indexing = Indexing.NONE;
    private Optional<SigningLimits> clientMandates = Optional.empty();
    private Optional<SigningLimits> supplierMandates = Optional.empty();
    private Silence silence = Silence.NEVER;
    private int noticeDays = 30;
    private int paymentDays = 30;
    private int cutOffDays = 31;
    private boolean billAtOnce = true;
    private int minCases;
    private Codes clientCodes = new Codes("43510", "610");
    private Codes supplierCodes = new Codes("83510", "720");
    private String routing = "KS100200";

    /** Creates a builder for a new agreement. */
    public TermsBuilder(Party client, Party supplier, LocalDate firstDay, LocalDate lastDay) {
        this.client = client;
        this.supplier = supplier;
        this.firstDay = firstDay;
        this.lastDay = lastDay;
    }

    /** Creates a builder for the next version, prefilled from a signed version. */
    public static TermsBuilder after(OfferedTerms signed) {
        AgreementTerms terms = signed.terms();
        TermsBuilder next = new TermsBuilder(terms.client(), terms.supplier(), terms.firstDay(), terms.lastDay());
        next.agreement = Optional.of(signed.agreement());
        next.version = signed.version() + 1;
        next.copyTerms(terms);
        next.copyWording(signed.wording());
        return next;
    }

    private void copyTerms(AgreementTerms terms) {
        rates.addAll(terms.rates());
        milestones.addAll(terms.milestones());
        cycle = terms.cycle();
        maximum = terms.maximum();
        vat = terms.vat();
        indexing = terms.indexing();
        clientMandates = Optional.of(terms.clientMandates());
        supplierMandates = Optional.of(terms.supplierMandates());
        silence = terms.silence();
        days(terms.noticeDays(), terms.paymentDays(), terms.cutOffDays());
        billAtOnce = terms.billAtOnce();
        minCases = terms.minCases();
    }

    private void copyWording(Wording wording) {
        secret = wording.secret();
        rateNames.addAll(wording.rates());
        milestoneNames.addAll(wording.milestones());
        titleAndDescription(wording.title(), wording.description());
        codes(wording.client(), wording.supplier(), wording.routing());
        exemption = wording.exemption();
    }

    /** Replaces the parties, for a transfer. */
    public TermsBuilder parties(Party nextClient, Party nextSupplier) {
        client = nextClient;
        supplier = nextSupplier;
        return this;
    }

    /** Another term. */
    public TermsBuilder term(LocalDate first, LocalDate last) {
        firstDay = first;
        lastDay = last;
        return this;
    }

    /** Sets the title and description. */
    public TermsBuilder titleAndDescription(String nextTitle, String nextDescription) {
        title = nextTitle;
        description = nextDescription;
        return this;
    }

    /** Adds an hourly rate. */
    public TermsBuilder rate(String name, long cents) {
        return rate(new RateName(name, Wording.Unit.HOUR), Decimal.of(cents, 2));
    }

    /** Adds a rate in euros. */
    public TermsBuilder rate(RateName name, Decimal euros) {
        rateNames.add(name);
        rates.add(euros);
        return this;
    }

    /** Changes the price of the rate at a zero-based index. */
    public TermsBuilder price(int rate, long cents) {
        rates.set(rate, Decimal.of(cents, 2));
        return this;
    }

    /** Adds a milestone. */
    public TermsBuilder milestone(String name, long cents) {
        milestoneNames.add(name);
        milestones.add(Amount.of(cents));
        return this;
    }

    /** Sets the maximum total value of the work. */
    public TermsBuilder maximum(long cents) {
        maximum = Amount.of(cents);
        return this;
    }

    /** Sets the period length, and whether accepted work is billed immediately instead of at period end. */
    public TermsBuilder periods(Cycle length, boolean isBilledAtOnce) {
        cycle = length;
        billAtOnce = isBilledAtOnce;
        return this;
    }

    /** Sets the VAT. The reason is empty for {@code S} and {@code Z}, and required for {@code E}. */
    public TermsBuilder vat(VatCategory category, int percent, String reason) {
        vat = new Vat(category, Decimal.of(percent));
        exemption = reason;
        return this;
    }

    /** Sets the annual percentage increase after the first calendar year, such as {@code "2.5"}. */
    public TermsBuilder indexing(String percent) {
        indexing = new Indexing(Decimal.parse(percent), firstDay.getYear());
        return this;
    }

    /** Sets the same signing limits for both sides. */
    public TermsBuilder mandates(long budgetHolder, long manager) {
        clientMandates = Optional.of(new SigningLimits(Amount.of(budgetHolder), Amount.of(manager)));
        supplierMandates = clientMandates;
        return this;
    }

    /** Sets the days until acceptance by silence, and its maximum amount per period. */
    public TermsBuilder silence(int days, long cents) {
        silence = new Silence(days, Amount.of(cents));
        return this;
    }

    /** Sets the notice period, the payment term and the cut-off after 31 December, all in days. */
    public TermsBuilder days(int notice, int payment, int cutOff) {
        noticeDays = notice;
        paymentDays = payment;
        cutOffDays = cutOff;
        return this;
    }

    /** Makes this a care agreement, with the minimum number of cases per work statement. */
    public TermsBuilder care(int cases) {
        minCases = cases;
        return this;
    }

    /** Sets both sides' accounting codes and the client's routing number. */
    public TermsBuilder codes(Codes ofClient, Codes ofSupplier, String routingNumber) {
        clientCodes = ofClient;
        supplierCodes = ofSupplier;
        routing = routingNumber;
        return this;
    }

    /** Builds an offer with a fresh salt, so each call returns a different one. Reuse the result to retry a failed step. */
    public OfferedTerms build() {
        return build(new Wording(
                Secrets.random(),
                secret,
                title,
                description,
                rateNames,
                milestoneNames,
                clientCodes,
                supplierCodes,
                routing,
                exemption));
    }

    /** Builds these numeric terms with the given wording. */
    public OfferedTerms build(Wording wording) {
        SigningLimits unlimited = new SigningLimits(maximum, maximum);
        AgreementTerms terms = new AgreementTerms(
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
                clientMandates.orElse(unlimited),
                supplierMandates.orElse(unlimited),
                silence,
                noticeDays,
                paymentDays,
                cutOffDays,
                billAtOnce,
                minCases,
                wording.commitment());
        return new OfferedTerms(agreement.orElse(terms.hash()), version, terms, wording);
    }
}
