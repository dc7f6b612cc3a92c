package org.tallystick.contracts.agreement;

import java.time.YearMonth;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contracts.agreement.InvoiceRecords.InvoiceOf;
import org.tallystick.contracts.agreement.InvoiceRecords.InvoiceRow;
import org.tallystick.contracts.agreement.InvoiceRecords.IssueInvoice;
import org.tallystick.contracts.agreement.TermsRecords.WorkTotals;
import org.tallystick.contracts.agreement.WorkRecords.AcknowledgeWork;
import org.tallystick.contracts.agreement.WorkRecords.AnnounceSilence;
import org.tallystick.contracts.agreement.WorkRecords.DecideWork;
import org.tallystick.contracts.agreement.WorkRecords.DisputeGround;
import org.tallystick.contracts.agreement.WorkRecords.Objection;
import org.tallystick.contracts.agreement.WorkRecords.PrepareWork;
import org.tallystick.contracts.agreement.WorkRecords.WorkDecision;
import org.tallystick.contracts.agreement.WorkRecords.WorkEntry;
import org.tallystick.contracts.agreement.WorkRecords.WorkItem;
import org.tallystick.contracts.agreement.WorkRecords.WorkList;
import org.tallystick.contracts.agreement.WorkRecords.WorkOf;
import org.tallystick.contracts.agreement.WorkRecords.WorkRow;
import org.tallystick.contracts.agreement.WorkRecords.WorkVerdict;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

/** An active agreement between the client and the supplier, and the steps of a work statement under it. */
abstract class WorkFixture extends PartiesFixture {
    /** What ten hours cost. */
    static final long TEN_HOURS = 85_550;

    static final Objection TOO_MANY = new Objection(DisputeGround.QUANTITY, Optional.of(hash("note")));

    DraftTerms terms;
    Hash agreement;

    @BeforeEach
    void agree() throws ContractRevert {
        begin(draft -> {});
    }

    /** Switches to a new agreement with modified terms. */
    void begin(Consumer<DraftTerms> change) throws ContractRevert {
        terms = draft().with(change);
        agreement = agree(terms);
    }

    static WorkTotals totals(long reserved, long accepted, long credited, long billed) {
        return new WorkTotals(Amount.of(reserved), Amount.of(accepted), Amount.of(credited), Amount.of(billed));
    }

    WorkTotals totals() throws ContractRevert {
        return agreement(agreement).totals();
    }

    /** A work statement under the active version, with unique line items. */
    WorkEntry entry(YearMonth period, String worker, WorkItem... items) throws ContractRevert {
        Hash lines = hash("lines " + nextNumber());
        int version = agreement(agreement).version();
        return new WorkEntry(
                agreement, version, period, hash(worker), List.of(items), lines, lines, Optional.empty(), List.of());
    }

    WorkEntry hours(YearMonth period, String worker, long hours) throws ContractRevert {
        return entry(period, worker, WorkItem.rate(0, hours * 100));
    }

    /** Ten hours in January. */
    WorkEntry hours(String worker) throws ContractRevert {
        return hours(JANUARY, worker, 10);
    }

    WorkEntry credit(Hash work, WorkItem... items) throws ContractRevert {
        WorkEntry of = work(work).entry();
        Hash lines = hash("lines " + nextNumber());
        return new WorkEntry(
                of.agreement(),
                of.version(),
                of.period(),
                of.subject(),
                List.of(items),
                lines,
                lines,
                Optional.of(work),
                List.of());
    }

    PrepareWork preparing(AccountId key, WorkEntry... entries) {
        return new PrepareWork(
                harness.sign(key, new WorkList(List.of(entries), nextNumber(), soon(), Optional.empty())));
    }

    DecideWork deciding(AccountId key, WorkDecision decision, Hash... works) throws ContractRevert {
        Amount total = Amount.ZERO;
        for (Hash id : works) {
            total = total.plus(work(id).amount());
        }
        Optional<Objection> objection = Optional.of(TOO_MANY).filter(unused -> decision == WorkDecision.DISPUTE);
        return new DecideWork(harness.sign(
                key,
                new WorkVerdict(decision, List.of(works), total, objection, nextNumber(), soon(), Optional.empty())));
    }

    Hash prepared(WorkEntry entry) throws ContractRevert {
        supplier.send(preparing(supplier.teamLead, entry));
        return entry.id();
    }

    Hash approve(Hash work) throws ContractRevert {
        supplier.send(deciding(supplier.manager, WorkDecision.APPROVE, work));
        return work;
    }

    Hash approved(WorkEntry entry) throws ContractRevert {
        return approve(prepared(entry));
    }

    Hash acknowledged(WorkEntry entry) throws ContractRevert {
        client.send(new AcknowledgeWork(List.of(approved(entry))));
        return entry.id();
    }

    Hash noticed(WorkEntry entry) throws ContractRevert {
        supplier.send(new AnnounceSilence(List.of(acknowledged(entry))));
        return entry.id();
    }

    Hash accept(Hash work) throws ContractRevert {
        client.send(deciding(client.manager, WorkDecision.ACCEPT, work));
        return work;
    }

    Hash accepted(WorkEntry entry) throws ContractRevert {
        return accept(approved(entry));
    }

    Hash billed(WorkEntry entry) throws ContractRevert {
        accepted(entry);
        issue(entry);
        return entry.id();
    }

    void issue(WorkEntry like) throws ContractRevert {
        harness.call(thirdParty, new IssueInvoice(like.agreement(), like.version(), like.period()));
    }

    void dispute(Hash work) throws ContractRevert {
        client.send(deciding(client.budgetHolder, WorkDecision.DISPUTE, work));
    }

    WorkRow work(Hash id) throws ContractRevert {
        return harness.query(new WorkOf(id)).orElseThrow();
    }

    InvoiceRow invoiceOf(Hash work) throws ContractRevert {
        return harness.query(new InvoiceOf(work(work).invoice().orElseThrow())).orElseThrow();
    }
}
