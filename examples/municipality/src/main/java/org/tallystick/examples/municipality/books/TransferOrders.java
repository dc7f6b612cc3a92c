package org.tallystick.examples.municipality.books;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.application.Operation;
import org.tallystick.application.Orders.Content;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.Orders.Note;
import org.tallystick.application.Orders.OrderKind;
import org.tallystick.application.Orders.Step;
import org.tallystick.application.WriteRequest;
import org.tallystick.contracts.agreement.InvoiceRecords.InvoiceOf;
import org.tallystick.contracts.agreement.InvoiceRecords.InvoiceRow;
import org.tallystick.contracts.agreement.InvoiceRecords.SettleInvoices;
import org.tallystick.contracts.agreement.InvoiceRecords.SettlementPlan;
import org.tallystick.contracts.agreement.InvoiceRecords.SettlementRow;
import org.tallystick.contracts.agreement.InvoiceRecords.UndoPayment;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.TermsRecords.PartyOf;
import org.tallystick.contracts.agreement.TermsRecords.PartyRow;
import org.tallystick.contracts.agreement.TermsRecords.TermsOf;
import org.tallystick.contracts.agreement.TermsRecords.TermsState;
import org.tallystick.contracts.agreement.WorkRecords.InvoiceId;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.books.OwnBooks.Settled;
import org.tallystick.examples.municipality.books.SettlementOperations.PrepareNetting;
import org.tallystick.examples.municipality.books.SettlementOperations.PreparePayments;
import org.tallystick.examples.municipality.books.SettlementOperations.PrepareUndo;
import org.tallystick.examples.municipality.books.SettlementOperations.SettlementStage;
import org.tallystick.examples.municipality.books.SettlementOperations.SignNetting;

/** Payment, netting and reversal orders, and the notes shown to their approver. */
final class TransferOrders {
    private static final int MAX_PAYEES = 200;

    private final OwnBooks books;
    private final SettlementViews views;
    private final OrderKind pay = Organisation.orderKind("pay-invoices").notes(this::describe);
    private final OrderKind net = Organisation.orderKind("net-invoices").notes(this::describe);
    private final OrderKind undo = Organisation.orderKind("undo-payment").notes(this::describe);

    TransferOrders(OwnBooks books) {
        this.books = books;
        this.views = new SettlementViews(books);
    }

    List<OrderKind> kinds() {
        return List.of(pay, net, undo);
    }

    /** Returns the calls of all open orders. */
    List<SettleInvoices> prepared() {
        return Stream.of(pay, net)
                .flatMap(kind -> books.kit().orders().open(kind).stream())
                .flatMap(order -> order.calls(SettleInvoices.class).stream())
                .toList();
    }

    Draft pay(PreparePayments operation, WriteRequest request) {
        SettlementPlans plans = SettlementPlans.of(books).until(operation.until());
        List<Step> steps = plans.counterparties().stream()
                .filter(payee -> operation.payees().isEmpty()
                        ? !isSuspended(payee)
                        : operation.payees().contains(payee))
                .flatMap(payee -> plans.payment(payee).stream())
                .limit(MAX_PAYEES)
                .map(plan -> {
                    Operation.require(!isSuspended(plan.payee()), "PayeeSuspended");
                    return Step.of(new SettleInvoices(books.party(), 0, plan));
                })
                .toList();
        Operation.require(!steps.isEmpty(), "NothingToPay");
        return request.prepare(pay, steps);
    }

    private boolean isSuspended(Party party) {
        return books.kit()
                .query(new PartyOf(party))
                .flatMap(PartyRow::suspended)
                .isPresent();
    }

    Draft propose(PrepareNetting operation, WriteRequest request) {
        SettlementPlan plan = SettlementPlans.of(books)
                .until(operation.until())
                .netting(operation.other())
                .orElseThrow(() -> Operation.rejection("NothingToNet"));
        boolean isProposed = books.unfinished().stream()
                .anyMatch(other -> other.row().state() == TermsState.PROPOSED
                        && other.plan().otherThan(books.party()).equals(operation.other())
                        && views.isPossible(other.plan()));
        Operation.require(!isProposed, "NettingProposed");
        return request.prepare(net, Step.of(new SettleInvoices(books.party(), 0, plan)));
    }

    Draft sign(SignNetting operation, WriteRequest request) {
        Settled proposal = books.getSettlement(operation.settlement());
        Operation.require(views.stageOf(proposal) == SettlementStage.TO_SIGN, "NettingNotOpen");
        return request.prepare(net, Step.of(new SettleInvoices(books.party(), proposal.number(), proposal.plan())));
    }

