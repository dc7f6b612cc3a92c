package org.tallystick.contracts.agreement;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contracts.agreement.InvoiceRecords.BookPosting;
import org.tallystick.contracts.agreement.InvoiceRecords.BooksOf;
import org.tallystick.contracts.agreement.InvoiceRecords.DuesOf;
import org.tallystick.contracts.agreement.InvoiceRecords.InvoiceDues;
import org.tallystick.contracts.agreement.InvoiceRecords.NotePayment;
import org.tallystick.contracts.agreement.InvoiceRecords.PostingOf;
import org.tallystick.contracts.agreement.WorkRecords.InvoiceId;
import org.tallystick.contracts.agreement.WorkRecords.WorkItem;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

/** Invoices to book and to pay. */
abstract class BooksFixture extends WorkFixture {
    /** An invoice for ten hours. */
    InvoiceId invoice() throws ContractRevert {
        return work(billed(hours("worker " + nextNumber()))).invoice().orElseThrow();
    }

    InvoiceId creditNote(InvoiceId invoice, long hours) throws ContractRevert {
        Hash billed = harness.query(new InvoiceRecords.InvoiceOf(invoice))
                .orElseThrow()
                .works()
                .get(0)
                .work();
        return work(accepted(credit(billed, WorkItem.rate(0, hours * 100))))
                .invoice()
                .orElseThrow();
    }

    InvoiceDues dues(InvoiceId id) throws ContractRevert {
        return harness.query(new DuesOf(id)).orElseThrow();
    }

    long gross(InvoiceId id) throws ContractRevert {
        return dues(id).gross().units();
    }

    NotePayment payment(MemberFixture member, InvoiceId id, long cents) throws ContractRevert {
        Hash mark = hash("entry " + nextNumber());
        LocalDate day = LocalDate.of(2027, 3, 9);
        return new NotePayment(member.party, id, dues(id).settlement(), Amount.of(cents), day, mark, false);
    }

    void pay(MemberFixture member, InvoiceId id, long cents) throws ContractRevert {
        member.send(payment(member, id, cents));
    }

    List<BookPosting> postings(MemberFixture member) throws ContractRevert {
        List<BookPosting> all = new ArrayList<>();
        for (long number = 1; number <= harness.query(new BooksOf(member.party)).last(); number++) {
            all.add(harness.query(new PostingOf(member.party, number)).orElseThrow());
        }
        return all;
    }
}
