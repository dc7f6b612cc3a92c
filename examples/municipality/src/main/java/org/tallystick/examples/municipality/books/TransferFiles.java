package org.tallystick.examples.municipality.books;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Dossiers.Kind;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Operation;
import org.tallystick.application.WriteRequest;
import org.tallystick.contract.Blob;
import org.tallystick.contracts.agreement.InvoiceRecords.SettlementPlan;
import org.tallystick.contracts.agreement.TermsRecords.Particulars;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.TermsRecords.PartyOf;
import org.tallystick.contracts.agreement.TermsRecords.PartyRow;
import org.tallystick.contracts.agreement.WorkRecords.InvoiceId;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.books.OwnBooks.Settled;
import org.tallystick.examples.municipality.books.SettlementOperations.FetchTransferFile;
import org.tallystick.examples.municipality.books.SettlementOperations.TransferFile;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.officefiles.bank.Iban;
import org.tallystick.officefiles.bank.PaymentFile;
import org.tallystick.officefiles.bank.PaymentFile.Credit;
import org.tallystick.officefiles.bank.PaymentFile.Debtor;

/**
 * Generates an order's payment file. The first download freezes its transfers and date. Later downloads have the same id and
 * transfers, so a bank accepts only one copy.
 */
record TransferFiles(OwnBooks books) {
    /** Records that a file was downloaded. One per order. */
    record TransferHandout(List<Long> settlements) {
        static final Kind<TransferHandout> KIND = Kind.of(TransferHandout.class).listed();
    }

    Optional<Version<TransferHandout>> handoutOf(Hash order) {
        return books.organisation().dossiers().find(idOf(order), TransferHandout.class);
    }

    /** Returns the settlements in the file of the order with this id prefix, except those moved to a later order. */
    List<Settled> handedOut(String order) {
        return books.orderedBy(order).stream().filter(this::isHandedOut).toList();
    }

    boolean isHandedOut(Settled settled) {
        return handoutOf(settled.row().order())
                .filter(handout -> handout.value().settlements().contains(settled.number()))
                .isPresent();
    }

    /**
     * Returns whether the transfer may be included in a file: neither side has recorded a payment, and the approved account is
     * still the payee's. A transfer that banks would reject is excluded, so that it does not block the others.
     */
    boolean mayBeSent(Settled settled) {
        Party payee = settled.plan().payee();
        PartyRow present = books.kit().query(new PartyOf(payee)).orElseThrow();
        String approved = books.accountOf(payee, settled.plan().profile());
        return settled.row().paid().isZero()
                && settled.row().received().isZero()
                && present.suspended().isEmpty()
                && Iban.check(approved).isEmpty()
                && settled.plan().amount().units() <= PaymentFile.MAX_CENTS
                && approved.equals(books.accountOf(payee, present.version()));
    }

    TransferFile download(FetchTransferFile operation, WriteRequest request) {
        Settled requested = books.getSettlement(operation.settlement());
        Hash order = requested.row().order();
        boolean isRunning = books.kit()
                .orders()
                .summary(order)
                .filter(found -> !found.state().hasEnded())
                .isPresent();
        Operation.require(!isRunning, "OrderStillRuns");
        List<Settled> ordered = books.orderedBy(order.toHex());
        Operation.require(ordered.stream().anyMatch(one -> one.number() == requested.number()), "NothingToTransfer");
        List<Settled> sendable = ordered.stream().filter(this::mayBeSent).toList();
        List<Long> numbers = sendable.stream().map(Settled::number).toList();
        Operation.require(numbers.contains(requested.number()), "FileOutdated");

        Optional<Version<TransferHandout>> earlier = handoutOf(order);
        if (earlier.isPresent()) {
            List<Long> fixed = earlier.get().value().settlements();
            Operation.require(numbers.containsAll(fixed) && fixed.contains(requested.number()), "FileOutdated");
            Operation.require(operation.again(), "FileFetchedBefore");
        }
        Version<TransferHandout> handout =
                earlier.orElseGet(() -> request.file(Edit.create(idOf(order), new TransferHandout(numbers))));
        List<Credit> credits = sendable.stream()
                .filter(one -> handout.value().settlements().contains(one.number()))
                .map(this::creditOf)
                .toList();
        LocalDate execution = PaymentFile.businessDayFrom(Town.day(handout.at()).plusDays(1));
        PaymentFile file =
                new PaymentFile(BookReferences.ofFile(order), handout.at(), execution, debtorAt(handout.at()), credits);
        return new TransferFile(file.id() + ".xml", Blob.of(Bytes.wrap(file.toXml(operation.version()))));
    }

    private Hash idOf(Hash order) {
        return books.references().hash("handout", order.toHex());
    }

    private Debtor debtorAt(Instant moment) {
        Particulars own = books.directory().findAt(books.party(), moment).orElseThrow();
        return new Debtor(own.name(), new Iban(own.iban()), "", own.street(), own.postcode(), own.city(), "NL");
    }

    /** The reference comes first, because banks truncate long texts. */
    private Credit creditOf(Settled settled) {
        SettlementPlan plan = settled.plan();
        Particulars payee = books.directory().get(plan.payee(), plan.profile());
        String numbers = plan.invoices().stream().map(InvoiceId::printed).collect(Collectors.joining(" "));
        return new Credit(
                books.references().ofTransfer(settled),
                payee.name(),
                new Iban(payee.iban()),
                plan.amount().units(),
                books.references().ofSettlement(settled) + " " + (plan.netting() ? "verrekening" : numbers));
    }
}
