package org.tallystick.application.print;

import java.util.List;
import java.util.Optional;
import org.tallystick.application.Dossiers.Index;
import org.tallystick.application.Dossiers.Kind;
import org.tallystick.model.Hash;

/** The dossiers of the print service. None contains a code or personal data in plain text. */
public final class PrintRecords {
    static final Index<PrintJob> BY_STATE = Index.of(PrintJob.class, "state", job -> List.of(job.state()));

    static final List<Kind<?>> KINDS = List.of(
            Kind.of(EncryptedLetters.class).selfRegistered(),
            Kind.of(PrintJob.class).listed().with(BY_STATE),
            Kind.of(PrintRelease.class).listed().guarded(),
            Kind.of(DeskPrint.class).listed().guarded(),
            Kind.of(ShareHandout.class).listed());

    private PrintRecords() {}

    /** Its file is the ciphertext of a batch. No order adopts this draft, so it is erased after 60 days. */
    public record EncryptedLetters(int letters) {}

    /** The state of a {@link PrintJob}. */
    public enum PrintJobState {
        /** It waits for its order, or for delivery. */
        QUEUED,
        /** The print service can collect it. */
        DELIVERED,
        /** Its order never released it, or its letters expired before they could be delivered. */
        CANCELLED
    }

    /**
     * An entry of the outbox.
     *
     * @param content the id of its {@link EncryptedLetters}
     * @param release the id of the {@link PrintRelease} that an order must adopt first
     * @param printerKeyId the thumbprint of the key for which the letters are encrypted
     */
    public record PrintJob(
            Hash content, int letters, Optional<Hash> release, String printerKeyId, PrintJobState state) {
        PrintJob in(PrintJobState next) {
            return new PrintJob(content, letters, release, printerKeyId, next);
        }
    }

    /** Lets a job's letters leave, once an order has adopted it. */
    public record PrintRelease(int letters) {}

    /**
     * A code that is printed at a desk.
     *
     * @param firstHolder the pseudonym of the person who received the first share
     */
    public record DeskPrint(Hash firstHolder, String codeKind, String page) {}

    /** Records the pseudonym of the person who received the second share. */
    public record ShareHandout(Hash secondHolder) {}
}
