package org.tallystick.contracts.agreement;

import org.tallystick.codec.CanonicalWriter;
import org.tallystick.contracts.agreement.TermsRecords.AgreementTerms;
import org.tallystick.contracts.agreement.TermsRecords.Particulars;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.WorkRecords.ItemKind;
import org.tallystick.contracts.agreement.WorkRecords.WorkEntry;
import org.tallystick.contracts.agreement.WorkRecords.WorkRow;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/** The ids, commitments and counter keys of {@link Agreement}. Each has its own domain separator. */
final class AgreementHashes {
    private AgreementHashes() {}

    static Hash of(Particulars particulars, Hash salt) {
        return finish(writerFor("particulars")
                .hash(salt)
                .text(particulars.name())
                .text(particulars.street())
                .text(particulars.postcode())
                .text(particulars.city())
                .text(particulars.kind().name())
                .text(particulars.number())
                .text(particulars.vatNumber())
                .text(particulars.iban()));
    }

    static Hash of(AgreementTerms terms) {
        CanonicalWriter out = writerFor("terms")
                .text(terms.client().name())
                .text(terms.supplier().name())
                .i64(terms.firstDay().toEpochDay())
                .i64(terms.lastDay().toEpochDay())
                .text(terms.cycle().name())
                .i32(terms.rates().size());
        terms.rates().forEach(rate -> out.text(rate.toString()));
        out.i32(terms.milestones().size());
        terms.milestones().forEach(milestone -> out.i64(milestone.units()));
        return finish(out.i64(terms.maximum().units())
                .text(terms.vat().category().name())
                .text(terms.vat().percent().toString())
                .text(terms.indexing().percent().toString())
                .i32(terms.indexing().baseYear())
                .i64(terms.clientMandates().budgetHolder().units())
                .i64(terms.clientMandates().manager().units())
                .i64(terms.supplierMandates().budgetHolder().units())
                .i64(terms.supplierMandates().manager().units())
                .i32(terms.silence().days())
                .i64(terms.silence().maximum().units())
                .i32(terms.noticeDays())
                .i32(terms.paymentDays())
                .i32(terms.cutOffDays())
                .u8(terms.billAtOnce() ? 1 : 0)
                .i32(terms.minCases())
                .hash(terms.wording()));
    }

    static Hash of(WorkEntry entry) {
        CanonicalWriter out = ofPeriod("work", entry)
                .i32(entry.version())
                .hash(entry.subject())
                .i32(entry.items().size());
        entry.items()
                .forEach(item -> out.text(item.kind().name()).i32(item.index()).i64(item.hundredths()));
        out.hash(entry.lines()).hash(entry.dossier()).u8(entry.isCredit() ? 1 : 0);
        entry.credits().ifPresent(credited -> out.hash(credited));
        out.i32(entry.cases().size());
        entry.cases().forEach(billed -> out.hash(billed));
        return finish(out);
    }

    /** The slot that holds one work statement at a time: a subject in a period, a milestone, or the credit on a work statement. */
    static Hash slotOf(WorkEntry entry) {
        if (entry.isCredit()) {
            return finish(writerFor("credit").hash(entry.credits().orElseThrow()));
        } else if (!entry.items().isEmpty() && entry.items().get(0).kind() == ItemKind.MILESTONE) {
            return slotOfMilestone(entry.agreement(), entry.items().get(0).index());
        }
        return finish(ofPeriod("subject", entry).hash(entry.subject()));
    }

    static Hash slotOfMilestone(Hash agreement, int index) {
        return finish(writerFor("milestone").hash(agreement).i32(index));
    }

    /** The key of the member that has published an OIN or a KvK number; their lengths differ. */
    static Hash ownerKeyOf(Particulars particulars) {
        return finish(writerFor("number").text(particulars.number()));
    }

    /** The key of a host's external supplier that has, or had, an account. */
    static Hash ownerKeyOf(String host, AccountId key) {
        return finish(writerFor("key").text(host).hash(key.hash()));
    }

    /** Counter key for open proposals from one party to another. */
    static Hash proposals(Party by, Party to) {
        return finish(writerFor("proposals").text(by.name()).text(to.name()));
    }

    /** Counter key for a supplier's open work statements under an agreement. */
    static Hash openWorks(WorkRow work) {
        return finish(writerFor("open")
                .hash(work.entry().agreement())
                .text(work.supplier().name()));
    }

    /** Counter key for an agreement's accepted but uninvoiced work statements. */
    static Hash unbilledWorks(WorkEntry entry) {
        return finish(writerFor("unbilled").hash(entry.agreement()));
    }

    /** Counts the cents of a period that were accepted tacitly, or will be unless the client responds. */
    static Hash silentCents(WorkEntry entry) {
        return finish(ofPeriod("silence", entry));
    }

    /** Counts the cents of a period that one person has signed for a party. Credits have their own counter. */
    static Hash signedCents(WorkEntry entry, Party party, Hash person) {
        return finish(ofPeriod(entry.isCredit() ? "signed credits" : "signed work", entry)
                .text(party.name())
                .hash(person));
    }

    /** Key that stores the number (plus one) of the member that acknowledged a work statement. */
    static Hash acknowledger(Hash work) {
        return finish(writerFor("acknowledger").hash(work));
    }

    /** Key that stores the number (plus one) of a work statement's client, if a clerk outside that member acknowledged it. */
    static Hash representedClient(Hash work) {
        return finish(writerFor("represented").hash(work));
    }

    /** Key of a flag that is set to 1 once a party has signed terms as a ledger member. */
    static Hash signedAsMember(Party party) {
        return finish(writerFor("signed-as-member").text(party.name()));
    }

    /** Counter key for a supplier's invoices and credit notes in a year. */
    static Hash series(Party supplier, int year) {
        return finish(writerFor("series").text(supplier.name()).i32(year));
    }

    static CanonicalWriter writerFor(String purpose) {
        return new CanonicalWriter(256).text("tallystick/agreement/" + purpose);
    }

    static Hash finish(CanonicalWriter out) {
        return Sha256.hash(out.toBytes());
    }

    private static CanonicalWriter ofPeriod(String purpose, WorkEntry entry) {
        return writerFor(purpose)
                .hash(entry.agreement())
                .i32(entry.period().getYear())
                .i32(entry.period().getMonthValue());
    }
}
