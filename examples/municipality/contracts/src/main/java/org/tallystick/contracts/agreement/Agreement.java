package org.tallystick.contracts.agreement;

import java.time.Instant;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.RecordGroups;
import org.tallystick.contract.StateMap;
import org.tallystick.contracts.agreement.CareRecords.CareKey;
import org.tallystick.contracts.agreement.CareRecords.CaseOf;
import org.tallystick.contracts.agreement.CareRecords.CaseRow;
import org.tallystick.contracts.agreement.CareRecords.FileConsents;
import org.tallystick.contracts.agreement.CareRecords.FileNotice;
import org.tallystick.contracts.agreement.CareRecords.FileWord;
import org.tallystick.contracts.agreement.CareRecords.MidwifeOf;
import org.tallystick.contracts.agreement.CareRecords.NoticeAge;
import org.tallystick.contracts.agreement.InvoiceRecords.AccrueYear;
import org.tallystick.contracts.agreement.InvoiceRecords.BookPosting;
import org.tallystick.contracts.agreement.InvoiceRecords.BookProgress;
import org.tallystick.contracts.agreement.InvoiceRecords.BooksOf;
import org.tallystick.contracts.agreement.InvoiceRecords.DeclineNetting;
import org.tallystick.contracts.agreement.InvoiceRecords.DuesOf;
import org.tallystick.contracts.agreement.InvoiceRecords.InvoiceDues;
import org.tallystick.contracts.agreement.InvoiceRecords.InvoiceEvidence;
import org.tallystick.contracts.agreement.InvoiceRecords.InvoiceOf;
import org.tallystick.contracts.agreement.InvoiceRecords.InvoiceRow;
import org.tallystick.contracts.agreement.InvoiceRecords.IssueInvoice;
import org.tallystick.contracts.agreement.InvoiceRecords.MarkedPayment;
import org.tallystick.contracts.agreement.InvoiceRecords.NoteBooked;
import org.tallystick.contracts.agreement.InvoiceRecords.NoteDelivery;
import org.tallystick.contracts.agreement.InvoiceRecords.NotePayment;
import org.tallystick.contracts.agreement.InvoiceRecords.PostingId;
import org.tallystick.contracts.agreement.InvoiceRecords.PostingOf;
import org.tallystick.contracts.agreement.InvoiceRecords.SettleInvoices;
import org.tallystick.contracts.agreement.InvoiceRecords.SettlementOf;
import org.tallystick.contracts.agreement.InvoiceRecords.SettlementRow;
import org.tallystick.contracts.agreement.InvoiceRecords.UndoPayment;
import org.tallystick.contracts.agreement.TermsRecords.AdmitSupplier;
import org.tallystick.contracts.agreement.TermsRecords.AgreementOf;
import org.tallystick.contracts.agreement.TermsRecords.AgreementRow;
import org.tallystick.contracts.agreement.TermsRecords.BudgetYear;
import org.tallystick.contracts.agreement.TermsRecords.DeclineTerms;
import org.tallystick.contracts.agreement.TermsRecords.EndAgreement;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.TermsRecords.PartyOf;
import org.tallystick.contracts.agreement.TermsRecords.PartyRow;
import org.tallystick.contracts.agreement.TermsRecords.ProfileId;
import org.tallystick.contracts.agreement.TermsRecords.ProfileOf;
import org.tallystick.contracts.agreement.TermsRecords.ProfileRow;
import org.tallystick.contracts.agreement.TermsRecords.ProposeTerms;
import org.tallystick.contracts.agreement.TermsRecords.PublishParticulars;
import org.tallystick.contracts.agreement.TermsRecords.ReinstateSupplier;
import org.tallystick.contracts.agreement.TermsRecords.RelaySupplier;
import org.tallystick.contracts.agreement.TermsRecords.SetYearBudget;
import org.tallystick.contracts.agreement.TermsRecords.SignTerms;
import org.tallystick.contracts.agreement.TermsRecords.SupplierWithKey;
import org.tallystick.contracts.agreement.TermsRecords.SuspendSupplier;
import org.tallystick.contracts.agreement.TermsRecords.TermsId;
import org.tallystick.contracts.agreement.TermsRecords.TermsOf;
import org.tallystick.contracts.agreement.TermsRecords.TermsVersion;
import org.tallystick.contracts.agreement.TermsRecords.YearBudget;
import org.tallystick.contracts.agreement.TermsRecords.YearBudgetOf;
import org.tallystick.contracts.agreement.WorkRecords.AcceptBySilence;
import org.tallystick.contracts.agreement.WorkRecords.AcknowledgeWork;
import org.tallystick.contracts.agreement.WorkRecords.AnnounceSilence;
import org.tallystick.contracts.agreement.WorkRecords.DecideWork;
import org.tallystick.contracts.agreement.WorkRecords.ErrandsOf;
import org.tallystick.contracts.agreement.WorkRecords.InvoiceId;
import org.tallystick.contracts.agreement.WorkRecords.PostponeSilence;
import org.tallystick.contracts.agreement.WorkRecords.PrepareWork;
import org.tallystick.contracts.agreement.WorkRecords.RejectLines;
import org.tallystick.contracts.agreement.WorkRecords.TimeStopped;
import org.tallystick.contracts.agreement.WorkRecords.WorkInPlaceOf;
import org.tallystick.contracts.agreement.WorkRecords.WorkOf;
import org.tallystick.contracts.agreement.WorkRecords.WorkRow;
import org.tallystick.model.Hash;

