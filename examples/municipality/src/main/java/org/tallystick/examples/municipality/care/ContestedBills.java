package org.tallystick.examples.municipality.care;

import java.util.List;
import java.util.stream.Stream;
import org.tallystick.application.Clerk;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Kit;
import org.tallystick.contracts.agreement.CareRecords.CareKey;
import org.tallystick.contracts.agreement.CareRecords.CaseOf;
import org.tallystick.contracts.agreement.CareRecords.FileNotice;
import org.tallystick.contracts.agreement.CareRecords.NoticeAge;
import org.tallystick.contracts.agreement.WorkRecords.WorkRow;
import org.tallystick.examples.municipality.care.CareBill.CareLine;
import org.tallystick.model.Hash;

/**
 * Tells the insurer that a mother has contested a phone of a case that is on a work statement. The report is a notice on the
 * ledger, so the care organisation cannot withdraw it. Only the two parties can tell which case it is about.
 */
public final class ContestedBills {
    private static final String NEWEST_REPORTS = """
            select supplier, id from ledger_agreement_notices where id like ? and supplier in (
              select terms_supplier_name from ledger_agreement_versions
              where terms_min_cases > 0 and state = 'SIGNED' and ? in (terms_client_name, terms_supplier_name)
            ) order by value_ desc limit 1000""";

    private final Kit kit;
    private final BilledCare billed;

    /** A work statement with a contested case, and this node's copy of its lines. */
    record ContestedBill(WorkRow work, Version<CareBill> lines) {}

    /** Creates a stateless, thread-safe view for the kit's organisation. */
    public ContestedBills(Kit kit) {
        this.kit = kit;
        this.billed = new BilledCare(kit);
    }

    /** Reports a case if it is contested and on a work statement. Idempotent. Reverts while the contract is paused. */
    void report(CareCase care, Clerk clerk) {
        CareKey notice = new CareKey(
                kit.organisation(),
                CareHashes.contest(care.ids().salt(), care.ids().onLedger()));
        if (care.consent().isContested() && !billed.standingOf(care).standing().isEmpty() && !isFiled(notice)) {
            clerk.call(new FileNotice(notice));
        }
    }

    /** Files the reports that a pause, a crash or a concurrent work statement has left out. */
    void reportAll(Clerk clerk) {
        Clerk.forEach(new CareCases(kit).with(CareCase.CONTESTED, true), kept -> report(kept.now(), clerk));
    }

    boolean isContested(String supplier, CareLine line) {
        return isFiled(new CareKey(supplier, line.contestNotice()));
    }

    private boolean isFiled(CareKey notice) {
        return !kit.query(new NoticeAge(notice, kit.now())).isZero();
    }

    /** Returns the bills that await a credit, whether this organisation is their insurer or their supplier. */
    List<ContestedBill> uncredited() {
        return kit
                .lists()
                .select(
                        NEWEST_REPORTS,
                        row -> new CareKey(row.getString(1), Hash.fromHex(row.getString(2))),
                        CareHashes.CONTEST_PREFIX + "%",
                        kit.organisation())
                .stream()
                .flatMap(notice -> kit.dossiers().lookup(CareBill.BY_CONTEST_NOTICE, notice).stream()
                        .flatMap(bill -> standingWith(bill, notice)))
                .distinct()
                .toList();
    }

    private Stream<ContestedBill> standingWith(Version<CareBill> bill, CareKey notice) {
        return bill.value().lines().stream()
                .filter(line -> line.contestNotice().equals(notice.id()))
                .flatMap(line ->
                        kit.query(new CaseOf(new CareKey(notice.supplier(), line.careCase()))).standing().stream())
                .map(billing -> billed.work(billing.work()))
                .filter(work -> work.entry().lines().equals(bill.value().commitment()))
                .map(work -> new ContestedBill(work, bill));
    }

    /** Returns the work statements with a contested case that are not credited, disputed or withdrawn. May block. */
    public List<WorkRow> uncreditedWork() {
        return uncredited().stream().map(ContestedBill::work).distinct().toList();
    }
}
