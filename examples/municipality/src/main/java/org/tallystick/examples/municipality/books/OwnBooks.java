package org.tallystick.examples.municipality.books;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.application.Kit;
import org.tallystick.application.Operation;
import org.tallystick.contracts.agreement.InvoiceRecords.BookPosting;
import org.tallystick.contracts.agreement.InvoiceRecords.BookProgress;
import org.tallystick.contracts.agreement.InvoiceRecords.BooksOf;
import org.tallystick.contracts.agreement.InvoiceRecords.DuesOf;
import org.tallystick.contracts.agreement.InvoiceRecords.InvoiceDues;
import org.tallystick.contracts.agreement.InvoiceRecords.PostingOf;
import org.tallystick.contracts.agreement.InvoiceRecords.SettlementOf;
import org.tallystick.contracts.agreement.InvoiceRecords.SettlementPlan;
import org.tallystick.contracts.agreement.InvoiceRecords.SettlementRow;
import org.tallystick.contracts.agreement.TermsRecords.Particulars;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.WorkRecords.InvoiceId;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.parties.PartyDirectory;

/** Queries this organisation's accounting data on the ledger. Thread-safe; methods block. */
record OwnBooks(Organisation organisation) {
    private static final String DUES = "select supplier_name, year_, number from ledger_agreement_dues where ";
    private static final String OF_EITHER_SIDE = "(client_name = ? or supplier_name = ?)";
    private static final String BY_AGE = " order by pay_by, supplier_name, year_, number";
    private static final String SETTLEMENTS = "select id from ledger_agreement_settlements where ";
    private static final int MAX_LISTED = 2_000;

    /** An invoice or a credit note. */
    record Due(InvoiceId id, InvoiceDues row) {
        Party otherThan(Party party) {
            return row.client().equals(party) ? id.supplier() : row.client();
        }
    }

    /** A settlement with its number. */
    record Settled(long number, SettlementRow row) {
        SettlementPlan plan() {
            return row.plan();
        }
    }

    Party party() {
        return organisation.party();
    }

    Kit kit() {
        return organisation.kit();
    }

    BookReferences references() {
        return new BookReferences(kit().ledger().chainId(), party());
    }

    PartyDirectory directory() {
        return new PartyDirectory(organisation);
    }

    BookProgress progress() {
        return kit().query(new BooksOf(party()));
    }

    BookPosting posting(long number) {
        return kit().query(new PostingOf(party(), number)).orElseThrow(() -> Operation.rejection("NotFound"));
    }

    List<Long> setAside() {
        return kit().lists()
                .select(
                        "select number from ledger_agreement_aside where party_name = ? order by number limit "
                                + MAX_LISTED,
                        row -> row.getLong(1),
                        party().name());
    }

    /** Also returns empty if the document is between other parties. */
    Optional<Due> due(InvoiceId id) {
        return kit().query(new DuesOf(id))
                .filter(row -> row.client().equals(party()) || id.supplier().equals(party()))
                .map(row -> new Due(id, row));
    }

    /** Returns the oldest documents that are neither in a settlement nor recorded as paid by this organisation. */
    List<Due> unsettled() {
        String unpaid = "settlement = 0 and %1$s_name = ? and (%1$s_word_paid = 0 or %1$s_word_paid < gross)";
        // Each list has its own limit, so old sales cannot crowd out a purchase or its credit note.
        return Stream.of(
                        dues(unpaid.formatted("client"), party().name()),
                        dues(unpaid.formatted("supplier"), party().name()),
                        unsettledCredits())
                .flatMap(List::stream)
                .distinct()
                .toList();
    }

    /** Returns the credit notes not yet fully deducted by, or refunded to, the client. */
    List<Due> unsettledCredits() {
        String open = " and settlement = 0 and credits_number is not null and client_word_paid < gross";
        return dues(OF_EITHER_SIDE + open, party().name(), party().name());
    }

    /** Returns whether this organisation has reported one of its invoices as received in full. */
    boolean hasReceived(InvoiceId invoice) {
        return due(invoice)
                .filter(due -> due.row().supplierWord().paid().equals(due.row().gross()))
                .isPresent();
    }

    List<Due> numbered(int year, int number) {
        return dues(OF_EITHER_SIDE + " and year_ = ? and number = ?", party().name(), party().name(), year, number);
    }

    private List<Due> dues(String condition, Object... arguments) {
        return kit()
                .lists()
                .select(
                        DUES + condition + BY_AGE + " limit " + MAX_LISTED,
                        row -> new InvoiceId(new Party(row.getString(1)), row.getInt(2), row.getInt(3)),
                        arguments)
                .stream()
                .flatMap(id -> due(id).stream())
                .toList();
    }

    /** Also returns empty if the settlement is between other parties. */
    Optional<Settled> settlement(long number) {
        return kit().query(new SettlementOf(number))
                .filter(row ->
                        row.plan().payer().equals(party()) || row.plan().payee().equals(party()))
                .map(row -> new Settled(number, row));
    }

    Settled getSettlement(long number) {
        return settlement(number).orElseThrow(() -> Operation.rejection("NotFound"));
    }

    /** Returns proposals, and transfers that this organisation has not recorded as complete. */
    List<Settled> unfinished() {
        String condition =
                "state <> 'DECLINED' and ((plan_payer_name = ? and (state = 'PROPOSED' or paid < plan_amount))"
                        + " or (plan_payee_name = ? and (state = 'PROPOSED' or received < plan_amount)))";
        return settlements(condition + " order by id", MAX_LISTED, party().name(), party().name());
    }

    List<Settled> newestSettlements(int max) {
        return settlements(
                "plan_payer_name = ? or plan_payee_name = ? order by id desc", max, party().name(), party().name());
    }

    /** Returns the settlements this organisation must pay under the order with the given id prefix. */
    List<Settled> orderedBy(String hex) {
        String condition = "plan_payer_name = ? and state = 'SIGNED' and plan_amount > 0 and order_ like ? order by id";
        return settlements(condition, MAX_LISTED, party().name(), hex + "%");
    }

    /** Returns the version of the payee's details used in this organisation's last debited transfer to that payee. */
    Optional<Integer> lastPaidProfile(Party payee) {
        String condition = "plan_payer_name = ? and plan_payee_name = ? and paid > 0 order by id desc";
        return settlements(condition, 1, party().name(), payee.name()).stream()
                .map(last -> last.plan().profile())
                .findFirst();
    }

    private List<Settled> settlements(String condition, int max, Object... arguments) {
        return kit()
                .lists()
                .select(SETTLEMENTS + condition + " limit " + max, row -> row.getLong(1), arguments)
                .stream()
                .map(this::getSettlement)
                .toList();
    }

    /** Whether an account appears in any version of a party's details. */
    boolean hasAccount(Party party, String iban) {
        return IntStream.rangeClosed(1, directory().versionOf(party))
                .anyMatch(version -> accountOf(party, version).equals(iban));
    }

    /** Returns an empty string if that version has been erased. */
    String accountOf(Party party, int version) {
        return directory().find(party, version).map(Particulars::iban).orElse("");
    }
}