/**
 * A smart contract for agreements with automatic invoicing. Two parties sign the terms and each work statement, and the
 * contract generates the invoices. It stores numbers and commitments, and no text about people.
 *
 * <p>The records are defined in {@link TermsRecords}, {@link WorkRecords}, {@link InvoiceRecords} and {@link CareRecords}.
 *
 * <p>A member's name is the scope of all its roles. Requires the contracts {@code access} and {@code approvals}. Stateless and
 * thread-safe.
 */
@RecordGroups({TermsRecords.class, WorkRecords.class, InvoiceRecords.class, CareRecords.class})
public final class Agreement extends RecordContract {
    /** The role of the office that can legally bind a member. Valid only in an order; its amount caps a maximum or budget. */
    public static final String SIGNATORY = "signatory";

    /** The role for service keys. It can relay, acknowledge and suspend, but never create or redirect a debt. */
    public static final String CLERK = "clerk";

    /** A staff role that prepares work statements, and signs them up to its mandate in the terms. */
    public static final String BUDGET_HOLDER = "budget-holder";

    /** A second staff role, with a separate mandate. */
    public static final String MANAGER = "manager";

    /** A staff role that only prepares and withdraws work statements. */
    public static final String TEAM_LEAD = "team-lead";

    /** Version 1. */
    public Agreement() {
        super("agreement", 1);
        labels("en", AgreementEnglish.LABELS);
        labels("nl", AgreementDutch.LABELS);
        AgreementTables tables = createTables();
        Signatories signatories = new Signatories(tables);
        CareRules care = createCareRules(tables);
        BookTables bookTables = createBookTables(tables);
        BookRules books = new BookRules(bookTables);
        WorkStatementStore works = new WorkStatementStore(tables);
        InvoiceRules invoices = new InvoiceRules(tables, works, books);
        TacitAcceptanceRules silence = new TacitAcceptanceRules(tables, works);
        registerParties(new PartyRules(tables));
        registerTerms(new TermsRules(tables, signatories, new AmendmentCheck(tables), works));
        registerWork(new WorkRules(tables, signatories, works, invoices, care), silence);
        voidCall(IssueInvoice.class, invoices::issue);
        query(InvoiceEvidence.class, invoices::evidence);
        query(ErrandsOf.class, new DueCallFinder(tables, silence)::due);
        registerLookups(tables);
        registerBooks(bookTables, books, new SettlementRules(bookTables));
    }

    /** The order of the tables is part of the encoding. */
    private AgreementTables createTables() {
        StateMap<Hash, WorkRow> works = table("works", Hash.class, WorkRow.class);
        return new AgreementTables(
                works,
                index(works, "value.entry.agreement", "value.state", "value.entry.period", "value.entry.version"),
                index(works, "value.host", "value.state", "value.due"),
                unorderedTable("parties", Party.class, PartyRow.class),
                unorderedTable("profiles", ProfileId.class, ProfileRow.class),
                unorderedTable("holders", Hash.class, Party.class),
                unorderedTable("budgets", BudgetYear.class, YearBudget.class),
                unorderedTable("agreements", Hash.class, AgreementRow.class),
                unorderedTable("versions", TermsId.class, TermsVersion.class),
                unorderedTable("places", Hash.class, AgreementTables.WorkPlace.class),
                unorderedTable("invoices", InvoiceId.class, InvoiceRow.class),
                unorderedTable("counters", Hash.class, Long.class));
    }

