package org.tallystick.internal.attachment;

import java.io.IOException;
import java.time.Duration;
import org.tallystick.api.RevertedException;
import org.tallystick.contract.attachments.AttachmentRecords.Registration;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/**
 * One account's right to read one attachment for a purpose. An open attachment outlives the moment at which it was opened, so the
 * register is asked again after each block and each second. Thread-safe.
 */
final class ReadingRight {

    private static final Duration VALID_FOR = Duration.ofSeconds(1);

    /** The head and the time, in nanoseconds, before the register last granted the right. */
    private record Granted(Hash head, long at) {}

    private final HolderParts parts;
    private final Registration entry;
    private final AccountId reader;
    private final String purpose;
    private volatile Granted granted;

    /** Throws {@link RevertedException} unless the account has the right now. */
    ReadingRight(HolderParts parts, Hash commitment, AccountId reader, String purpose) {
        this.parts = parts;
        this.reader = reader;
        this.purpose = purpose;
        this.granted = now();
        this.entry = parts.register().requireReader(commitment, reader, purpose);
    }

    private Granted now() {
        return new Granted(parts.link().head().hash(), parts.runtime().nanoTime());
    }

    /** The entry when the right was first granted. */
    Registration entry() {
        return entry;
    }

    AccountId reader() {
        return reader;
    }

    String purpose() {
        return purpose;
    }

    /**
     * Throws if the right has ended. Only for threads of the application.
     *
     * @param readsOwnCopy then the node must also be current, and this waits for that; another holder sees to that itself
     */
    void require(boolean readsOwnCopy) {
        Granted last = granted;
        Granted present = now();
        if (present.head().equals(last.head()) && present.at() - last.at() < VALID_FOR.toNanos()) {
            return;
        }
        try {
            parts.runtime().await(() -> readsOwnCopy ? parts.lease().whenCurrent() : Steps.done());
        } catch (IOException e) {
            throw AttachmentService.unavailable(e);
        }
        parts.register().requireReader(entry.commitment(), reader, purpose);
        granted = present;
    }
}
