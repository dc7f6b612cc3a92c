package org.tallystick.examples.municipality.statements;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.YearMonth;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.tallystick.application.Secrets;
import org.tallystick.contract.Signed;
import org.tallystick.contracts.agreement.TermsRecords.AgreementTerms;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.WorkRecords.DisputeGround;
import org.tallystick.contracts.agreement.WorkRecords.Objection;
import org.tallystick.contracts.agreement.WorkRecords.WorkDecision;
import org.tallystick.contracts.agreement.WorkRecords.WorkEntry;
import org.tallystick.contracts.agreement.WorkRecords.WorkList;
import org.tallystick.contracts.agreement.WorkRecords.WorkOf;
import org.tallystick.contracts.agreement.WorkRecords.WorkRow;
import org.tallystick.contracts.agreement.WorkRecords.WorkState;
import org.tallystick.contracts.agreement.WorkRecords.WorkVerdict;
import org.tallystick.examples.municipality.HarnessOrganisation;
import org.tallystick.examples.municipality.HarnessRegion;
import org.tallystick.examples.municipality.agreements.AgreementOperations.OfferedTerms;
import org.tallystick.examples.municipality.agreements.HarnessTerms;
import org.tallystick.examples.municipality.agreements.Wording;
import org.tallystick.examples.municipality.agreements.Wording.RateName;
import org.tallystick.examples.municipality.demo.TermsBuilder;
import org.tallystick.examples.municipality.statements.WorkOperations.DecideStatements;
import org.tallystick.examples.municipality.statements.WorkOperations.DraftTyped;
import org.tallystick.examples.municipality.statements.WorkOperations.ListWork;
import org.tallystick.examples.municipality.statements.WorkOperations.PrepareStatements;
import org.tallystick.examples.municipality.statements.WorkOperations.ShowWorkPeriod;
import org.tallystick.examples.municipality.statements.WorkOperations.TypedLine;
import org.tallystick.examples.municipality.statements.WorkViews.ShownWork;
import org.tallystick.examples.municipality.statements.WorkViews.WorkBatch;
import org.tallystick.examples.municipality.statements.WorkViews.WorkDraft;
import org.tallystick.examples.municipality.statements.WorkViews.WorkPeriodView;
import org.tallystick.examples.municipality.statements.WorkViews.WorkRemark;
import org.tallystick.examples.municipality.statements.WorkViews.WorkTask;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Decimal;
import org.tallystick.model.Hash;

/**
 * An agreement on a {@link HarnessRegion} under which the village works for the town, with the steps of its statements. An adviser
 * costs €80 an hour, a clerk €50, a van €0.23 a kilometre, and the report €2,000.
 */
public final class HarnessWork {
    /** The last completed period when the region starts. */
    public static final YearMonth FEBRUARY = YearMonth.of(2027, 2);

    final HarnessRegion region;
    final HarnessOrganisation client;
    final HarnessOrganisation supplier;
    final OfferedTerms offer;
    final Hash agreement;

    /** With the usual terms. */
    HarnessWork() {
        this(terms -> terms);
    }

    HarnessWork(UnaryOperator<TermsBuilder> changes) {
        this(new HarnessRegion(), "village", changes);
    }

    /** Another agreement of the town, in any region and with any supplier. */
    public HarnessWork(HarnessRegion region, String supplierId, UnaryOperator<TermsBuilder> changes) {
        this.region = region;
        this.client = HarnessTerms.member(region, "town");
        this.supplier = HarnessTerms.member(region, supplierId);
        this.offer = HarnessTerms.agree(
                changes.apply(priced(HarnessTerms.between(client, supplier))).build(), client, supplier);
        this.agreement = offer.agreement();
    }

    static TermsBuilder priced(TermsBuilder terms) {
        return terms.rate("Adviser", 8_000)
                .rate("Clerk", 5_000)
                .rate(new RateName("Van", Wording.Unit.KILOMETRE), Decimal.parse("0.23"))
                .milestone("Report", 200_000);
    }

    /** Rows such as {@code Anna;Adviser;1-2-2027;7:30}, numbered from 1. */
    public static List<TypedLine> rows(String... typed) {
        return IntStream.range(0, typed.length)
                .mapToObj(i -> {
                    String[] cells = typed[i].split(";", -1);
                    return new TypedLine(i + 1, cells[0], cells[1], cells[2], cells[3]);
                })
                .toList();
    }

