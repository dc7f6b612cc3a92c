package org.tallystick.examples.municipality.payouts;

import java.util.List;
import java.util.Optional;
import org.tallystick.application.Dossiers;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Dossiers.Index;
import org.tallystick.application.Dossiers.Kind;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Orders.SignedBy;
import org.tallystick.application.Secrets;
import org.tallystick.application.Staff;
import org.tallystick.application.Staff.StaffName;
import org.tallystick.application.bank.PaymentFile.PainVersion;
import org.tallystick.application.bank.Reconciliation.Booking;
import org.tallystick.contracts.entitlement.PayoutRecords.PayoutId;
import org.tallystick.crypto.Sha256;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.Versions;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** The further kinds of dossier of this package. Only {@link BankFile} has personal data. */
public final class BankDossiers {
    /**
     * An uploaded file, which is the dossier's file. It is erased with any family that it may name.
     *
     * @param periods whose payouts it names
     * @param households whose accounts it names besides
     */
    public record BankFile(List<Long> periods, List<Hash> households) {
        static final Index<BankFile> BY_PERIOD = Index.of(BankFile.class, "period", BankFile::periods);

        static final Index<BankFile> BY_HOUSEHOLD = Index.of(BankFile.class, "household", BankFile::households);

        static Hash idOf(Hash upload) {
            return Sha256.hash(Bytes.utf8("bank file " + upload.toHex()));
        }
    }

    /** A debit or a return that a statement has shown. It tells a second booking from a repeated report. */
    public record SeenBooking(String reference, boolean isReturn, Booking booking) {}

    /** Some of those, of one period. */
    public record SeenBookings(long period, Hash upload, List<SeenBooking> bookings) {
        static final Index<SeenBookings> BY_PERIOD =
                Index.of(SeenBookings.class, "period", seen -> List.of(seen.period()));
    }

    /** A second officer's upload has confirmed debits previously reported only by an officer who downloaded the payment file. */
    public record ConfirmedDebits(long period, Hash person, List<String> references) {
        static final Index<ConfirmedDebits> BY_PERIOD =
                Index.of(ConfirmedDebits.class, "period", confirmed -> List.of(confirmed.period()));
    }

    /**
     * Why two officers book something, or close a task. It counts once their order has adopted it.
     *
     * @param explanation empty if they follow the task's file
     */
    public record BankDecision(Optional<Hash> task, String explanation) {
        /** A task has one decision, so a second order about it fails. */
        static Edit<BankDecision> about(Optional<Hash> task, String explanation) {
            return Edit.create(
                    task.map(BankDecision::idOf).orElseGet(Secrets::random), new BankDecision(task, explanation));
        }

        static Hash idOf(Hash task) {
            return Sha256.hash(Bytes.utf8("bank decision " + task.toHex()));
        }
    }

    /** An officer has fetched the payment file of a period, with this SHA-256. */
    public record FileHandout(long period, PainVersion version, Hash sha256, Hash person) {
        static final Index<FileHandout> BY_PERIOD =
                Index.of(FileHandout.class, "period", handout -> List.of(handout.period()));
    }

    /** A payee says that a payout which is booked as debited has not arrived. */
    public record NotReceived(PayoutId payout) {
        static final Index<NotReceived> BY_PERIOD = Index.of(
                NotReceived.class, "period", report -> List.of(report.payout().period()));
    }

    static final List<Kind<?>> KINDS = List.of(
            BankTask.KIND,
            BankUpload.KIND,
            Kind.of(BankFile.class).with(BankFile.BY_PERIOD).with(BankFile.BY_HOUSEHOLD),
            Kind.of(SeenBookings.class).listed().with(SeenBookings.BY_PERIOD),
            Kind.of(ConfirmedDebits.class).listed().with(ConfirmedDebits.BY_PERIOD),
            Kind.of(NotReceived.class).listed().with(NotReceived.BY_PERIOD),
            Kind.of(BankDecision.class).listed().guarded(),
            Kind.of(FileHandout.class).listed().with(FileHandout.BY_PERIOD));

    private BankDossiers() {}

    /** All current versions that have a value, however many they are. */
    static <T> List<Version<T>> all(Town town, Index<T> index, Object value) {
        return Versions.collectPages(after -> town.dossiers().lookup(index, value, after, Dossiers.MAX_PAGE));
    }

    /** The officer who has filed a version, and when. */
    static SignedBy filer(Town town, Hash person, Version<?> version) {
        String name = town.dossiers()
                .find(person, StaffName.class)
                .map(found -> found.value().name())
                .orElse("");
        return new SignedBy(new Staff(person, name), version.at());
    }
}