    Draft undo(PrepareUndo operation, WriteRequest request) {
        Party own = books.party();
        Payable payable =
                Payable.named(books, operation.reference().strip()).orElseThrow(() -> Operation.rejection("NotFound"));
        Optional<SettlementRow> row = payable.settled().map(Settled::row);
        Optional<SettlementRow> toRepeat = row.filter(found ->
                found.plan().payer().equals(own) && !found.plan().amount().isZero());
        Operation.require(toRepeat.isPresent() || !payable.paid(own).isZero(), "NothingToUndo");
        Operation.require(toRepeat.filter(found -> !found.received().isZero()).isEmpty(), "PayeeHasIt");
        int profile = toRepeat.map(
                        found -> books.directory().versionOf(found.plan().payee()))
                .orElse(0);
        int attempt = row.map(SettlementRow::attempt).orElse(0);
        return request.prepare(
                undo, Step.of(new UndoPayment(own, payable.due().id(), payable.paid(own), attempt, profile)));
    }

    private List<Note> describe(Content order) {
        List<Note> notes = new ArrayList<>();
        for (SettleInvoices call : order.calls(SettleInvoices.class)) {
            SettlementPlan plan = call.plan();
            describeTransfer(plan, plan.profile(), notes);
            String numbers = plan.invoices().stream().map(BookReferences::of).collect(Collectors.joining(", "));
            notes.add(Note.of(plan.netting() ? "books.nets" : "books.covers", "numbers", numbers));
            if (!order.summary().state().hasEnded() && order.summary().done() == 0 && !views.isPossible(plan)) {
                notes.add(Note.warning("books.overtaken"));
            }
            if (!order.summary().state().hasEnded()) {
                warnOfRefunds(plan, notes);
            }
        }
        for (UndoPayment call : order.calls(UndoPayment.class)) {
            Optional<Payable> payable = books.due(call.invoice()).map(due -> Payable.of(books, due));
            Optional<Settled> settled = payable.flatMap(Payable::settled);
            String reference = settled.map(books.references()::ofSettlement).orElse(BookReferences.of(call.invoice()));
            notes.add(Note.warning(
                    "books.undo", "reference", reference, "cents", call.amount().units()));
            settled.filter(found -> found.plan().payer().equals(books.party()))
                    .ifPresent(found -> describeTransfer(found.plan(), call.profile(), notes));
        }
        return notes;
    }

    /** A client could propose a netting that includes a credit note but omits the unpaid invoice. */
    private void warnOfRefunds(SettlementPlan plan, List<Note> notes) {
        plan.invoices().stream()
                .filter(id -> id.supplier().equals(books.party()))
                .flatMap(id -> books.due(id).flatMap(due -> due.row().credits()).stream())
                .filter(invoice -> !plan.invoices().contains(invoice) && !books.hasReceived(invoice))
                .distinct()
                .forEach(invoice -> notes.add(Note.warning("books.refundsUnpaid", "number", invoice.printed())));
    }

    /**
     * Returns the version of the payee's details on an invoice and, for a first payment, the version when the terms were
     * proposed.
     */
    private Stream<Integer> profilesOf(Party payee, InvoiceId id, InvoiceRow row, boolean isFirst) {
        int onInvoice = id.supplier().equals(payee) ? row.supplierProfile() : row.clientProfile();

        Instant proposed = books.kit()
                .query(new TermsOf(row.agreement(), row.version()))
                .orElseThrow()
                .consents()
                .get(0)
                .at();
        return Stream.of(onInvoice, isFirst ? books.directory().versionAt(payee, proposed) : onInvoice);
    }

    /**
     * Invoice fraud relies on changed bank accounts, so warn the approver of any different account on these invoices or used
     * earlier.
     */
    private void describeTransfer(SettlementPlan plan, int profile, List<Note> notes) {
        String payee = books.directory().nameOf(plan.payee());
        String payer = books.directory().nameOf(plan.payer());
        if (plan.amount().isZero()) {
            notes.add(Note.of("books.even", "payer", payer, "payee", payee));
            return;
        }
        String iban = books.accountOf(plan.payee(), profile);
        notes.add(Note.of(
                "books.transfer",
                "payer",
                payer,
                "payee",
                payee,
                "cents",
                plan.amount().units(),
                "iban",
                iban));
        Optional<Integer> lastPaid = books.lastPaidProfile(plan.payee());
        Stream<Integer> onInvoices = plan.invoices().stream()
                .flatMap(id -> books.kit().query(new InvoiceOf(id)).stream()
                        .flatMap(row -> profilesOf(plan.payee(), id, row, lastPaid.isEmpty())));
        Stream.concat(onInvoices, lastPaid.stream())
                .distinct()
                .map(version -> books.accountOf(plan.payee(), version))
                .filter(earlier -> !earlier.equals(iban))
                .findFirst()
                .ifPresent(earlier -> notes.add(Note.warning("books.accountChanged", "payee", payee, "iban", earlier)));
    }
}