    private BookTables createBookTables(AgreementTables tables) {
        return new BookTables(
                tables,
                unorderedTable("dues", InvoiceId.class, InvoiceDues.class),
                unorderedTable("settlements", Long.class, SettlementRow.class),
                unorderedTable("postings", PostingId.class, BookPosting.class),
                unorderedTable("aside", PostingId.class, Boolean.class),
                unorderedTable("books", Party.class, BookProgress.class),
                unorderedTable("payments", Hash.class, NotePayment.class));
    }

    private void registerBooks(BookTables tables, BookRules books, SettlementRules settlements) {
        voidCall(NoteBooked.class, books::noteBooked);
        voidCall(NoteDelivery.class, books::noteDelivery);
        voidCall(AccrueYear.class, books::accrue);
        voidCall(SettleInvoices.class, settlements::settle);
        voidCall(DeclineNetting.class, settlements::decline);
        voidCall(NotePayment.class, settlements::notePayment);
        voidCall(UndoPayment.class, settlements::undoPayment);
        query(DuesOf.class, (of, state) -> tables.dues().get(state, of.invoice()));
        query(SettlementOf.class, (of, state) -> tables.settlements().get(state, of.settlement()));
        query(PostingOf.class, (of, state) -> tables.postings().get(state, new PostingId(of.party(), of.number())));
        query(BooksOf.class, (of, state) -> tables.progress(state, of.party()));
        query(
                MarkedPayment.class,
                (of, state) -> tables.payments().get(state, BookTables.paymentKey(of.party(), of.mark())));
    }

    private void registerParties(PartyRules parties) {
        voidCall(PublishParticulars.class, parties::publish);
        voidCall(SetYearBudget.class, parties::setBudget);
        voidCall(AdmitSupplier.class, parties::admit);
        voidCall(SuspendSupplier.class, parties::suspend);
        voidCall(ReinstateSupplier.class, parties::reinstate);
        query(SupplierWithKey.class, parties::supplierWithKey);
    }

    private void registerTerms(TermsRules terms) {
        voidCall(ProposeTerms.class, terms::propose);
        voidCall(SignTerms.class, terms::asMember);
        voidCall(DeclineTerms.class, terms::asMember);
        voidCall(EndAgreement.class, terms::asMember);
        voidCall(RelaySupplier.class, terms::asOutsideSupplier);
    }

    private void registerWork(WorkRules work, TacitAcceptanceRules silence) {
        voidCall(PrepareWork.class, work::prepare);
        voidCall(DecideWork.class, work::decide);
        voidCall(AcknowledgeWork.class, silence::acknowledge);
        voidCall(RejectLines.class, silence::rejectLines);
        voidCall(AnnounceSilence.class, silence::announce);
        voidCall(AcceptBySilence.class, silence::accept);
        voidCall(PostponeSilence.class, silence::postpone);
    }

    private CareRules createCareRules(AgreementTables tables) {
        CareRules care = new CareRules(
                tables,
                unorderedTable("cases", CareKey.class, CaseRow.class),
                unorderedTable("words", CareKey.class, Hash.class),
                unorderedTable("notices", CareKey.class, Instant.class));
        voidCall(FileConsents.class, care::fileConsents);
        voidCall(FileWord.class, care::fileAttestation);
        voidCall(FileNotice.class, care::fileNotice);
        query(CaseOf.class, care::standingOf);
        query(MidwifeOf.class, (of, state) -> care.words().get(state, of.word()));
        query(NoticeAge.class, care::ageOf);
        return care;
    }

    private void registerLookups(AgreementTables tables) {
        query(PartyOf.class, (of, state) -> tables.parties().get(state, of.party()));
        query(ProfileOf.class, (of, state) -> tables.profiles().get(state, new ProfileId(of.party(), of.version())));
        query(YearBudgetOf.class, (of, state) -> tables.budgets().get(state, new BudgetYear(of.party(), of.year())));
        query(AgreementOf.class, (of, state) -> tables.agreements().get(state, of.agreement()));
        query(TermsOf.class, (of, state) -> tables.versions().get(state, new TermsId(of.agreement(), of.version())));
        query(WorkOf.class, (of, state) -> tables.works().get(state, of.work()));
        query(WorkInPlaceOf.class, (of, state) -> tables.slot(state, of.entry()).map(place -> place.work()));
        query(TimeStopped.class, (of, state) -> state.stoppedFor(of.now()));
        query(InvoiceOf.class, (of, state) -> tables.invoices().get(state, of.invoice()));
    }
}