    static List<WorkFinding> findings(List<WorkRemark> remarks) {
        return remarks.stream().map(WorkRemark::finding).toList();
    }

    /** What the supplier's team lead would prepare for February. */
    WorkDraft draft(String... typed) {
        return supplier.call(supplier.teamLead(), new DraftTyped(agreement, FEBRUARY, rows(typed)));
    }

    PrepareStatements signed(AccountId person, WorkBatch batch) {
        return new PrepareStatements(batch.lines(), list(person, batch.entries()));
    }

    Signed<WorkList> list(AccountId person, List<WorkEntry> entries) {
        return region.sign(person, (number, end, submitter) -> new WorkList(entries, number, end, submitter));
    }

    List<Hash> prepare(WorkDraft draft) {
        assertThat(draft.batches()).as("the batches of %s", draft.remarks()).isNotEmpty();
        return draft.batches().stream()
                .flatMap(batch -> supplier.call(supplier.teamLead(), signed(supplier.teamLead(), batch)).stream())
                .toList();
    }

    /** The supplier's team lead prepares rows for February. */
    public List<Hash> prepare(String... typed) {
        return prepare(draft(typed));
    }

    /** Its manager approves them too. */
    public List<Hash> approved(String... typed) {
        return approve(prepare(typed));
    }

    List<Hash> approve(List<Hash> works) {
        supplier.call(supplier.manager(), verdict(supplier.manager(), WorkDecision.APPROVE, works));
        return works;
    }

    /** The client's manager accepts. */
    public List<Hash> accept(List<Hash> works) {
        client.call(client.manager(), verdict(client.manager(), WorkDecision.ACCEPT, works));
        return works;
    }

    /** Both sides sign, and the services run until the invoice is made. */
    public List<Hash> billed(String... typed) {
        List<Hash> works = accept(approved(typed));
        region.settle();
        return works;
    }

    DecideStatements verdict(AccountId person, WorkDecision decision, List<Hash> works) {
        return new DecideStatements(sign(person, decision, works, Optional.empty()), Optional.empty());
    }

    DecideStatements dispute(List<Hash> works, DisputeGround ground, String words) {
        Optional<WorkNote> note =
                Optional.of(new WorkNote(Secrets.random(), words)).filter(given -> !words.isEmpty());
        Objection objection = new Objection(ground, note.map(WorkNote::commitment));
        return new DecideStatements(sign(client.manager(), WorkDecision.DISPUTE, works, Optional.of(objection)), note);
    }

    private Signed<WorkVerdict> sign(
            AccountId person, WorkDecision decision, List<Hash> works, Optional<Objection> objection) {
        Amount total = Amount.of(
                works.stream().mapToLong(id -> row(id).amount().units()).sum());
        return region.sign(
                person,
                (number, end, submitter) -> new WorkVerdict(decision, works, total, objection, number, end, submitter));
    }

    WorkRow row(Hash id) {
        return region.query(new WorkOf(id)).orElseThrow();
    }

    List<WorkState> states(List<Hash> works) {
        return works.stream().map(id -> row(id).state()).toList();
    }

    WorkPeriodView period(HarnessOrganisation at, AccountId person) {
        return at.call(person, new ShowWorkPeriod(agreement, FEBRUARY));
    }

    /** A statement as the manager of one side sees it. */
    ShownWork shown(HarnessOrganisation at, Hash id) {
        return period(at, at.manager()).works().stream()
                .filter(work -> work.id().equals(id))
                .findFirst()
                .orElseThrow();
    }

    List<WorkTask> tasks(HarnessOrganisation at, AccountId person) {
        return at.call(person, new ListWork(Optional.empty())).tasks();
    }

    WorkBasis basis() {
        return basisOf(offer);
    }

    static WorkBasis basisOf(OfferedTerms offer) {
        AgreementTerms terms = offer.terms();
        return new WorkBasis(
                offer.agreement(), offer.version(), terms, offer.wording(), terms.firstDay(), terms.lastDay());
    }

    /** The same terms without a ledger. */
    static WorkBasis unsigned(UnaryOperator<TermsBuilder> changes) {
        return basisOf(changes.apply(priced(HarnessTerms.between(new Party("town"), new Party("village"))))
                .build());
    }
}
