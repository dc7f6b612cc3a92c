package org.tallystick.examples.municipality.invoices;

import java.time.YearMonth;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.application.Secrets;
import org.tallystick.contracts.agreement.InvoiceRecords.NotePayment;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.WorkRecords.DecideWork;
import org.tallystick.contracts.agreement.WorkRecords.DisputeGround;
import org.tallystick.contracts.agreement.WorkRecords.InvoiceId;
import org.tallystick.contracts.agreement.WorkRecords.Objection;
import org.tallystick.contracts.agreement.WorkRecords.PrepareWork;
import org.tallystick.contracts.agreement.WorkRecords.WorkDecision;
import org.tallystick.contracts.agreement.WorkRecords.WorkEntry;
import org.tallystick.contracts.agreement.WorkRecords.WorkItem;
import org.tallystick.contracts.agreement.WorkRecords.WorkList;
import org.tallystick.contracts.agreement.WorkRecords.WorkOf;
import org.tallystick.contracts.agreement.WorkRecords.WorkRow;
import org.tallystick.contracts.agreement.WorkRecords.WorkVerdict;
import org.tallystick.examples.municipality.HarnessOrganisation;
import org.tallystick.examples.municipality.HarnessRegion;
import org.tallystick.examples.municipality.agreements.AgreementOperations.OfferedTerms;
import org.tallystick.examples.municipality.agreements.HarnessTerms;
import org.tallystick.examples.municipality.demo.TermsBuilder;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

/**
 * A signed agreement on a {@link HarnessRegion}, whose statements go straight to the contract. They have no lines, so the client's
 * tasks must not run while one is open.
 */
public record HarnessDeal(
        HarnessRegion region, HarnessOrganisation client, HarnessOrganisation supplier, OfferedTerms offer) {
    /** The price of the first rate of {@link #terms}, so that ten hours are 1,000 euros. */
    public static final long HOUR = 10_000;

    /** Terms of Waterdam as the client and Rivierstad as the supplier, for 2027 and 2028. */
    public static TermsBuilder terms(HarnessRegion region) {
        return HarnessTerms.between(HarnessTerms.member(region, "waterdam"), HarnessTerms.member(region, "rivierstad"))
                .rate("Beleidsadviseur", HOUR);
    }

    /** Has both members sign. */
    public static HarnessDeal signed(HarnessRegion region, TermsBuilder terms) {
        OfferedTerms offer = terms.build();
        HarnessOrganisation client = region.organisation(offer.terms().client().name());
        HarnessOrganisation supplier =
                region.organisation(offer.terms().supplier().name());
        return new HarnessDeal(region, client, supplier, HarnessTerms.agree(offer, client, supplier));
    }

    /** The id of the agreement. */
    public Hash id() {
        return offer.agreement();
    }

    /** A statement of a worker who has no other. */
    public WorkEntry entry(YearMonth period, WorkItem... items) {
        return entry(period, Optional.empty(), items);
    }

    /** The same for whole hours of the first rate in a month of 2027. */
    public WorkEntry hours(int month, long hours) {
        return entry(YearMonth.of(2027, month), WorkItem.rate(0, hours * 100));
    }

    /** A credit on a billed statement. */
    public WorkEntry creditOn(WorkEntry billed, WorkItem... items) {
        return entry(billed.period(), Optional.of(billed.id()), items);
    }

    private WorkEntry entry(YearMonth period, Optional<Hash> credits, WorkItem... items) {
        Hash unique = Secrets.random();
        return new WorkEntry(id(), offer.version(), period, unique, List.of(items), unique, unique, credits, List.of());
    }

    /** A person of the supplier prepares statements. */
    public void prepare(AccountId person, WorkEntry... entries) {
        supplier.clerk()
                .call(new PrepareWork(region.sign(
                        person, (number, end, submitter) -> new WorkList(List.of(entries), number, end, submitter))));
    }

    /** The team lead prepares the entries, and a budget holder approves them. */
    public void approved(WorkEntry... entries) {
        prepare(supplier.teamLead(), entries);
        decide(supplier, WorkDecision.APPROVE, entries);
    }

    /** Prepares and approves the entries, then accepts them as one of the client's budget holders. */
    public void accepted(WorkEntry... entries) {
        approved(entries);
        decide(client, WorkDecision.ACCEPT, entries);
    }

    /** The same, and the supplier's service bills. Returns the invoice or credit note of the first. */
    public InvoiceId billed(WorkEntry... entries) {
        accepted(entries);
        runBilling();
        return work(entries[0]).invoice().orElseThrow();
    }

    /** Signs a decision as the given side's first budget holder. */
    public void decide(HarnessOrganisation side, WorkDecision decision, WorkEntry... entries) {
        List<Hash> ids = Stream.of(entries).map(WorkEntry::id).toList();
        Amount total = Stream.of(entries).map(entry -> work(entry).amount()).reduce(Amount.ZERO, Amount::plus);
        Optional<Objection> objection = decision == WorkDecision.DISPUTE
                ? Optional.of(new Objection(DisputeGround.QUANTITY, Optional.empty()))
                : Optional.empty();
        side.clerk()
                .call(new DecideWork(region.sign(
                        side.budgetHolder(0),
                        (number, end, submitter) ->
                                new WorkVerdict(decision, ids, total, objection, number, end, submitter))));
    }

    /** Runs the supplier's task for billing once. */
    public void runBilling() {
        new BillingTask(supplier.organisation()).run(supplier.clerk());
    }

    /** A side notes that it has paid or received cents of an invoice. */
    public void notePayment(HarnessOrganisation side, InvoiceId invoice, long cents) {
        Party party = side.organisation().party();
        side.clerk().call(new NotePayment(party, invoice, 0, Amount.of(cents), region.today(), Secrets.random(), true));
    }

    /** Returns the current state of a work statement. */
    public WorkRow work(WorkEntry entry) {
        return region.query(new WorkOf(entry.id())).orElseThrow();
    }
}
