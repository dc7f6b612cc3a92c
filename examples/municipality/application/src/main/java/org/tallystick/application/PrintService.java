package org.tallystick.application;

import java.util.List;
import java.util.Optional;
import org.tallystick.application.Orders.Step;
import org.tallystick.model.Hash;

/**
 * Delivers letters and codes on paper, so that no employee sees a whole code. Letters are encrypted for the print service
 * at once, with their addresses, and leave through an outbox that survives a crash and a failover. Never return a code from an
 * operation, and never file one.
 *
 * <p>Thread-safe; methods block. Those that send letters reject the operation with {@code NoPrintService} if none is
 * configured, or if governance has not approved its key.
 */
public interface PrintService {
    /** The maximum number of letters in one call. */
    int MAX_LETTERS = 1_000;

    /**
     * A code that two employees hand over in two shares.
     *
     * @param code use only its keys
     * @param firstShare return it to the caller, who cannot obtain it again
     * @param step must be part of the step that activates the code; it releases the second share
     */
    record DeskCode(PrintedCode code, PrintedCode firstShare, Step step) {}

    /** Returns the second share of a {@link DeskCode}, once, to the person who approved its order. */
    record TakeSecondShare(Hash order) implements Operation.Write<SecondShare> {}

    /**
     * The approver's share of a code.
     *
     * @param page the address of the page on which the recipient enters both shares
     */
    record SecondShare(String share, String page) {
        /** Omits the share, which must not be logged. */
        @Override
        public String toString() {
            return "the second share of a code";
        }
    }

    /** Returns whether {@link TakeSecondShare} would give the caller a share. */
    record HasSecondShare(Hash order) implements Operation.Read<Boolean> {}

    /** Returns the public keys of the print service and of this node's service. Any key may call it. */
    record AboutPrinting() implements Operation.Read<PrintingKeys> {}

    /**
     * The keys that protect letters.
     *
     * @param senderKey the Ed25519 key that signs the batches, in hexadecimal
     * @param printerKeyId the JWK thumbprint (RFC 7638) of the print service's key; empty if none is configured
     */
    record PrintingKeys(String senderKey, Optional<String> printerKeyId) {}

    /**
     * Queues letters that leave only when the returned step has run. Combine it with the calls that activate their codes:
     * {@code step.and(...)}. If the order is rejected or the step reverts, they never leave.
     *
     * @param letters 1 to {@link #MAX_LETTERS}
     */
    Step sendWithOrder(WriteRequest request, List<PostalLetter> letters);

    /**
     * Queues letters that need no approval, or whose order has run. They are durable when this method returns.
     *
     * @param id identifies these letters, such as {@code "notice " + order}; a second call with the same id does nothing. Only a
     *     keyed hash of it is stored
     * @param letters at most {@link #MAX_LETTERS}; an empty list does nothing
     */
    void send(Clerk clerk, String id, List<PostalLetter> letters);

    /** Whether {@link #send} has queued letters with this id. */
    boolean isQueued(String id);

    /**
     * Generates a code for printing at a desk. The caller gets the first share, and the order's approver gets the second from
     * {@link TakeSecondShare}. Each share alone says nothing about the code. The first is not stored, so not even the service
     * can compute the code again.
     *
     * @param kind as for {@link PrintedCode#of}
     * @param page the address of the page on which the recipient enters both shares
     */
    DeskCode printAtDesk(WriteRequest request, char kind, String page);

    /** Rejects the operation with {@code NoPrintService} if no approved key is configured. Call it before a handler's first change. */
    void requireConfigured();

    /** Returns a warning if no print service is configured. An application that needs one passes this to {@link Definition#warnings}. */
    List<String> setupWarnings();
}
